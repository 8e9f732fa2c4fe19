/**
 * Checks the entries of a registry through its own client. A running source would hide their faults, because it announces
 * its node again as soon as the entry is missing.
 */
import type { OwnEntry } from "@gc/core/Discovery"
import { assert } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { within } from "../check.ts"
import { aWhile, contextOf, type DiscoverySection, type Subject } from "./subject.ts"

/** A lease that outlasts every check, in milliseconds. */
const longLease = 600_000

/** Opens a client for one run of the node `a`. All runs have the same name and address. */
const openRun = Effect.fnUntraced(function* ({ soon, world }: Subject, run: number, lease: number) {
  const { cluster, name } = contextOf("a").self
  const { instance } = contextOf(`a${run}`).self
  const self: OwnEntry = { cluster, name, instance, addresses: ["tcp://127.0.0.1:4999"] }
  const call = <A>(what: string, operation: (signal: AbortSignal) => A | PromiseLike<A>) =>
    soon(
      what,
      Effect.promise(async (signal) => operation(signal))
    )
  const client = world.open!(lease)
  const withdraw = call("withdraw()", (signal) => client.withdraw(self, { signal }))
  // A registry may refuse to withdraw an entry that is already gone.
  yield* Effect.addFinalizer(() =>
    Effect.andThen(
      Effect.exit(withdraw),
      call("close()", () => client.close?.())
    )
  )
  const isListed = Effect.map(
    call("list()", (signal) => client.list(cluster, { signal, limit: 100 })),
    (entries) => entries.some((entry) => entry.instance === instance)
  )
  const untilListed = Effect.fnUntraced(function* (wanted: boolean) {
    while ((yield* isListed) !== wanted) yield* Effect.sleep("50 millis")
  })
  const announce = Effect.andThen(
    call("announce()", (signal) => client.announce(self, { signal })),
    soon("list() returning the announced instance", untilListed(true))
  )
  return { announce, isListed, untilGone: untilListed(false), withdraw }
})

export const leasing: DiscoverySection = {
  name: "leases",
  skip: ({ lease }) => (lease === undefined ? 'its capabilities have no "lease"' : undefined),
  checks: [
    {
      name: "lists an entry that is not renewed for about one lease",
      run: Effect.fnUntraced(function* (subject) {
        const lease = Math.ceil(Duration.toMillis(subject.capabilities.lease!))
        const node = yield* openRun(subject, 1, lease)
        // A slow machine can only lengthen the time that is measured from here.
        const announcedAt = performance.now()
        yield* node.announce
        yield* within(
          Duration.sum(Duration.millis(2 * lease), subject.patience),
          `the expiry of an entry with a lease of ${lease} ms`,
          node.untilGone,
          () => "check that you treat the lease as milliseconds, and that list() leaves out expired entries"
        )
        const lasted = Math.round(performance.now() - announcedAt)
        assert.isAtLeast(lasted, lease / 2, `an entry with a lease of ${lease} ms expired too early`)
      })
    },
    {
      name: "keeps a separate entry for each instance of a name",
      run: Effect.fnUntraced(function* (subject) {
        const earlier = yield* openRun(subject, 1, longLease)
        const later = yield* openRun(subject, 2, longLease)
        const fix = "store each entry under its instance, because a restarted node can have the same name and address"
        yield* earlier.announce
        yield* later.announce
        assert.isTrue(yield* earlier.isListed, `announce() replaced the entry of another instance; ${fix}`)
        yield* earlier.withdraw
        yield* subject.soon("list() leaving out the withdrawn instance", earlier.untilGone)
        yield* aWhile
        assert.isTrue(yield* later.isListed, `withdraw() removed the entry of another instance; ${fix}`)
      })
    }
  ]
}
