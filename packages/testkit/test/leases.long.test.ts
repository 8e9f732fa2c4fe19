import * as Discovery from "@gc/core/Discovery"
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { leasing } from "../src/suites/internal/discovery/leasing.ts"
import { makeSubject } from "../src/suites/internal/discovery/subject.ts"
import { repeatIfPaused } from "../src/suites/internal/pauses.ts"

/** A registry in memory, which is correct with the defaults. */
const worldOf = ({ key = "instance", listsExpired = false, scale = 1, withdraws = true }) => {
  const entries = new Map()
  const open = (lease) => ({
    announce: (self) => void entries.set(self[key], { ...self, expiresAt: performance.now() + lease * scale }),
    withdraw: (self) => void (withdraws && entries.delete(self[key])),
    list: () => [...entries.values()].filter(({ expiresAt }) => listsExpired || expiresAt > performance.now())
  })
  const plugin = { kind: "discovery", key: "memory", plain: 2, options: {}, open: ({ lease }) => open(lease) }
  return { layer: Discovery.layerRegistry(plugin), open }
}

const check = (world) =>
  Effect.flatMap(makeSubject(world, { lease: "2 seconds", patience: "1 second" }), (subject) =>
    Effect.forEach(leasing.checks, ({ run }) => Effect.scoped(run(subject)))
  )

describe("the lease checks of discoverySuite", { concurrent: true }, () => {
  it.live.each([1, 2])("pass for a registry whose entries last for %d leases", (scale) =>
    repeatIfPaused(check(worldOf({ scale })))
  )

  for (const [fault, world, advice] of [
    ["takes the lease as hours", worldOf({ scale: 3_600_000 }), "milliseconds"],
    ["lists expired entries", worldOf({ listsExpired: true }), "expired entries"],
    ["expires entries after a fifth of the lease", worldOf({ scale: 0.2 }), "too early"],
    ["stores entries under the node's name", worldOf({ key: "name" }), "under its instance"],
    ["withdraws nothing", worldOf({ withdraws: false }), "withdrawn instance"],
    ["has no client in its fixture", { ...worldOf({}), open: undefined }, 'requires "open"']
  ] as const) {
    it.live(`fail for a registry that ${fault}`, () =>
      repeatIfPaused(Effect.map(Effect.exit(check(world)), (exit) => assert.include(String(exit), advice)))
    )
  }
})
