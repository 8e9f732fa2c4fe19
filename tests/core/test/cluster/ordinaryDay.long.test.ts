import { assert, describe, it } from "@effect/vitest"
import type { ClusterError } from "@gc/core/ClusterError"
import * as Discovery from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { Reason } from "@gc/core/unstable/Errors"
import { sized } from "@gc/harness/size"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import type { Scope } from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { addressOf, allSee, makeWorld, type TestNode, until } from "../support/world.ts"

/**
 * How each discovery lists a node, in seconds. `early`: before its process listens. `late`: after it has left, or before if negative.
 * `newHosts`: each process gets a machine of its own, which is gone afterwards, as a pod is.
 */
const discoveries = {
  static: { early: Infinity, late: Infinity, hasNames: false, newHosts: false },
  "DNS that lists pods before they are ready": { early: 12, late: 6, hasNames: false, newHosts: true },
  "DNS that lists ready pods, behind a cache of 20 s": { early: -5, late: 20, hasNames: false, newHosts: true },
  "DNS that drops pods before they stop": { early: 0, late: -10, hasNames: true, newHosts: true },
  gossip: { early: 0, late: 15, hasNames: true, newHosts: true },
  epmd: { early: 0, late: 0, hasNames: true, newHosts: false },
  "PostgreSQL and Redis": { early: 0, late: 0, hasNames: true, newHosts: true }
}

/** A day of 24 hours takes minutes, so the full size has one with machines that stay, and one with machines that go. */
const wholeDays: ReadonlyArray<unknown> = sized(
  [],
  [discoveries.static, discoveries["DNS that lists pods before they are ready"]]
)

const seconds = (count: number) => TestClock.adjust(Math.max(0, count) * 1_000)

const makePlatform = Effect.fnUntraced(function* (how: (typeof discoveries)[keyof typeof discoveries]) {
  const world = yield* makeWorld({ jitter: "2 millis" })
  const listedUntil = new Map<string, number>()
  const peerOf = (host: string) =>
    how.hasNames
      ? { name: NodeName.make(`${host}@${host}`), address: addressOf(host) }
      : Peer.fromAddress(addressOf(host))
  const source = Discovery.poll({
    name: "platform",
    interval: "5 seconds",
    lookup: () =>
      Effect.map(Clock.currentTimeMillis, (now) =>
        [...listedUntil].filter(([, end]) => now < end).map(([host]) => peerOf(host))
      )
  })
  const [running, all, gone]: [Array<TestNode>, Array<TestNode>, Array<string>] = [[], [], []]
  const list = (hosts: ReadonlyArray<string>, end: number) => hosts.forEach((host) => listedUntil.set(host, end))

  const add = Effect.fnUntraced(function* (hosts: ReadonlyArray<string>) {
    for (const host of hosts) world.network.transport(host)
    if (how.early >= 0) list(hosts, Infinity)
    yield* seconds(Math.min(12, how.early))
    for (const host of hosts) {
      // The intervals between lookups are random, too.
      const node = yield* Random.withSeed(world.start(host, { peers: source }), host)
      running.push(node)
      all.push(node)
      yield* TestClock.adjust("700 millis")
    }
    yield* seconds(-how.early)
    list(hosts, Infinity)
    const names = running.map(({ name }) => name)
    yield* until(`a full mesh of ${names.join()}`, allSee(running, names), 15_000, 250)
  })

  const remove = Effect.fnUntraced(function* (count: number) {
    const nodes = running.splice(0, count)
    const hosts = nodes.map(({ host }) => host)
    list(hosts, (yield* Clock.currentTimeMillis) + Math.max(0, how.late) * 1_000)
    yield* seconds(-how.late)
    for (const { stop } of nodes) yield* Effect.forkChild(stop)
    yield* seconds(1)
    if (how.newHosts) gone.push(...hosts)
    yield* world.network.partition([gone])
    return hosts
  })

  let next = 0
  const newHosts = (count: number) => Array.from({ length: count }, () => `host-${next++}`)

  const update = Effect.gen(function* () {
    for (let left = running.length; left > 0; left--) {
      if (how.newHosts) yield* Effect.andThen(add(newHosts(1)), remove(1))
      else yield* Effect.flatMap(remove(1), add)
      yield* seconds(5)
    }
  })

  /** Scales down. A static list is edited for that. */
  const shrink = (count: number) =>
    Effect.map(remove(count), (hosts) => {
      if (how.late === Infinity) list(hosts, 0)
    })

  const warnings = () => all.flatMap(({ name, warnings: texts }) => texts.map((text) => `${name}: ${text}`))
  return { world, list, grow: (count: number) => add(newHosts(count)), shrink, update, running, warnings }
})

describe("a day with a start, rolling updates and scaling", () => {
  for (const [name, how] of Object.entries(discoveries)) {
    it.effect(
      `logs no warning with ${name}`,
      () =>
        Effect.gen(function* () {
          const { grow, running, shrink, update, warnings } = yield* makePlatform(how)
          const outAndIn = Effect.all([grow(7), seconds(30), shrink(7)])
          for (const change of [grow(3), update, outAndIn, update, Effect.andThen(grow(2), update), shrink(2)]) {
            yield* change
            yield* TestClock.adjust(wholeDays.includes(how) ? "4 hours" : "100 seconds")
          }
          assert.deepStrictEqual(warnings(), [])
          assert.lengthOf(running, 3)
        }),
      sized(undefined, 3_600_000)
    )
  }
})

describe("the log of a node that cannot connect to its peer", () => {
  const afterHalfAMinute = Effect.fnUntraced(function* (
    fault: (platform: Effect.Success<ReturnType<typeof makePlatform>>) => Effect.Effect<unknown, ClusterError, Scope>
  ) {
    const platform = yield* makePlatform(discoveries.gossip)
    yield* platform.grow(1)
    yield* fault(platform)
    platform.list(["other"], Infinity)
    yield* seconds(30)
    return platform.running[0]?.warnings.join("\n") ?? ""
  })

  it.effect("reports a refused connection within 30 s if nothing listens on the port", () =>
    Effect.map(
      afterHalfAMinute(({ world }) =>
        world.start("other", { transport: world.network.transport("other", { port: 4371 }) })
      ),
      (log) => assert.strictEqual(log, `${Reason.explain("unreached").detail}: ${Reason.sentence("refused")} [refused]`)
    )
  )

  it.effect("reports a missing answer within 30 s if a firewall drops the packets", () =>
    Effect.map(
      afterHalfAMinute(({ world }) =>
        Effect.andThen(world.start("other"), world.network.blackhole(["host-0", "other"]))
      ),
      (log) =>
        assert.strictEqual(
          log,
          `${Reason.explain("unreached").detail}: ${Reason.sentence("no_answer", "no response within 5000 ms")} [no_answer]`
        )
    )
  )

  it.effect("reports a wrong cookie within 30 s", () =>
    Effect.map(
      afterHalfAMinute(({ world }) => world.start("other", { cookie: `hex:${"ab".repeat(32)}` })),
      (log) => assert.include(log, Reason.explain("wrong_cookie").detail)
    )
  )
})
