import { describe, expect, it } from "vitest"
import { codes } from "../../../src/protocol/handshake/decisions.ts"
import { limits } from "../../../src/protocol/node/base/limits.ts"
import { addressOf, Bench, peer } from "./bench.ts"

/** A node with the capabilities of gc 0.6.0. */
const old = (life = 1) => peer("old@host", { life, capabilities: 0x1_fbfen })

const warning = { _tag: "Log", level: "warning", reason: "too_old", fields: { peer: "old@host" } }

describe("a node that is too old", () => {
  it("is refused when it dials, with an immediate warning that names it", () => {
    const node = new Bench()
    expect(node.authenticate(old()).decision).toBe(codes.capability_missing)
    expect(node.take("Log")).toEqual([warning])
    expect([node.state.members.size, node.state.targets.size, node.state.links.size]).toEqual([0, 0, 0])
  })

  it("is refused when it answers, with an immediate warning that the later dials don't repeat", () => {
    const node = new Bench()
    node.lookup([{ name: "old@host", address: addressOf("old@host") }])
    const warnings: Array<ReadonlyArray<unknown>> = []
    for (let second = 0; second < 600; second++) {
      node.pass(1_000)
      for (const { dial } of node.take("Dial")) {
        expect(node.welcome(dial, old()).decision).toBe(codes.capability_missing)
        warnings.push(node.take("Log"))
      }
    }
    expect(warnings.length).toBeGreaterThan(10)
    expect([warnings[0], warnings.slice(1).flat()]).toEqual([[warning], []])
  })

  it("gets one warning for each of its runs, and at most one a minute", () => {
    const node = new Bench()
    const warningsAfter = (ms: number, life: number): number => {
      node.pass(ms)
      node.authenticate(old(life))
      return node.take("Log").length
    }
    const minute = limits.logInterval
    expect([warningsAfter(0, 1), warningsAfter(minute, 1), warningsAfter(0, 2), warningsAfter(0, 3)]).toEqual([
      1, 0, 1, 0
    ])
  })

  it("is remembered only up to a limit", () => {
    const node = new Bench()
    for (let life = 1; life <= limits.members + 10; life++) node.authenticate(old(life))
    expect(node.state.incompatible.size).toBe(limits.members)
  })
})

describe("a peer that requires an unknown capability", () => {
  it("is refused with a warning that doesn't call it too old", () => {
    const node = new Bench()
    expect(node.authenticate(peer("new@host", { required: 1n << 40n })).decision).toBe(codes.capability_missing)
    expect(node.take("Log")).toEqual([{ ...warning, reason: "capability_missing", fields: { peer: "new@host" } }])
  })

  it("is reported as unreached if it refuses this node", () => {
    const node = new Bench()
    node.lookup([{ name: "new@host", address: addressOf("new@host") }])
    node.pass(1_000)
    node.welcome(node.take("Dial")[0]!.dial, peer("new@host"), codes.capability_missing)
    node.pass(limits.warningDelay + 1_000)
    expect(node.take("Log")).toMatchObject([{ reason: "unreached", fields: { peer: "new@host" } }])
  })
})
