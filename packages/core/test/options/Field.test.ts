import { assert, describe, expectTypeOf, it } from "@effect/vitest"
import * as Configuration from "@gc/core/Configuration"
import * as Field from "@gc/core/Field"
import * as Plugin from "@gc/core/Plugin"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import { observerOptions } from "../../src/observer/internal/observerOptions.ts"
import { listPlugin, minimal, plugins, problems, readSome, secretText } from "../support/configurations.ts"

const even = (text: string) => (text.length % 2 === 0 ? Result.succeed(text.length) : Result.fail("it is odd"))

const isListener = (given: unknown): given is () => void => typeof given === "function"

const options = Field.struct(
  {
    url: Field.text({ description: "The URL of the server.", expected: "a URL" }),
    even: Field.text({ description: "An even text.", otherwise: "none", expected: "an even text", read: even }),
    port: Field.port({ description: "Its port.", default: 8500 }),
    local: Field.bindPort({ description: "The port here.", default: 0 }),
    share: Field.number({ description: "How much.", minimum: 0, maximum: 1, default: 0.5 }),
    most: Field.integer({ description: "How many.", minimum: 1, otherwise: "no bound" }),
    every: Field.duration({ description: "How often.", default: "5 seconds" }),
    strict: Field.flag({ description: "All tags.", default: false }),
    mode: Field.oneOf(["a", "b"], { description: "How.", default: "a" }),
    tags: Field.oneOrMore(Field.text({ description: "A tag." }), {
      description: "Tags.",
      otherwise: "all",
      expected: "a tag, or a list of them",
      maximum: 2
    }),
    servers: Field.list(Field.text({ description: "A server.", expected: "a host" }), {
      description: "Servers.",
      default: [],
      maximum: 2,
      expected: "at most 2 hosts"
    }),
    token: Field.secret({
      description: "The token for queries.",
      otherwise: "anybody",
      read: (token) => (Redacted.value(token) === "no" ? Result.fail("no is refused") : Result.succeed(token))
    }),
    retry: Field.object(Field.struct({ pause: Field.duration({ description: "How long." }) }), {
      description: "The delay after a failure.",
      words: ["never"],
      default: "never",
      expected: '"never", or { pause }'
    }),
    login: Field.object(Field.struct({ word: Field.secret({ description: "A password." }) }), {
      description: "The login.",
      otherwise: "anybody",
      expected: "{ word }"
    }),
    listener: Field.value<() => void>()({
      description: "Called after each lookup.",
      otherwise: "none",
      expected: "a function",
      type: "() => void",
      read: Result.liftPredicate(isListener, () => "")
    })
  },
  ({ strict, tags }) => (strict && tags === undefined ? [{ key: "tags", expected: "tags where strict is true" }] : []),
  ({ most = 1, servers }) =>
    servers.length > most ? [{ key: "servers", value: `${servers.length}`, expected: `at most ${most}` }] : []
)

const sentenceOf = (given: unknown) =>
  Result.match(options.read(given), { onFailure: Field.sentence, onSuccess: () => "" })

describe("options", () => {
  it("are read with their defaults", () => {
    assert.deepStrictEqual(Result.getOrThrow(options.read({ url: "u" })), {
      url: "u",
      even: undefined,
      port: 8500,
      local: 0,
      share: 0.5,
      most: undefined,
      every: Duration.seconds(5),
      strict: false,
      mode: "a",
      tags: undefined,
      servers: [],
      token: undefined,
      retry: "never",
      login: undefined,
      listener: undefined
    })
  })

  it("are read into the values of their descriptions", () => {
    const listener = () => {}
    const token = Redacted.make(secretText)
    const read = Result.getOrThrow(
      options.read({ url: "u", even: "four", tags: "one", retry: { pause: 5 }, every: "Infinity", token, listener })
    )
    expectTypeOf(read.even).toEqualTypeOf<number | undefined>()
    expectTypeOf(read.port).toEqualTypeOf<number>()
    expectTypeOf(read.retry).toEqualTypeOf<"never" | { readonly pause: Duration.Duration }>()
    assert.strictEqual(read.even, 4)
    assert.deepStrictEqual(read.tags, ["one"])
    assert.deepStrictEqual(read.retry, { pause: Duration.millis(5) })
    assert.strictEqual(read.every, Duration.infinity)
    assert.strictEqual(read.token, token)
    assert.strictEqual(read.listener, listener)
  })

  it("get a TypeScript type in which only the fields without a default are required", () => {
    type Given = Field.Given<typeof options.fields>
    expectTypeOf<{ url: string }>().toExtend<Given>()
    expectTypeOf<{ port: number }>().not.toExtend<Given>()
    expectTypeOf<Given["every"]>().toEqualTypeOf<Duration.Input | undefined>()
    expectTypeOf<Given["mode"]>().toEqualTypeOf<"a" | "b" | undefined>()
  })

  it.each<readonly [given: unknown, says: string]>([
    [{}, 'option "url" is undefined: expected a URL'],
    [{ url: "" }, 'option "url" is "": expected a URL'],
    [{ url: null }, 'option "url" is null: expected a URL'],
    [{ url: "u", even: "odd" }, 'option "even" is "odd": expected an even text (it is odd)'],
    [{ url: "u", port: 0 }, 'option "port" is 0: expected an integer from 1 to 65535'],
    [{ url: "u", port: "1" }, 'option "port" is "1": expected an integer'],
    [{ url: "u", local: 65_536 }, 'option "local" is 65536: expected an integer from 0 to 65535'],
    [{ url: "u", share: Number.NaN }, 'option "share" is NaN: expected a number from 0 to 1'],
    [{ url: "u", most: 1.5 }, 'option "most" is 1.5: expected an integer of at least 1'],
    [{ url: "u", every: "soon" }, 'option "every" is "soon": expected a duration such as "5 seconds"'],
    [{ url: "u", every: -1 }, 'option "every" is -1: expected a duration'],
    [{ url: "u", strict: 1 }, 'option "strict" is 1: expected true or false'],
    [{ url: "u", mode: "c" }, 'option "mode" is "c": expected "a" or "b"'],
    [{ url: "u", tags: [] }, 'option "tags" is []: expected a tag, or a list of them'],
    [{ url: "u", tags: ["a", ""] }, 'option "tags" is "": expected a string'],
    [{ url: "u", servers: "a" }, 'option "servers" is "a": expected at most 2 hosts'],
    [{ url: "u", servers: ["a", "b", "c"] }, 'option "servers" is ["a","b","c"]: expected at most 2 hosts'],
    [{ url: "u", retry: "always" }, 'option "retry" is "always": expected "never", or { pause }'],
    [{ url: "u", retry: {} }, 'option "retry.pause" is undefined: expected a duration'],
    [{ url: "u", retry: { puase: 1 } }, 'did you mean "retry.pause"?'],
    [{ url: "u", listener: "x" }, 'option "listener" is "x": expected a function'],
    [{ url: "u", prot: 1 }, 'option "prot" is unknown: expected one of url, even, port,'],
    [{ url: "u", strict: true }, 'option "tags" is undefined: expected tags where strict is true'],
    [{ url: "u", servers: ["a", "b"] }, 'option "servers" is 2: expected at most 1'],
    [null, 'option "options" is null: expected an object of options'],
    [["u"], 'option "options" is ["u"]: expected an object']
  ])("%j are refused with the key, the value and the expected value", (given, says) => {
    assert.include(sentenceOf(given), says)
  })

  it("treat null as absent only in fields that are wrapped in nullAsAbsent", () => {
    const port = Field.nullAsAbsent(Field.port({ description: "A port.", default: 8500 }))
    const host = Field.nullAsAbsent(Field.text({ description: "A host.", otherwise: "every host" }))
    const read = Field.struct({ port, host }).read({ port: null, host: null })
    assert.deepStrictEqual(Result.getOrThrow(read), { port: 8500, host: undefined })
    assert.include(sentenceOf({ url: "u", port: null }), 'option "port" is null: expected an integer')
    const required = Field.nullAsAbsent(Field.text({ description: "A URL.", expected: "a URL" }))
    assert.isTrue(Result.isFailure(required.read(null, "url")))
  })

  it("accept null for the cookie file of an observer, and not for its cookie", () => {
    const read = (given: object) => observerOptions.read({ cluster: "orders", ...given })
    assert.strictEqual(Result.getOrThrow(read({ cookieFile: null })).cookieFile, undefined)
    assert.isTrue(Result.isFailure(read({ cookie: null })))
  })

  it.each([secretText, Redacted.make(""), Redacted.make("no"), [secretText]])(
    "never show a secret in the error: %s",
    (token) => {
      assert.strictEqual(
        sentenceOf({ url: "u", token }),
        'option "token" is wrong: expected a non-empty Redacted string'
      )
      assert.strictEqual(sentenceOf({ url: "u", login: secretText }), 'option "login" is a string: expected { word }')
      assert.strictEqual(
        sentenceOf({ url: "u", listener: { token } }),
        'option "listener" is an object: expected a function'
      )
    }
  )
})

describe("a positive duration", () => {
  const { read } = Field.positiveDuration({ description: "A lease.", minimum: "1 second", maximum: "1 day" })
  const { read: readAny } = Field.positiveDuration({ description: "An interval." })

  it("accepts its bounds, and Infinity if there is no maximum", () => {
    assert.deepStrictEqual(Result.getOrThrow(read("1 second", "lease")), Duration.seconds(1))
    assert.deepStrictEqual(Result.getOrThrow(read("24 hours", "lease")), Duration.days(1))
    assert.strictEqual(Result.getOrThrow(readAny("Infinity", "every")), Duration.infinity)
    assert.deepStrictEqual(Result.getOrThrow(readAny("infinity", "every")), Duration.infinity)
  })

  it.each(["999 millis", "25 hours", "Infinity", 0, "soon"])("refuses %s outside of its bounds", (given) => {
    assert.isTrue(Result.isFailure(read(given, "lease")))
  })

  it("refuses zero without bounds", () => {
    assert.strictEqual(
      Result.match(readAny(0, "every"), { onFailure: Field.sentence, onSuccess: String }),
      'option "every" is 0: expected a positive duration such as "5 seconds"'
    )
  })
})

describe("a plugin's entry in a configuration file", () => {
  const described = {
    ...plugins,
    discovery: [
      Plugin.discovery({
        key: "own",
        options,
        layer: (settings, boot) => {
          expectTypeOf(settings).toExtend<Field.Given<typeof options.fields>>()
          return listPlugin.layer(settings, boot)
        }
      })
    ]
  }
  const file = (own: object) => JSON.stringify({ ...minimal, discovery: { own } })

  it.effect("is decoded to the same options that a program would pass", () =>
    Effect.gen(function* () {
      const text = file({ url: "u", even: "four", every: "infinity", retry: { pause: "1 second" }, tags: "a" })
      const { discoveries } = yield* readSome(text, { plugins: described })
      assert.deepStrictEqual(discoveries[0]?.settings, {
        url: "u",
        even: "four",
        every: Duration.infinity,
        retry: { pause: Duration.seconds(1) },
        tags: "a"
      })
      assert.isTrue(Result.isSuccess(options.read(discoveries[0]?.settings)))
    })
  )

  it.effect("fails with every wrong option and broken rule", () =>
    Effect.gen(function* () {
      const wrong = {
        even: "odd",
        port: 0,
        share: 2,
        most: 1,
        every: "soon",
        mode: "c",
        servers: ["a", "b"],
        token: "no",
        retry: { pause: "x" },
        strict: true,
        listener: "x"
      }
      const said = yield* problems(file(wrong), { plugins: described })
      assert.deepStrictEqual(
        said.map((each) => each.replace("discovery.own.", "")),
        [
          "listener is unknown: expected one of url, even, port, local, share, most, every, strict, mode, tags, servers, token, retry, login, package",
          "url is missing: expected a URL",
          'even is "odd": expected an even text (it is odd)',
          "port is 0: expected an integer from 1 to 65535",
          "share is 2: expected a number from 0 to 1",
          'every is "soon": expected a duration such as "5 seconds", or a number of milliseconds',
          'mode is "c": expected "a" or "b"',
          "token is a string: expected a string",
          'retry.pause is "x": expected a duration such as "5 seconds", or a number of milliseconds',
          "tags is missing: expected tags where strict is true",
          "servers is a list of 2: expected at most 1"
        ]
      )
    })
  )

  it("is refused if a required option cannot be in a file", () => {
    const { value } = Field
    const clock = value<Date>()({ description: "Now.", expected: "a date", type: "Date", read: () => Result.fail("") })
    const plugin = Plugin.discovery({ key: "own", options: Field.struct({ clock }), layer: listPlugin.layer })
    assert.throws(
      () => Configuration.reference({ discovery: [plugin] }),
      'option "clock" is required, but cannot be set in a configuration file'
    )
  })
})

describe("a record field", () => {
  const headers = Field.struct({
    headers: Field.record(Field.text({ description: "The value of a header.", expected: "a header value" }), {
      description: "The headers of each request.",
      default: {}
    })
  })
  const described = {
    ...plugins,
    discovery: [
      Plugin.discovery({ key: "own", options: headers, layer: (settings, boot) => listPlugin.layer(settings, boot) })
    ]
  }
  const entry = (own: object) => JSON.stringify({ ...minimal, discovery: { own } })

  it("is read value by value, and fails with the key of a wrong one", () => {
    expectTypeOf<Field.Given<typeof headers.fields>["headers"]>().toEqualTypeOf<
      Readonly<Record<string, string>> | undefined
    >()
    assert.deepStrictEqual(Result.getOrThrow(headers.read({})), { headers: {} })
    assert.deepStrictEqual(Result.getOrThrow(headers.read({ headers: { Accept: " json " } })), {
      headers: { Accept: "json" }
    })
    const wrong = Result.getOrThrow(Result.flip(headers.read({ headers: { Accept: 5 } })))
    assert.strictEqual(Field.sentence(wrong), 'option "headers.Accept" is 5: expected a header value')
    assert.isTrue(Result.isFailure(headers.read({ headers: ["Accept"] })))
  })

  it.effect("can be an object in a file, and JSON in a variable", () =>
    Effect.gen(function* () {
      const expected = { headers: { Accept: "json" } }
      const fromFile = yield* readSome(entry(expected), { plugins: described })
      assert.deepStrictEqual(fromFile.discoveries[0]?.settings, expected)
      const env = { GC_DISCOVERY_OWN_HEADERS: '{ "Accept": "json" }' }
      const fromVariable = yield* readSome(entry({}), { plugins: described, env })
      assert.deepStrictEqual(fromVariable.discoveries[0]?.settings, expected)
      const wrong = yield* problems(entry({ headers: { Accept: 5 } }), { plugins: described })
      assert.deepStrictEqual(wrong, ["discovery.own.headers.Accept is 5: expected a header value"])
    })
  )
})
