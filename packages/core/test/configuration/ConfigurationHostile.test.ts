import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Configuration from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Plugin from "@gc/core/Plugin"
import { logTo } from "@gc/harness/logs"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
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
  tcpPlugin
} from "../support/configurations.ts"

const hex = `hex:${"0a".repeat(32)}`

/** A discovery with the key `own` and these options. */
const own = (options: Field.Struct) => ({
  ...plugins,
  discovery: [Plugin.discovery({ key: "own", options, layer: () => listPlugin.layer({}, undefined as never) })]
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
  it.effect("fails with the name of the plugin if its check throws", () =>
    Effect.gen(function* () {
      const options = Field.struct({
        a: Field.text({ description: "A.", read: () => Effect.runSync(Effect.die("thrown")) })
      })
      const text = JSON.stringify({ ...minimal, discovery: { own: { a: "b" } } })
      const exit = yield* Effect.exit(read(text, { plugins: own(options) }))
      assert(Exit.isFailure(exit))
      assert.include(Cause.pretty(exit.cause), "the checks of the discovery.own plugin's options must not throw")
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
        options: Field.struct({}),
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
      const bounds = { description: "A number.", minimum: 0, maximum: 9 }
      const options = Field.struct(
        {
          port: Field.port({ description: "A port.", default: 1 }),
          low: Field.number({ ...bounds, default: 0 }),
          high: Field.number(bounds)
        },
        ({ high, low }) => (low > high ? [{ key: "low", expected: "less" }] : [])
      )
      const said = (entry: object) =>
        problems(JSON.stringify({ ...minimal, discovery: { own: entry } }), { plugins: own(options) })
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
