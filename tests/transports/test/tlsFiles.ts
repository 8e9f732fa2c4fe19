import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import * as Effect from "effect/Effect"
import { createPrivateKey } from "node:crypto"
import { configured, files, nodeFiles, problems, transportOf } from "./configuring.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"
import { renewal } from "./renewal.ts"
import { fixture, psk } from "./security.ts"
import { addressOf } from "./support.ts"

export const tlsFiles = (subject: TransportUnderTest): void => {
  renewal(subject)

  describe("the certificate files of tls", () => {
    it.live("authenticate both ends", () =>
      Effect.gen(function* () {
        const entry = { host: "127.0.0.1", port: 0, security: "mtls", tls: files }
        const [one, other] = [
          yield* Effect.flatMap(configured(subject, entry, nodeFiles("node-a")), transportOf),
          yield* Effect.flatMap(configured(subject, entry, nodeFiles("node-b")), transportOf)
        ]
        const listener = yield* one.listen(psk)
        const { proof } = yield* other.dial(addressOf(listener), psk)
        assert(proof._tag === "Mtls")
        assert.deepStrictEqual(proof.names.dns, ["a.test", "localhost"])
      })
    )

    it.live("can have a byte order mark, be in UTF-16, or be joined without a newline", () =>
      Effect.gen(function* () {
        const entry = { host: "127.0.0.1", port: 0, security: "mtls", tls: files }
        const good = yield* Effect.flatMap(configured(subject, entry, nodeFiles("node-a")), transportOf)
        const listener = yield* good.listen(psk)
        const pem = nodeFiles("node-b")
        const joined = `${fixture("other-ca.pem").trimEnd()}${pem["ca.pem"]}`
        for (const beside of [
          { "ca.pem": joined },
          Object.fromEntries(Object.entries(pem).map(([name, text]) => [name, `\ufeff${text}`])),
          Object.fromEntries(Object.entries(pem).map(([name, text]) => [name, Buffer.from(`\ufeff${text}`, "utf16le")]))
        ]) {
          const other = yield* Effect.flatMap(configured(subject, entry, { ...pem, ...beside }), transportOf)
          assert.strictEqual((yield* other.dial(addressOf(listener), psk)).proof._tag, "Mtls")
        }
      })
    )

    it.effect.each<readonly [what: string, entry: object, says: ReadonlyArray<string>]>([
      [
        "missing in mtls mode",
        { port: 0, security: "mtls" },
        ['tls is missing: expected { certFile, keyFile, caFile }, because security is "mtls"']
      ],
      [
        "unreadable, or readable by other users",
        { security: "mtls", tls: { certFile: "node.pem", keyFile: "open.key", caFile: "no.pem" } },
        [
          'tls.certFile is "*/node.pem", which cannot be read (it does not exist): expected the path of a file',
          'tls.keyFile is "*/open.key", a file that other users can read (mode 0644): expected a file that only its owner can read',
          'tls.caFile is "*/no.pem", which cannot be read (it does not exist): expected the path of a file'
        ]
      ]
    ])("fail the configuration, which names them, if they are %s", ([, entry, says]) =>
      Effect.gen(function* () {
        const said = yield* problems(configured(subject, entry, { "open.key": "hunter2" }))
        const bare = said.map((text) => text.replace(/"\/.*\/(.*)"/, '"*/$1"'))
        assert.lengthOf(bare, says.length)
        for (const [index, text] of says.entries()) assert.include(bare[index], `transport.${subject.name}.${text}`)
      })
    )

    it.effect("cause a warning if the security mode doesn't use them", () =>
      Effect.gen(function* () {
        const { warnings } = yield* configured(subject, { port: 0, tls: files }, nodeFiles("node-a"))
        assert.deepStrictEqual(warnings, [
          `transport.${subject.name}.tls has no effect, because security is "psk"; remove it, or set security to "mtls"`
        ])
        const used = yield* configured(subject, { port: 0, tls: files, security: "mtls" }, nodeFiles("node-a"))
        assert.deepStrictEqual(used.warnings, [])
      })
    )

    const pem = nodeFiles("node-a")
    const encrypted = createPrivateKey(pem["node.key"])
      .export({ type: "pkcs8", format: "pem", cipher: "aes-256-cbc", passphrase: "hunter2" })
      .toString()
    const noCertificate = /certFile is ".*node\.pem": expected a file that contains a certificate in PEM format$/
    const damaged = "-----BEGIN CERTIFICATE-----\nhunter2\n-----END CERTIFICATE-----"
    const noKey = /keyFile is ".*node\.key": expected a file that contains an unencrypted private key in PEM format$/
    const other = /keyFile is ".*node\.key": expected the private key that matches the certificate in .*node\.pem$/
    const noRoots = /caFile is ".*ca\.pem": expected a file that contains certificates in PEM format$/

    it.effect.each<readonly [what: string, beside: Record<string, string>, says: RegExp, tls?: object]>([
      ["with text in place of the certificate", { "node.pem": "hunter2" }, noCertificate],
      ["with a key in place of the certificate", { "node.pem": pem["node.key"] }, noCertificate],
      ["with a malformed certificate", { "node.pem": damaged }, noCertificate],
      ["with text in place of the key", { "node.key": "hunter2" }, noKey],
      ["with an encrypted key", { "node.key": encrypted }, noKey],
      ["with the key of another certificate", { "node.key": fixture("node-b.key") }, other],
      ["without a root certificate", { "ca.pem": "" }, noRoots],
      [
        "without the file of the certificate",
        {},
        /certFile is ".*no\.pem", which cannot be read \(it/,
        { certFile: "no.pem" }
      ],
      ["without the file of the key", {}, /keyFile is ".*no\.key", which cannot be read/, { keyFile: "no.key" }],
      [
        "with a key that other users can read",
        { "open.key": pem["node.key"] },
        /keyFile is ".*open\.key", .*0644.*: expected .*chmod 600/,
        { keyFile: "open.key" }
      ]
    ])("fail the start of the transport %s", ([, beside, says, tls]) =>
      Effect.gen(function* () {
        const read = configured(subject, { security: "mtls", tls: { ...files, ...tls } }, { ...pem, ...beside })
        const said = yield* problems(Effect.flatMap(read, transportOf))
        assert.lengthOf(said, 1)
        assert.match(said[0] ?? "", says)
        assert.isTrue(said[0]?.startsWith(`transport.${subject.name}.tls.`))
        assert.notInclude(said[0], "hunter2")
      })
    )

    it.effect("are reported together if they are all invalid", () =>
      Effect.gen(function* () {
        const beside = { "node.pem": "hunter2", "node.key": "hunter2", "ca.pem": "hunter2" }
        const read = configured(subject, { tls: files }, beside)
        const said = yield* problems(Effect.flatMap(read, transportOf))
        assert.deepStrictEqual(
          said.map((text) => text.split(" ")[0]),
          ["certFile", "caFile", "keyFile"].map((name) => `transport.${subject.name}.tls.${name}`)
        )
      })
    )

    it.live("are accepted with a warning that names the certificate if it has expired", () =>
      Effect.gen(function* () {
        const lines: Array<string> = []
        const logs = logTo(lines)
        const read = configured(
          subject,
          { host: "127.0.0.1", port: 0, security: "mtls", tls: files },
          nodeFiles("expired")
        )
        yield* Effect.flatMap(read, transportOf).pipe(
          Effect.flatMap((transport) => transport.listen(psk)),
          Effect.provide(logs)
        )
        assert.lengthOf(lines, 1)
        assert.match(
          lines[0] ?? "",
          new RegExp(
            `^transport\\.${subject.name}\\.tls\\.certFile \\(.*node\\.pem\\): .* has expired \\("CN=expired", on 2024-01-02T`
          )
        )
      })
    )
  })
}
