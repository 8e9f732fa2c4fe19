import { assert, describe, it } from "@effect/vitest"
import * as Configuration from "@gc/core/Configuration"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import { mkdirSync } from "node:fs"
import { homedir } from "node:os"
import { join } from "node:path"
import {
  file,
  folder,
  inEnvironment,
  minimal,
  plugins,
  problems,
  read,
  readSome,
  secretText
} from "../support/configurations.ts"

const sample = `{
  "cluster": "orders",                       // required: two clusters never merge by accident
  "node": "a@127.0.0.1",                     // default: <basename>@<first non-internal address>
  "cookie": "a passphrase of many words",    // or "cookieFile", or GC_COOKIE; default file ~/.gc.cookie (made with 32 random bytes, mode 0600, as Erlang does); required unless mTLS
  "transport": { "tcp": { "host": "127.0.0.1", "port": 4370, "advertise": "127.0.0.1", "security": "psk" } },   // or "ws", or both
  "discovery": { "static": { "nodes": ["b@127.0.0.1:4371", "tcp://127.0.0.1:4372", "c@rosa"] } },
               // or { "dns": {...} }, { "gossip": {...} }, { "epmd": {...} }, a third party's key, or several keys: the union
  "refreshInterval": "5 seconds",            // gen_cluster's refresh_interval_ms is accepted; "infinity" looks once and, unless "reconnect" is given, never redials
  "reconnect": { "initial": "250 millis", "factor": 2, "max": "30 seconds" },   // or "never"
  "onRemoved": "keep",                       // or "disconnect", or { "disconnectAfter": "30 seconds" }
  "detector": "lan",                         // or "lossy", "wan", "test", "erlang"
  "metadata": { "role": "api" }
}
`

const options = (text: string) => Effect.map(readSome(text), (found) => found.options)

const millis = (duration: unknown) => Duration.toMillis(duration as Duration.Duration)

describe("a configuration file", () => {
  it.effect("can have comments and every kind of option", () =>
    Effect.gen(function* () {
      const found = yield* readSome(sample)
      const { cookie, reconnect, refreshInterval, ...rest } = found.options
      assert.deepStrictEqual(
        { ...rest, metadata: { ...rest.metadata } },
        {
          cluster: "orders",
          node: "a@127.0.0.1",
          onRemoved: "keep",
          detector: "lan",
          metadata: { role: "api" },
          security: "psk"
        }
      )
      assert.isTrue(Redacted.isRedacted(cookie))
      assert.strictEqual(Redacted.value(cookie as Redacted.Redacted), "a passphrase of many words")
      assert.strictEqual(millis(refreshInterval), 5_000)
      assert.deepStrictEqual(
        typeof reconnect === "object" && [millis(reconnect.initial), reconnect.factor, millis(reconnect.max)],
        [250, 2, 30_000]
      )
      assert.deepStrictEqual(
        found.transports.map(({ key, security, settings }) => ({ key, security, settings })),
        [{ key: "tcp", security: "psk", settings: { host: "127.0.0.1", port: 4370, advertise: "127.0.0.1" } }]
      )
      assert.deepStrictEqual(
        found.discoveries.map(({ key, settings }) => ({ key, settings })),
        [{ key: "static", settings: { nodes: ["b@127.0.0.1:4371", "tcp://127.0.0.1:4372", "c@rosa"] } }]
      )
      assert.isUndefined(found.resolver)
      assert.deepStrictEqual(found.warnings, [])
      assert.match(found.source, /^(\/|[A-Z]:\\).*gc\.json$/)
    })
  )

  it.effect('accepts refresh_interval_ms, "infinity" and durations for the detector', () =>
    Effect.gen(function* () {
      const text = JSON.stringify({
        ...minimal,
        refresh_interval_ms: 2500,
        reconnect: "never",
        onRemoved: { disconnectAfter: "30 seconds" },
        detector: { heartbeat: 100, suspectAfter: "300 millis", downAfter: "600 millis" }
      })
      const { detector, onRemoved, reconnect, refreshInterval } = yield* options(text)
      assert.strictEqual(millis(refreshInterval), 2500)
      assert.strictEqual(reconnect, "never")
      assert.strictEqual(typeof onRemoved === "object" && millis(onRemoved.disconnectAfter), 30_000)
      assert.strictEqual(typeof detector === "object" && millis(detector.suspectAfter), 300)
      for (const key of ["refreshInterval", "refresh_interval_ms"]) {
        const { refreshInterval: never } = yield* options(JSON.stringify({ ...minimal, [key]: "infinity" }))
        assert.isFalse(Duration.isFinite(never as Duration.Duration))
      }
    })
  )

  it.effect("accepts two labelled cookies", () =>
    Effect.gen(function* () {
      const cookie = [
        { label: "new", cookie: `hex:${"ab".repeat(32)}` },
        { label: "old", cookie: "a passphrase of many words" }
      ]
      const found = yield* options(JSON.stringify({ ...minimal, cookie }))
      const list = found.cookie as ReadonlyArray<{ label: string; cookie: Redacted.Redacted }>
      assert.deepStrictEqual(
        list.map(({ label }) => label),
        ["new", "old"]
      )
      assert.strictEqual(Redacted.value(list[1]!.cookie), "a passphrase of many words")
      assert.notInclude(JSON.stringify(found), "passphrase")
    })
  )

  it.effect("sets the mode of each transport, and needs no cookie if all use certificates", () =>
    Effect.gen(function* () {
      const modes = (rest: object) =>
        Effect.map(
          readSome(JSON.stringify({ cluster: "orders", ...rest })),
          ({ options: { security }, transports }) => [security, ...transports.map((each) => each.security)]
        )
      assert.deepStrictEqual(yield* modes({}), ["psk", "psk"])
      assert.deepStrictEqual(yield* modes({ security: "mtls" }), ["mtls", "mtls"])
      assert.deepStrictEqual(yield* modes({ security: "mtls", transport: { tcp: { security: "psk" } } }), [
        "psk",
        "psk"
      ])
      assert.deepStrictEqual(yield* modes({ transport: { tcp: { security: "mtls" } } }), ["mtls", "mtls"])
    })
  )

  it.effect("uses tcp if it has no transport, or the only transport of the program", () =>
    Effect.gen(function* () {
      const [transport] = plugins.transport!
      const other = { ...transport!, key: "other" }
      const text = JSON.stringify(minimal)
      const keys = (given: typeof plugins) =>
        Effect.map(readSome(text, { plugins: given }), ({ transports }) => transports.map(({ key }) => key))
      assert.deepStrictEqual(yield* keys({ transport: [other, transport!] }), ["tcp"])
      assert.deepStrictEqual(yield* keys({ transport: [other] }), ["other"])
      assert.deepStrictEqual(yield* problems(text, { plugins: { transport: [other, { ...other, key: "third" }] } }), [
        "transport is missing: expected one of other, third"
      ])
      assert.deepStrictEqual(yield* problems(text, { plugins: {} }), [
        "transport is missing: expected a transport that your app provides, but it provides none"
      ])
    })
  )

  it.effect("counts as no configuration if it is missing or empty", () =>
    Effect.gen(function* () {
      for (const text of [
        undefined,
        "",
        " \n\t",
        "// nothing yet\n/* nor here */",
        "{}",
        "\ufeff{ }",
        '{ "$schema": "./gc.json" }'
      ]) {
        assert.isTrue(Option.isNone(yield* read(text)), String(text))
      }
      const absent = Configuration.read(join(yield* folder, "none.json"), plugins)
      assert.isTrue(Option.isNone(yield* inEnvironment({})(absent)))
    })
  )

  it.effect("is named in the error if it is missing and the variables aren't enough", () =>
    Effect.gen(function* () {
      const path = join(yield* folder, "none.json")
      const error = yield* Effect.flip(inEnvironment({ GC_COOKIE: secretText })(Configuration.read(path, plugins)))
      assert.include(error.message, `the environment (${path} does not exist): option "GC_CLUSTER" is missing`)
    })
  )

  it.effect("can start with a byte order mark", () =>
    Effect.map(readSome(`\ufeff${sample}`), (found) => assert.strictEqual(found.options.cluster, "orders"))
  )

  it.effect("can start with two such marks, as it does after a tool has added one", () =>
    Effect.map(readSome(`\ufeff\ufeff${sample}`), (found) => assert.strictEqual(found.options.cluster, "orders"))
  )

  it.effect("fails with its path, the reason and the remedy if it cannot be read", () =>
    Effect.gen(function* () {
      const place = yield* folder
      mkdirSync(join(place, "gc.d"))
      const message = (path: string) =>
        Effect.map(Effect.flip(inEnvironment({})(Configuration.read(path, plugins))), (error) => error.message)
      assert.strictEqual(
        yield* message(join(place, "gc.d")),
        `${join(place, "gc.d")} cannot be read (it is a directory); use a file of at most 1 MiB that this process is allowed to read`
      )
      const large = file(join(place, "large.json"), `{}${" ".repeat(1024 * 1024)}`)
      assert.include(yield* message(large), "it is larger than 1048576 bytes")
      const full = file(join(place, "full.json"), `{}${" ".repeat(1024 * 1024 - 2)}`)
      assert.isTrue(Option.isNone(yield* inEnvironment({})(Configuration.read(full, plugins))))
      // Windows reports a path below a file as one that does not exist.
      if (process.platform !== "win32") assert.include(yield* message(join(full, "below.json")), "ENOTDIR")
    })
  )

  it.effect("fails with the line and column if it is invalid JSON, without quoting its text", () =>
    Effect.gen(function* () {
      const at = (text: string) =>
        Effect.map(Effect.flip(read(text)), (error) => error.message.replace(/^.*gc\.json:/, ""))
      const syntax = "is not valid JSON: check for a missing or extra comma"
      const broken: ReadonlyArray<readonly [string, string]> = [
        [`{\n  "cookie": ${secretText}\n}`, `2:13 ${syntax}`],
        [`{\n  "cookie": "${secretText}\n}`, `2:42 ${syntax}`],
        [`{\n  "cookie": "${secretText}\n"}`, `2:42 ${syntax}`],
        [`{ "cookie" "${secretText}" }`, `1:12 ${syntax}`],
        [`{ cookie: "${secretText}" }`, `1:3 ${syntax}`],
        [`{ "cookie": "${secretText}" "node": 1 }`, `1:44 ${syntax}`],
        [`{ "cookie": "\\x${secretText}" }`, `1:14 ${syntax}`],
        [`{ "cluster": 'orders' }`, `1:14 ${syntax}`],
        [`{ "maxMembers": 012 }`, `1:17 ${syntax}`],
        [`{} ${secretText}`, `1:4 ${syntax}`],
        [`{ /* ${secretText} }`, `1:36 ${syntax}`],
        [`["${secretText}"]`, "1:1 is not valid JSON: expected a single object"],
        [`"${secretText}"`, "1:1 is not valid JSON: expected a single object"],
        [
          "[".repeat(100) + "]".repeat(100),
          "1:66 is not valid JSON: objects and lists are nested more than 64 levels deep"
        ],
        ["[".repeat(100_000), `1:1 ${syntax}`]
      ]
      for (const [text, expected] of broken) {
        const message = yield* at(text)
        assert.isTrue(message.startsWith(expected), `${message} for ${text.slice(0, 40)}`)
        assert.notInclude(message, secretText)
      }
    })
  )

  it.effect("can have bytes that aren't UTF-8 in a comment, but not in a string", () =>
    Effect.gen(function* () {
      const path = join(yield* folder, "gc.json")
      const readLatin1 = (text: string) =>
        inEnvironment({})(Configuration.read(file(path, Buffer.from(text, "latin1")), plugins))
      assert.isTrue(Option.isSome(yield* readLatin1(`// café\n${JSON.stringify(minimal)}`)))
      const { message } = yield* Effect.flip(readLatin1('{ "cluster": "café" }'))
      assert.include(message, "1:14 is not valid JSON: this string has a damaged character; save the file as UTF-8")
    })
  )

  it.effect("can have trailing commas, but no duplicate keys", () =>
    Effect.gen(function* () {
      const trailing = '{ "cluster": "orders", "discovery": { "static": { "nodes": ["b@rosa", ], }, }, }'
      assert.lengthOf((yield* readSome(trailing)).discoveries, 1)
      const twice = `{ "cluster": "orders",\n"transport": { "tcp": { "port": 1,\n\n"port": 2 } },\n"cluster": "orders" }`
      assert.deepStrictEqual(yield* problems(twice), [
        "transport.tcp.port is set twice (the second time on line 4): expected each key to appear only once in an object",
        "cluster is set twice (the second time on line 5): expected each key to appear only once in an object"
      ])
    })
  )
})

describe("the cookieFile of a configuration", () => {
  it.effect("is relative to the configuration file, or in the home directory", () =>
    Effect.gen(function* () {
      const place = yield* folder
      file(join(place, "cookie"), "a passphrase of many words\n")
      const path = file(join(place, "gc.json"), JSON.stringify({ cluster: "orders", cookieFile: "cookie" }))
      const found = yield* inEnvironment({})(Configuration.read(path, plugins))
      assert.strictEqual(Option.getOrThrow(found).options.cookieFile, join(place, "cookie"))
      assert.isUndefined(Option.getOrThrow(found).options.cookie)
      const [missing] = yield* problems(JSON.stringify({ cluster: "orders", cookieFile: "~/no/such.cookie" }))
      assert.include(
        missing,
        `${JSON.stringify(join(homedir(), "no/such.cookie"))}, which cannot be read (it does not exist)`
      )
    })
  )

  it.effect("is refused with the remedy if other users can read it, or it has no valid cookie", () =>
    Effect.gen(function* () {
      const path = join(yield* folder, "cookie")
      const text = JSON.stringify({ cluster: "orders", cookieFile: path })
      file(path, `${secretText}\n`, 0o644)
      assert.deepStrictEqual(yield* problems(text), [
        `cookieFile is "${path}", a file that other users can read (mode 0644): expected a file that only its owner can read; run chmod 600 ${path}, and replace the secret if someone else may have seen it`
      ])
      file(path, "short", 0o600)
      const [wrong, ...others] = yield* problems(text)
      assert.deepStrictEqual(others, [])
      assert.include(
        wrong,
        `cookieFile is "${path}", which does not contain a valid cookie: expected a file that contains "hex:"`
      )
      assert.notInclude(wrong, "short")
    })
  )

  it.effect("is recommended if other users can read a configuration file with a cookie", () =>
    Effect.gen(function* () {
      const text = JSON.stringify(minimal)
      const [warning, ...others] = (yield* readSome(text, { mode: 0o644 })).warnings
      assert.deepStrictEqual(others, [])
      assert.match(
        warning!,
        /^\/.*gc\.json contains a cookie, but other users can read it \(mode 0644\); run chmod 600 \/.*gc\.json, or /
      )
      assert.notInclude(warning, minimal.cookie)
      assert.deepStrictEqual((yield* readSome(text, { mode: 0o600 })).warnings, [])
      const env = { GC_COOKIE: "another one of many words" }
      assert.deepStrictEqual((yield* readSome(text, { mode: 0o644, env })).warnings, [])
    })
  )
})
