import { assert, describe, it } from "@effect/vitest"
import * as Configuration from "@gc/core/Configuration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { resolve } from "node:path"
import { type Environment, inEnvironment, minimal, plugins } from "../support/configurations.ts"

const read = (given: Configuration.Input, env: Environment = {}) =>
  Effect.map(inEnvironment(env)(Configuration.read(given, plugins)), Option.getOrThrow)

const message = (given: Configuration.Input, env: Environment = {}) =>
  Effect.map(Effect.flip(inEnvironment(env)(Configuration.read(given, plugins))), (error) => error.message)

describe("an object as the configuration", () => {
  it.effect("has the same options as a file", () =>
    Effect.gen(function* () {
      const found = yield* read({
        ...minimal,
        node: "a@127.0.0.1",
        transport: { tcp: { port: 0 } },
        discovery: { static: { nodes: ["b@127.0.0.1"] } }
      })
      assert.strictEqual(found.source, "the configuration")
      assert.strictEqual(found.options.node, "a@127.0.0.1")
      assert.deepStrictEqual(found.transports[0]?.settings, { port: 0 })
      assert.deepStrictEqual(found.discoveries[0]?.settings, { nodes: ["b@127.0.0.1"] })
      assert.deepStrictEqual(found.warnings, [])
    })
  )

  it.effect("ignores keys with the value undefined, at any depth", () =>
    Effect.gen(function* () {
      const given = { ...minimal, node: undefined, transport: { tcp: { port: undefined, host: "127.0.0.1" } } }
      const found = yield* read({ ...given, discovery: undefined })
      assert.isFalse("node" in found.options)
      assert.deepStrictEqual(found.transports[0]?.settings, { host: "127.0.0.1" })
    })
  )

  it.effect("is overridden by environment variables", () =>
    Effect.gen(function* () {
      const found = yield* read({ ...minimal, node: "a@127.0.0.1" }, { GC_NODE_NAME: "b@127.0.0.1" })
      assert.strictEqual(found.options.node, "b@127.0.0.1")
    })
  )

  it.effect("fails with the keys of wrong and missing options", () =>
    Effect.gen(function* () {
      const said = yield* message({ cluster: undefined, discovery: { registry: { port: 0 } }, nod: "a@127.0.0.1" })
      assert.match(said, /^the configuration has 4 invalid options:$/m)
      assert.match(said, /^ {2}option "cluster" is missing: expected /m)
      assert.match(said, /^ {2}option "discovery\.registry\.port" is 0: expected /m)
      assert.match(said, /^ {2}option "discovery\.registry\.url" is missing: expected /m)
      assert.match(said, /^ {2}option "nod" is unknown: expected .*node/m)
      assert.match(yield* message({}), /^the configuration: option "cluster" is missing: expected /)
    })
  )

  it.effect("only fails with the promise if it is one, or contains one", () =>
    Effect.gen(function* () {
      const said = (key: string): string =>
        `the configuration: option "${key}" is a promise: expected its result; await it`
      assert.strictEqual(yield* message(Promise.resolve(minimal)), said("configuration"))
      assert.strictEqual(yield* message({ ...minimal, transport: { tcp: Promise.resolve({}) } }), said("transport.tcp"))
    })
  )

  it.effect("fails with the cause first if a variable overrides its cookie with a placeholder", () =>
    Effect.gen(function* () {
      const said = yield* message(minimal, { GC_COOKIE: "${ORDERS_SECRET}" })
      assert.match(said, /option "GC_COOKIE" is unusable \(it contains a placeholder .* replace it with the secret/)
      assert.notMatch(said, /ORDERS_SECRET|in GC_COOKIE/)
    })
  )

  it.effect("is refused if it is a list, or has a cycle", () =>
    Effect.gen(function* () {
      const own: Record<string, unknown> = { ...minimal }
      own["metadata"] = own
      assert.match(
        yield* message(own),
        /metadata\.metadata.* is nested more than 64 levels deep: expected an object without circular references/
      )
      assert.match(
        yield* message([minimal]),
        /option "configuration" is a list of 1: expected an object such as \{ cluster: "orders" \}/
      )
    })
  )

  it.effect("resolves relative paths in the working directory", () =>
    Effect.gen(function* () {
      const said = yield* message({ cluster: "orders", cookieFile: "absent.cookie" })
      assert.include(said, `option "cookieFile" is ${JSON.stringify(resolve("absent.cookie"))}, which cannot be read`)
    })
  )

  it.effect("lists its plugins", () =>
    Effect.gen(function* () {
      const given = { ...minimal, discovery: { dns: { query: "web" }, gossip: undefined } }
      const named = yield* inEnvironment({})(Configuration.named(given))
      const expected = { discovery: [{ key: "dns" }], transport: [{ key: "tcp" }], resolver: [], empty: false }
      assert.deepStrictEqual(named, expected)
      assert.isFalse((yield* inEnvironment({})(Configuration.named({}))).empty)
    })
  )
})
