import { assert, describe, it } from "@effect/vitest"
import type * as Discovery from "@gc/core/Discovery"
import * as Dns from "@gc/discovery-dns"
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import { runSource } from "@gc/harness/discovery"
import { freePort } from "@gc/harness/ports"
import { markdownTable } from "@gc/harness/table"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { afterAll } from "vitest"
import { context, type Seen, seen } from "./clients.ts"
import { type Lab, labs, type Zone } from "./lab.ts"

const zone = (addresses: ReadonlyArray<string>, ttl = 30): Zone => ({
  hosts: { other: ["10.9.9.9"], ...(addresses.length === 0 ? {} : { web: addresses }) },
  ttl
})

const [before, after] = [zone(["10.0.0.1", "10.0.0.2"]), zone(["10.0.0.2", "10.0.0.3"])]
const peers = ({ hosts }: Zone): Seen => (hosts["web"] ?? []).map((host) => `tcp://${host}:4370`)

/**
 * Measures how soon a source notices changes, and prints a table.
 *
 * On 2 idle CPUs, with a lookup every 50 ms, changed records are found after 55 ms. An unreachable server is reported
 * at once, a silent one after `lookupTimeout`. If another server responds, a silent one delays only the first lookup,
 * by 1 s.
 */
const lines: Array<ReadonlyArray<string>> = []

const report = (lab: Lab, what: string, outcome: string, since: number) =>
  lines.push([lab.name, what, outcome, (performance.now() - since).toFixed(0)])

/** The lookups of a source that runs. */
interface Watch {
  readonly all: ReadonlyArray<Discovery.Lookup>
  /** Waits until a later lookup has this outcome. */
  readonly until: (expected: Seen) => Effect.Effect<void>
}

const watch = (
  servers: ReadonlyArray<string>,
  options: Omit<Dns.Options, "domain"> = {}
): Effect.Effect<Watch, unknown, Scope.Scope> =>
  Effect.gen(function* () {
    const source = yield* Dns.make({
      domain: "web.shop.test",
      servers,
      refreshInterval: "50 millis",
      lookupTimeout: "3 seconds",
      ...options
    })
    const { exit, lookups: all } = yield* runSource(source, context, (lookup) => lookup)
    const untilSeen = (expected: Seen) => {
      const from = all.length
      const isSeen = () => all.slice(from).some((lookup) => JSON.stringify(seen(lookup)) === JSON.stringify(expected))
      return until(String(expected), isSeen, () => exit() ?? all.slice(-3))
    }
    return { all, until: untilSeen }
  })

const distinct = (all: ReadonlyArray<Discovery.Lookup>): ReadonlyArray<string> => [
  ...new Set(all.map((lookup) => JSON.stringify(seen(lookup))))
]

describe.each(labs)("DNS discovery against $name", ({ open }) => {
  for (const ttl of [0, 1, 30]) {
    it.live(`finds all changed records at the next lookup with a TTL of ${ttl} s`, () =>
      Effect.gen(function* () {
        const lab = yield* open(zone(["10.0.0.1", "10.0.0.2"], ttl))
        const resolver = yield* Resolver.make({ servers: [lab.address] })
        assert.strictEqual((yield* resolver.resolve("web.shop.test", "A")).ttl, ttl)
        const lookups = yield* watch([lab.address])
        yield* lookups.until(peers(before))
        const changedAt = performance.now()
        yield* lab.change(zone(["10.0.0.2", "10.0.0.3"], ttl))
        yield* lookups.until(peers(after))
        report(lab, `records change, TTL ${ttl} s`, "the new set, without another one in between", changedAt)
        assert.deepStrictEqual(distinct(lookups.all), [JSON.stringify(peers(before)), JSON.stringify(peers(after))])
      })
    )
  }

  it.live("finds changed records when their TTL of 1 s has expired with respectTtl", () =>
    Effect.gen(function* () {
      const lab = yield* open(zone(["10.0.0.1", "10.0.0.2"], 1))
      const lookups = yield* watch([lab.address], { respectTtl: true })
      yield* lookups.until(peers(before))
      const changedAt = performance.now()
      yield* lab.change(zone(["10.0.0.2", "10.0.0.3"], 1))
      yield* lookups.until(peers(after))
      report(lab, "the same, TTL 1 s with respectTtl", "the new set", changedAt)
      assert.isAtMost(lookups.all.length, 1 + Math.ceil((performance.now() - changedAt) / 900) + 1)
    })
  )

  it.live("finds pods whose name did not exist before, and notices when they are gone", () =>
    Effect.gen(function* () {
      const lab = yield* open(zone([]))
      const lookups = yield* watch([lab.address])
      yield* lookups.until([])
      const addedAt = performance.now()
      yield* lab.change(before)
      yield* lookups.until(peers(before))
      report(lab, "NXDOMAIN, then two pods", "the empty set, then both", addedAt)
      yield* lab.change(zone([]))
      yield* lookups.until([])
      assert.isFalse(lookups.all.some((lookup) => lookup._tag === "Unknown"))
    })
  )

  it.live("fails lookups while the server is stopped, and never gives an empty set", () =>
    Effect.gen(function* () {
      const lab = yield* open(before)
      const lookups = yield* watch([lab.address])
      yield* lookups.until(peers(before))
      const stoppedAt = performance.now()
      yield* lab.stop
      yield* lookups.until("failure")
      report(lab, "the server stops", "a failure: unreachable (ECONNREFUSED)", stoppedAt)
      const error = lookups.all.flatMap((lookup) => (lookup._tag === "Unknown" ? [lookup.error.message] : []))
      assert.include(error.at(-1), `cannot reach ${lab.address} (ECONNREFUSED)`)
      const restartedAt = performance.now()
      yield* lab.restart
      yield* lookups.until(peers(before))
      report(lab, "it is restarted (including its start)", "the set", restartedAt)
      assert.deepStrictEqual(distinct(lookups.all), [JSON.stringify(peers(before)), '"failure"'])
    })
  )

  it.live(
    "fails lookups after lookupTimeout while the server is silent, and delays only the first one if another server responds",
    () =>
      Effect.gen(function* () {
        const [frozen, lab] = [yield* open(before), yield* open(before)]
        yield* frozen.freeze
        const aloneSince = performance.now()
        const failing = yield* watch([frozen.address], { lookupTimeout: "2 seconds" })
        yield* failing.until("failure")
        report(lab, "it is silent (SIGSTOP), lookupTimeout 2 s", "a failure: no response within 2000 ms", aloneSince)
        const startedAt = performance.now()
        const lookups = yield* watch([frozen.address, lab.address])
        yield* lookups.until(peers(before))
        report(lab, "after a silent server, first lookup", "the set, after `patience` (1 s)", startedAt)
        const secondAt = performance.now()
        yield* lookups.until(peers(before))
        report(lab, "the same, next lookup (after 50 ms)", "the set", secondAt)
        assert.isFalse(lookups.all.some((lookup) => lookup._tag === "Unknown"))
      })
  )

  it.live("queries the second server in the same lookup if the first is unreachable", () =>
    Effect.gen(function* () {
      const lab = yield* open(before)
      const startedAt = performance.now()
      const lookups = yield* watch([`127.0.0.1:${yield* Effect.promise(freePort)}`, lab.address])
      yield* lookups.until(peers(before))
      report(lab, "after an unreachable server", "the set, in the first lookup", startedAt)
      assert.strictEqual(lookups.all[0]?._tag, "Peers")
    })
  )
})

afterAll(() => process.stdout.write(`\n${markdownTable([["server", "case", "seen", "ms"], ...lines]).join("\n")}\n`))
