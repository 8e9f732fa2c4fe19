import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Configuration from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import * as Plugin from "@gc/core/Plugin"
import { logTo } from "@gc/harness/logs"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import { execFileSync } from "node:child_process"
import { join } from "node:path"
import {
  file,
  folder,
  inEnvironment,
  listPlugin,
  minimal,
  plugins,
  problems,
  read,
  registryPlugin,
  secretText,
  tcpPlugin
} from "../support/configurations.ts"

const hex = `hex:${"0a".repeat(32)}`

/** A discovery with the key `own` and this schema. */
const own = (schema: Schema.Decoder<unknown>) => ({
  ...plugins,
  discovery: [Plugin.discovery({ key: "own", schema, layer: () => listPlugin.layer({}, undefined as never) })]
})

describe("a cookie that is given as another option", () => {
  const places: ReadonlyArray<object> = [
    { node: hex },
    { cookie: undefined, cookieFile: hex },
    { [hex]: 1 },
    { discovery: { [hex]: {} } },
    { metadata: { [hex]: "x" } },
    { cookie: [{ label: hex, cookie: "short" }] },
    { security: ` ${hex}` }
  ]
  it.effect.each(places)("is not shown in the error: %j", (place) =>
    Effect.gen(function* () {
      const said = (yield* problems(JSON.stringify({ ...minimal, ...place }))).join("\n")
      assert.match(said, / is .*: expected /)
      assert.notInclude(said, "0a0a")
    })
  )
})

describe("an option of a third-party plugin", () => {
  const token = Schema.RedactedFromValue(Schema.String.check(Schema.isMinLength(100)))

  it.effect.each([
    ["that Effect's own schema redacts", token],
    ["of a type that is not known", token.annotate({ representation: { id: "effect/schema/Sealed", payload: null } })],
    ["of a type without a name", token.annotate({ representation: undefined })]
  ] as const)("is treated as a secret if it is a value %s", ([, token]) =>
    Effect.gen(function* () {
      const text = JSON.stringify({ ...minimal, discovery: { own: { token: secretText } } })
      const said = yield* problems(text, { plugins: own(Schema.Struct({ token })) })
      assert.deepStrictEqual(said, ["discovery.own.token is a string: expected a string"])
    })
  )

  it.effect("is hidden in errors if it is nested in a secret", () =>
    Effect.gen(function* () {
      const login = Schema.RedactedFromValue(
        Schema.Struct({ word: Schema.Literal("x"), pins: Schema.Array(Schema.Int) })
      )
      const text = JSON.stringify({ ...minimal, discovery: { own: { login: { word: secretText, pins: [1.5] } } } })
      const said = yield* problems(text, { plugins: own(Schema.Struct({ login })) })
      assert.deepStrictEqual(said, [
        'discovery.own.login.word is a string: expected "x"',
        "discovery.own.login.pins.0 is a number: expected a number"
      ])
    })
  )

  it.effect("is shown in errors if it is a field of a Schema.Class", () =>
    Effect.gen(function* () {
      class Place extends Schema.Class<Place>("Place")({ zone: Schema.Literal("a") }) {}
      const text = JSON.stringify({ ...minimal, discovery: { own: { place: { zone: "b" } } } })
      const said = yield* problems(text, { plugins: own(Schema.Struct({ place: Place })) })
      assert.deepStrictEqual(said, ['discovery.own.place.zone is "b": expected "a"'])
    })
  )

  it.effect("fails with the name of the plugin if its schema throws", () =>
    Effect.gen(function* () {
      const thrower = Schema.makeFilter(() => Effect.runSync(Effect.die("thrown")))
      const schema = Schema.Struct({ a: Schema.String.check(thrower) })
      const text = JSON.stringify({ ...minimal, discovery: { own: { a: "b" } } })
      const exit = yield* Effect.exit(read(text, { plugins: own(schema) }))
      assert(Exit.isFailure(exit))
      assert.include(
        Cause.pretty(exit.cause),
        "the schema of the discovery.own plugin must be synchronous and must not throw"
      )
      assert.include(Cause.pretty(exit.cause), "version of effect")
    })
  )

  it.effect("causes a log line if the plugin's layer hangs, which can still be interrupted", () =>
    Effect.gen(function* () {
      const lines: Array<string> = []
      const logs = logTo(lines)
      let closed = 0
      const waiting = Effect.acquireRelease(Effect.void, () => Effect.sync(() => void closed++))
      const plugin = Plugin.discovery({
        key: "own",
        schema: Schema.Struct({}),
        layer: () => Layer.effect(Discovery.Discovery, Effect.andThen(waiting, Effect.never))
      })
      const path = file(join(yield* folder, "gc.json"), JSON.stringify({ ...minimal, discovery: { own: {} } }))
      const boot = Layer.build(Cluster.layerFile(path, { ...plugins, discovery: [plugin] }))
      const fiber = yield* Effect.forkChild(Effect.scoped(boot).pipe(Effect.provide(logs), inEnvironment({})))
      yield* TestClock.adjust("9 seconds")
      assert.deepStrictEqual(lines, [])
      yield* TestClock.adjust("1 hour")
      assert.deepStrictEqual(lines, [
        "the node has not started after 10 seconds, because it is still waiting for one of these: transport.tcp, discovery.own"
      ])
      yield* Fiber.interrupt(fiber)
      assert.strictEqual(closed, 1)
    })
  )

  it.effect("is refused if two plugins have the same key", () =>
    Effect.gen(function* () {
      const twice = { discovery: [listPlugin, registryPlugin, listPlugin], transport: [tcpPlugin] }
      assert.deepStrictEqual(yield* problems(JSON.stringify(minimal), { plugins: twice }), [
        "discovery.static is used by two plugins: expected only one plugin with this key"
      ])
    })
  )

  it.effect("is still checked by a rule if another option is wrong, unless the rule reads that one", () =>
    Effect.gen(function* () {
      const schema = Schema.Struct({
        port: Schema.optionalKey(Schema.Int),
        low: Schema.optionalKey(Schema.Number),
        high: Schema.Number
      }).check(
        Schema.makeFilter(({ high, low = 0 }) => (low > high ? { path: ["low"], issue: "expected less" } : undefined)),
        Schema.makeFilter((all) => (Object.keys(all).length > 2 ? { path: ["high"], issue: "too many" } : undefined))
      )
      const said = (entry: object) =>
        problems(JSON.stringify({ ...minimal, discovery: { own: entry } }), { plugins: own(schema) })
      const less = "discovery.own.low is 2: expected less"
      assert.include(yield* said({ port: "x", low: 2, high: 1 }), less)
      assert.include(yield* said({ extra: 1, low: 2, high: 1 }), less)
      assert.lengthOf(yield* said({ port: "x", low: 2, high: 1 }), 2)
      assert.notInclude(yield* said({ low: 2, hihg: 1 }), less)
      assert.notInclude(yield* said({ low: 2, high: 1, lwo: 0 }), less)
      assert.notInclude(yield* said({ low: "x", high: 1 }), less)
    })
  )
})

describe("a configuration file", () => {
  it.effect("reports the first 100 of 1,000 wrong options, and says that there are more", () =>
    Effect.gen(function* () {
      const many = Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [`k${index}`, 1]))
      for (const text of [
        { ...minimal, ...many },
        { ...minimal, discovery: many },
        { ...minimal, metadata: many }
      ]) {
        const { message, reason } = yield* Effect.flip(read(JSON.stringify(text)))
        assert(reason._tag === "ValuesInvalid")
        assert.lengthOf(reason.problems, 100)
        assert.include(message, "has more than 100 invalid options:")
      }
    })
  )

  it.effect("fails at once if it, or its cookieFile, is a named pipe", () =>
    Effect.gen(function* () {
      const place = yield* folder
      const pipe = join(place, "pipe")
      execFileSync("mkfifo", ["-m", "600", pipe])
      const { message } = yield* Effect.flip(Configuration.read(pipe, plugins).pipe(inEnvironment({})))
      assert.include(message, "cannot be read (it is a pipe or a device)")
      const path = file(join(place, "gc.json"), JSON.stringify({ cluster: "orders", cookieFile: "pipe" }))
      const error = yield* Effect.flip(Configuration.read(path, plugins).pipe(inEnvironment({})))
      assert.include(error.message, `option "cookieFile" is "${pipe}", which cannot be read (it is a pipe or a device)`)
    })
  )
})
