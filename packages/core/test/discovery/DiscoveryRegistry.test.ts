import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import * as TestClock from "effect/testing/TestClock"
import * as Address from "../../src/nodes/Address.ts"
import * as Configuration from "../../src/configuration/Configuration.ts"
import * as Discovery from "../../src/discovery/Discovery.ts"
import * as Plugin from "../../src/plugin/Plugin.ts"
import { context, record } from "../support/lookups.ts"

const b = { instance: "b", name: "b@web-2", addresses: ["tcp://10.0.0.2:4370"] }
const findsB = "b@web-2 at tcp://10.0.0.2:4370"
const own = context.self.instance

/** Advances the clock in steps, so that promises settle in between. */
const pass = Effect.fnUntraced(function* (seconds: number) {
  for (let step = 0; step <= seconds * 4; step++) {
    yield* Effect.promise(() => new Promise((resolve) => setImmediate(resolve)))
    if (step < seconds * 4) yield* TestClock.adjust(250)
  }
})

/** Runs a source, and collects its log. */
const run = Effect.fnUntraced(function* (source: Discovery.Source, inContext = context) {
  const logs: Array<string> = []
  const logger = logTo(logs)
  const running = yield* Effect.provide(record(source, inContext), logger)
  yield* pass(0)
  return { ...running, logs, last: () => running.lines.at(-1)?.replace(/^\d+ \w+: /, "") }
})

/** Runs a node in a registry that lists `b`, with a lease of 15 seconds and a lookup every 2 seconds. */
const start = Effect.fnUntraced(function* (
  options: Partial<Discovery.RegistryOptions<never>> = {},
  inContext: Discovery.DiscoveryContext = context
) {
  const began = (yield* Clock.currentTimeMillis) + 1
  const entries = new Map<string, Discovery.RegistryEntry>([["b", b]])
  const calls: Array<string> = []
  const faults: Partial<Record<"announce" | "withdraw" | "list", Effect.Effect<void, string>>> = {}
  const operation = <A>(name: keyof typeof faults, work: () => A) =>
    Effect.gen(function* () {
      calls.push(`${Math.round((yield* Clock.currentTimeMillis) - began)} ${name}`)
      yield* faults[name] ?? Effect.void
      return work()
    })
  const registry: Discovery.Registry<string> = {
    announce: (self) =>
      operation("announce", () => (entries.size < entries.set(self.instance, self).size ? "created" : "renewed")),
    withdraw: (self) => operation("withdraw", () => entries.delete(self.instance)),
    list: () => operation("list", () => [...entries.values()])
  }
  const open = () => Effect.acquireRelease(Effect.succeed(registry), () => Effect.sync(() => calls.push("close")))
  const source = Discovery.registry<string>({ name: "book", open, interval: "2 seconds", ...options })
  return { ...(yield* run(source, inContext)), calls, entries, faults }
})

describe("a node in a registry", () => {
  it.effect("is announced before the first lookup, renewed in time, and withdrawn before the registry closes", () =>
    Effect.gen(function* () {
      const { calls, entries, fiber, lines } = yield* start({ interval: Duration.infinity })
      yield* pass(10)
      assert.deepStrictEqual(entries.get(own)?.addresses, ["tcp://10.0.0.1:4370"])
      yield* Fiber.interrupt(fiber)
      assert.deepStrictEqual(calls, [
        "0 announce",
        "0 list",
        "4500 announce",
        "9000 announce",
        "10000 withdraw",
        "close"
      ])
      assert.deepStrictEqual(lines, [`0 book: ${findsB}`])
    })
  )

  it.effect.each([
    [0, "300 announce"],
    [Infinity, "27000 announce"]
  ] as const)("is renewed neither constantly nor never if the lease is %s", ([lease, renewal]) =>
    Effect.gen(function* () {
      const { calls } = yield* start({ lease, interval: Duration.infinity })
      yield* TestClock.adjust("30 seconds")
      assert.strictEqual(calls[2], renewal)
    })
  )

  it.effect("writes nothing with announce: false", () =>
    Effect.gen(function* () {
      const { calls, lines } = yield* start({ interval: Duration.infinity }, { ...context, announce: false })
      assert.deepStrictEqual(calls, ["0 list", "close"])
      assert.deepStrictEqual(lines, [`0 book: ${findsB}`, "0 end"])
    })
  )

  it.effect("is announced at the next lookup if its entry is lost or its addresses change", () =>
    Effect.gen(function* () {
      const self = { ...context.self }
      const { entries } = yield* start({ lease: "1 hour" }, { ...context, self })
      entries.delete(own)
      yield* pass(2)
      assert.isTrue(entries.has(own))
      self.addresses = [Address.make("tcp", "0.0.0.0", 1), Address.make("tcp", "10.0.0.1", 2)]
      yield* pass(2)
      assert.deepStrictEqual(entries.get(own)?.addresses, ["tcp://10.0.0.1:2"])
    })
  )

  it.effect("warns if it has no address, and neither announces nor withdraws", () =>
    Effect.gen(function* () {
      const { calls, fiber, logs } = yield* start({}, { ...context, self: { ...context.self, addresses: [] } })
      yield* Fiber.interrupt(fiber)
      assert.deepStrictEqual(calls, ["0 list", "close"])
      assert.match(logs.join(), /^cannot list this node in book yet, .*: it has no address/)
    })
  )

  it.effect.each([
    ["fail", Effect.fail("read-only"), "read-only"],
    ["fail with control characters", Effect.fail("read\nonly\u001b[2J"), "read only\\u001b[2J"],
    ["die", Effect.die(new Error("a bug")), "a bug"],
    ["hang", Effect.never, "no answer within 5000 ms"],
    ["interrupt themselves", Effect.interrupt, "it interrupted itself"]
  ] as const)("keeps its peers and warns once while announcements %s", ([, fault, reason]) =>
    Effect.gen(function* () {
      const { entries, faults, last, lines, logs } = yield* start()
      faults.announce = fault
      yield* TestClock.adjust("10 seconds")
      entries.clear()
      yield* TestClock.adjust("2 minutes")
      delete faults.announce
      yield* TestClock.adjust("10 seconds")
      assert.isTrue(lines.every((line) => line.endsWith(findsB)))
      assert.deepStrictEqual(logs, [
        `cannot list this node in book yet, and will keep trying: ${reason}`,
        "this node is now listed in book"
      ])
      yield* TestClock.adjust("15 seconds")
      assert.strictEqual(last(), "nobody")
    })
  )

  it.effect("warns once a minute if each announcement fails with another error", () =>
    Effect.gen(function* () {
      const { calls, faults, logs } = yield* start()
      faults.announce = Effect.suspend(() => Effect.fail(`request ${calls.length} failed`))
      yield* TestClock.adjust("150 seconds")
      assert.lengthOf(logs, 3)
    })
  )

  it.effect("stops after 2 seconds if the withdrawal hangs", () =>
    Effect.gen(function* () {
      const { calls, faults, fiber } = yield* start()
      faults.withdraw = Effect.never
      fiber.interruptUnsafe()
      yield* pass(2)
      assert.deepStrictEqual(calls.slice(-2), ["0 withdraw", "close"])
    })
  )
})

type Started = Effect.Success<ReturnType<typeof start>>

describe("a node that is missing from a registry", () => {
  it.effect("is removed by the next lookup if nothing suggests that the registry has lost data", () =>
    Effect.gen(function* () {
      const { entries, last } = yield* start()
      entries.delete("b")
      yield* pass(2)
      assert.strictEqual(last(), "nobody")
    })
  )

  it.effect.each<readonly [string, (node: Started) => Effect.Effect<unknown>]>([
    ["a lookup misses the own entry", ({ entries }) => Effect.sync(() => entries.clear())],
    ["a renewal finds the own entry lost", ({ entries }) => Effect.map(pass(4.25), () => entries.clear())],
    [
      "a lookup has timed out",
      Effect.fnUntraced(function* ({ entries, faults }) {
        faults.list = Effect.never
        yield* pass(7)
        delete faults.list
        entries.delete("b")
      })
    ]
  ])("is kept for one lease after %s", ([, loss]) =>
    Effect.gen(function* () {
      const node = yield* start()
      yield* loss(node)
      const from = node.lines.length
      yield* pass(14)
      assert.isTrue(node.lines.slice(from).every((line) => line.endsWith(findsB)))
      yield* pass(6)
      assert.strictEqual(node.last(), "nobody")
    })
  )

  it.effect("is removed after one lease even if the registry keeps losing its entries", () =>
    Effect.gen(function* () {
      const { entries, last } = yield* start()
      for (let round = 0; round < 20; round++) {
        entries.clear()
        yield* pass(1)
      }
      assert.strictEqual(last(), "nobody")
    })
  )
})

describe("the content of a registry", () => {
  it.effect("is ignored, with one log line, for entries that don't describe a node", () =>
    Effect.gen(function* () {
      const { entries, last, logs } = yield* start()
      const { addresses } = b
      const foreign = [
        { instance: "line\nbreak", addresses: [] },
        { instance: "1", addresses: ["tcp://0.0.0.0:1", "web-1", 7, null] },
        { instance: "2", name: "no name", addresses },
        { instance: "3", name: 3, addresses },
        { instance: "4", addresses: addresses[0] },
        { instance: "5".repeat(10_000), addresses },
        null
      ]
      for (const [index, entry] of foreign.entries()) entries.set(`${index}`, entry as Discovery.RegistryEntry)
      yield* pass(6)
      assert.strictEqual(last(), findsB)
      assert.deepStrictEqual(logs, [
        "ignored entries in book that do not describe a gc node: line\\u000abreak and 5 others; an entry needs an instance, " +
          'a list of addresses such as ["tls://10.0.0.7:4370"], and either a valid node name or none'
      ])
    })
  )

  it.effect("reads a name of null, as SQL returns it, like no name", () =>
    Effect.gen(function* () {
      const { entries, lookups } = yield* start()
      entries.set("sql", { instance: "sql", name: null as never, addresses: ["tcp://10.0.0.9:4370"] })
      yield* pass(6)
      assert.include(JSON.stringify(lookups.at(-1)), "10.0.0.9")
    })
  )

  it.effect("yields at most 8 addresses of a node, without those in an unknown format", () =>
    Effect.gen(function* () {
      const { entries, lookups } = yield* start()
      entries.set("b", { instance: "b", addresses: Array.from({ length: 99 }, (_, port) => `tcp://web-2:${port}`) })
      yield* pass(2)
      const lookup = lookups.at(-1)
      assert.strictEqual(lookup?._tag === "Peers" && lookup.peers.length, 7)
    })
  )

  it.effect("fails a lookup beyond 4,096 entries, and at most 4,096 missing nodes are kept", () =>
    Effect.gen(function* () {
      const { entries, last, lookups } = yield* start()
      for (const round of [1, 2, 3]) {
        entries.clear()
        for (let index = 0; index < 4_095; index++) entries.set(`${index}`, { ...b, instance: `${round}-${index}` })
        yield* pass(2)
      }
      const lookup = lookups.at(-1)
      assert.strictEqual(lookup?._tag === "Peers" && lookup.peers.length, 4_095 + 4_096)
      entries.set("b", b)
      yield* pass(2)
      assert.include(last(), "book contains more than 4096 entries for the cluster test")
    })
  )
})

const client: Discovery.RegistryClient = { announce: () => {}, withdraw: () => {}, list: () => [b] }

const plugin = {
  kind: "discovery",
  key: "book",
  plain: 2,
  options: {
    url: { type: "text", description: "The URL.", default: "http://web-1" },
    token: { type: "secret", description: "The token.", otherwise: "none" },
    page: { type: "integer", description: "The page.", default: 0 },
    verbose: { type: "flag", description: "Whether it talks.", otherwise: "it is quiet" }
  },
  open: (_settings: object) => client
} as const satisfies Discovery.RegistryPlugin

const runPlugin = (open: (settings: object) => unknown) =>
  Effect.flatMap(
    Layer.build(
      Discovery.layerRegistry({ ...plugin, open: open as typeof plugin.open }, { token: Redacted.make("sesame") })
    ),
    (services) => run(Context.get(services, Discovery.Discovery))
  )

const never = (): Promise<never> => new Promise(() => {})

const throwing = (error: unknown) => (): never => {
  throw error
}

describe("a registry that is written with promises", () => {
  it.effect("receives its options with their defaults, and the lease in milliseconds", () =>
    Effect.gen(function* () {
      const opened: Array<object> = []
      const { last } = yield* runPlugin((settings) => (opened.push(settings), client))
      assert.deepStrictEqual(opened, [
        { url: "http://web-1", token: "sesame", page: 0, verbose: undefined, lease: 15_000 }
      ])
      assert.strictEqual(last(), findsB)
    })
  )

  it.effect.each<readonly [string, () => unknown, RegExp]>([
    ["throws", throwing(new Error("no such page")), /: no such page$/],
    ["rejects with nothing", () => Promise.reject(), /: undefined$/],
    ["quotes a secret", throwing(new Error("sesame is wrong")), /: <redacted> is wrong$/],
    ["quotes a whole response", throwing(`<p>\r\n${"x".repeat(9_999)}`), /: <p> x{995}$/],
    ["throws an unreadable error", throwing(Object.assign(new Error(), { message: {} })), /^! discovery book: /],
    ["hangs", never, /: no answer within 5000 ms$/]
  ])("only fails an operation that %s", ([, work, message]) =>
    Effect.gen(function* () {
      const { fiber, last, logs } = yield* runPlugin(() => ({
        announce: work,
        withdraw: work,
        list: work,
        close: work
      }))
      yield* pass(11)
      assert.match(last() ?? "", message)
      assert.lengthOf(logs, 1)
      assert.isUndefined(fiber.pollUnsafe())
      fiber.interruptUnsafe()
      yield* pass(3)
      assert.isDefined(fiber.pollUnsafe())
    })
  )

  it.effect.each<readonly [string, () => unknown, string]>([
    ["list returns no array", () => ({ ...client, list: () => ({}) }), "list() returned an object: expected an array"],
    ["open throws", throwing(new Error("sesame is no URL")), "the source stopped working: <redacted> is no URL"],
    ["open returns nothing", () => {}, 'the result of open() has no function "announce"'],
    ["open returns only list", () => ({ list: () => [] }), "if the plugin only reads a list, give it announces: false"],
    ["open omits a function", () => ({ ...client, list: 1 }), 'no function "list"; open() must return the functions'],
    ["open is async and rejects", () => Promise.reject(new Error("late")), "must return its functions, not a promise"]
  ])("says so if %s", ([, open, message]) => Effect.map(runPlugin(open), ({ last }) => assert.include(last(), message)))

  it.effect.each([
    ["finishes", 0.5, ["announce", "announced", "withdraw", "close"]],
    ["hangs", 5, ["announce", "aborted", "withdraw", "close"]]
  ] as const)("is withdrawn after an announcement in flight that %s", ([, seconds, expected]) =>
    Effect.gen(function* () {
      const steps: Array<string> = []
      let finish = (): void => {}
      const slow: Discovery.RegistryClient = {
        ...client,
        announce: (_, { signal }) =>
          new Promise((resolve) => {
            steps.push("announce")
            signal.addEventListener("abort", () => steps.push("aborted"))
            finish = () => resolve(steps.push("announced"))
          }),
        withdraw: () => steps.push("withdraw"),
        close: () => steps.push("close")
      }
      const { fiber } = yield* runPlugin(() => slow)
      yield* pass(0.25)
      fiber.interruptUnsafe()
      yield* pass(seconds)
      finish()
      yield* pass(0.25)
      assert.deepStrictEqual(steps.slice(0, 4), [...expected])
    })
  )

  it.effect("rejects a wrong option by its name", () =>
    Effect.gen(function* () {
      const error = yield* Effect.flip(Layer.build(Discovery.layerRegistry(plugin, { page: -1 })))
      assert.strictEqual(error.message, 'discovery book: option "page" is -1: expected an integer of at least 0')
    })
  )

  const url = (change: object) => ({ options: { url: { ...plugin.options.url, ...change } } })

  it.effect.each<readonly [string, object]>([
    ["plain", { plain: 1 }],
    ["kind", { kind: "transport" }],
    ["key", { key: "" }],
    ["open", { open: undefined }],
    ["options", { options: ["url"] }],
    ["options.url", { options: { url: "text" } }],
    ["options.lease", { options: { lease: plugin.options.page } }],
    ["options.url.type", url({ type: "string" })],
    ["options.url.type", url({ type: "secret" })],
    ["options.url.description", url({ description: undefined })],
    ["options.url.default", url({ default: 7 })],
    ["options.url.otherwise", url({ otherwise: true })]
  ])("is rejected with the name of its wrong field %s", ([field, change]) =>
    Effect.gen(function* () {
      const wrong = { ...plugin, ...change }
      const error = yield* Effect.flip(Layer.build(Discovery.layerRegistry(wrong)))
      assert.include(error.message, `option "plugin.${field}" is `)
      assert.throws(() => Plugin.registry(wrong), TypeError, `option "plugin.${field}" is `)
    })
  )
})

it.effect("a configuration rejects a plain registry plugin, and says to wrap it in Plugin.registry", () =>
  Effect.gen(function* () {
    const plugin = { kind: "discovery", key: "book", plain: 2, options: {}, open: () => ({}) }
    const error = yield* Effect.flip(
      Configuration.read({ cluster: "shop" }, { discovery: [plugin as never], transport: [] })
    )
    assert.match(error.message, /"discovery\.book" is a plugin for @gc\/node: .* Plugin\.registry\(plugin\)/)
  })
)
