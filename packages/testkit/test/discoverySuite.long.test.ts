import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { type DiscoveryCapabilities, discoverySuite } from "@gc/testkit/suites"
import { afterAll, assert, describe, it } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Schedule from "effect/Schedule"
import * as Stream from "effect/Stream"
import { within } from "../src/suites/internal/check.ts"
import { exiting } from "../src/suites/internal/discovery/exiting.ts"
import { leasing } from "../src/suites/internal/discovery/leasing.ts"
import { discoverySections } from "../src/suites/internal/discovery/sections.ts"
import { makeSubject } from "../src/suites/internal/discovery/subject.ts"
import { brokenSources, changeLookups } from "./support/brokenSources.ts"
import { closeForgotten } from "./support/forgotten.ts"
import { type BrokenSource, type Change, registryWorld } from "./support/registry.ts"

const peers = [1, 2, 3].map((port) => Peer.fromAddress(Address.make("tcp", "127.0.0.1", port)))

const capabilities: DiscoveryCapabilities.DiscoveryCapabilities = {
  peers: peers as [Peer.Peer, ...Array<Peer.Peer>],
  ends: false,
  changes: true,
  fails: true,
  hangs: true,
  announces: true,
  meets: true,
  polls: true
}

// leases.long.test.ts has the broken registries for the checks of leases, and exiting.long.test.ts those that keep the process alive.
const sections = discoverySections.filter((section) => section !== leasing && section !== exiting)
const checks = new Map(sections.flatMap((section) => section.checks).map((check) => [check.name, check]))

const silentCheck = "announces no node"

/** Runs a check. Broken sources get a shorter timeout. */
const outcome = (name: string, change?: Change, more: Partial<typeof capabilities> = {}) => {
  const check = checks.get(name)
  assert(check !== undefined, `there is a check "${name}"`)
  const run = Effect.gen(function* () {
    const world = yield* registryWorld(peers, change)
    yield* check.run(
      yield* makeSubject(world, { ...capabilities, ...(change === undefined ? {} : { patience: "1 second" }), ...more })
    )
  }).pipe(Effect.scoped, Effect.catch(Effect.die))
  return Effect.exit(within(Duration.seconds(change === undefined || more.patience !== undefined ? 20 : 4), name, run))
}

afterAll(closeForgotten)

const notices = ({ caughtBy, change }: BrokenSource) =>
  Effect.gen(function* () {
    for (const check of caughtBy) {
      const sound = yield* outcome(check)
      assert.isTrue(Exit.isSuccess(sound), `"${check}" passes for a correct source: ${String(sound)}`)
      assert.isTrue(Exit.isFailure(yield* outcome(check, change)), `"${check}" fails for this one`)
    }
  })

const forgetsSockets = (broken: { readonly name: string }) => broken.name.startsWith("forgets a ")

describe("discoverySuite", { concurrent: true }, () => {
  for (const broken of brokenSources.filter((each) => !forgetsSockets(each))) {
    it.live(`fails for a source that ${broken.name}`, () => notices(broken))
  }

  it.live("accepts a source that lists its own node", () =>
    Effect.gen(function* () {
      const withSelf: Change = (source) =>
        Discovery.make({
          name: source.name,
          looks: (context) =>
            Stream.map(source.looks(context), (lookup) =>
              lookup._tag === "Peers"
                ? Discovery.peers([...lookup.peers, ...context.self.addresses.map(Peer.fromAddress)])
                : lookup
            )
        })
      const result = yield* outcome("emits an empty set if there are no peers", withSelf, { patience: "20 seconds" })
      assert.isTrue(Exit.isSuccess(result), String(result))
    })
  )

  it.live("describes the last lookup in its error when a check times out", () =>
    Effect.gen(function* () {
      const stuck: Change = (source) => ({ ...source, looks: () => Stream.succeed(Discovery.peers(peers.slice(2))) })
      assert.include(
        String(yield* outcome("finds the other nodes with announce: false", stuck)),
        "the last lookup found tcp://127.0.0.1:3, and the stream has ended"
      )
    })
  )

  it.live("fails for a source that does not end after its final list of peers", () =>
    Effect.gen(function* () {
      const name = "ends after the final set"
      const final = yield* outcome(name, changeLookups(Stream.take(1)))
      assert.isTrue(Exit.isSuccess(final), String(final))
      assert.isTrue(Exit.isFailure(yield* outcome(name)))
    })
  )

  it.live("fails for a source that keeps polling although the interval is infinite", () =>
    Effect.gen(function* () {
      const name = "looks once with an infinite interval, and ends unless it announces"
      const restless = changeLookups((lookups) => Stream.repeat(Stream.take(lookups, 1), Schedule.spaced("50 millis")))
      assert.isTrue(Exit.isFailure(yield* outcome(name, restless)))
    })
  )

  it.live("fails for a source that announces nodes although its capabilities say that it doesn't", () =>
    Effect.gen(function* () {
      const sound: Change = (source) => ({
        ...source,
        looks: (context) => source.looks({ ...context, announce: false })
      })
      const quiet = yield* outcome(silentCheck, sound, { announces: false })
      assert.isTrue(Exit.isSuccess(quiet), String(quiet))
      assert.isTrue(Exit.isFailure(yield* outcome(silentCheck, undefined, { announces: false })))
    })
  )

  it.live("fails if the fixture omits a function that a declared capability needs", () =>
    Effect.gen(function* () {
      for (const lacks of ["set", "fail", "hang", "announced"] as const) {
        const world = { ...(yield* registryWorld(peers)), [lacks]: undefined }
        const made = yield* Effect.exit(makeSubject(world, capabilities))
        assert.include(String(made), `requires "${lacks}" in the fixture`)
      }
    })
  )

  it("throws for capabilities that cannot be tested", () => {
    for (const silent of [{ fails: true }, { fails: false, hangs: true }]) {
      const world = Effect.runSync(registryWorld(peers))
      const given = { ...capabilities, hangs: false, ...silent, changes: false }
      assert.throws(() => discoverySuite("stubborn", world.layer, given), 'add "changes" to the capabilities')
    }
  })

  it("has, for each of its checks, a deliberately broken source that the check catches", () => {
    const seen = [...brokenSources.flatMap((mutant) => mutant.caughtBy), "ends after the final set", silentCheck]
    assert.deepStrictEqual(
      [...checks.keys()].filter((name) => !seen.includes(name)),
      []
    )
  })
})

// These checks count the sockets of the whole process.
describe("the socket-leak checks of discoverySuite", () => {
  for (const broken of brokenSources.filter(forgetsSockets)) {
    it.live(`fails for a source that ${broken.name}`, () => notices(broken))
  }
})
