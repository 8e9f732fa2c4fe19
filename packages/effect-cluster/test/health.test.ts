import { assert, describe, it } from "@effect/vitest"
import * as Runner from "effect/cluster/Runner"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import { healthAfterLeaving, healthOf } from "../src/internal/runners/health.ts"

/** Creates a runner from a short name, in which `a1` means the first process of node `a`. */
const runner = (text: string) =>
  Runner.make({ address: RunnerAddress.make(text.charAt(0), Number(text.slice(1))), groups: ["default"], weight: 1 })
const runners = (text: string) => text.split(" ").filter(Boolean).map(runner)
const formatHealth = (all: ReturnType<typeof healthOf>) =>
  all.map(([{ address }, isHealthy]) => `${isHealthy ? "+" : "-"}${address.host}${address.port}`).toSorted()

describe("the choice of healthy runners", () => {
  // The rule, live members, registered runners, and which of these are healthy (+) or not (-).
  it.each([
    ["a single runner", "a1", "a1", "+a1"],
    ["all members", "a1 b1 c1", "a1 b1 c1", "+a1 +b1 +c1"],
    ["registered members only", "a1 b1 c1", "a1 b1", "+a1 +b1"],
    ["the larger side of a split, as seen from there", "a1 b1", "a1 b1 c1", "+a1 +b1 -c1"],
    ["the larger side, as seen from the other one", "c1", "a1 b1 c1", "+a1 +b1 -c1"],
    ["of two equal sides the one with the lowest address, as seen from there", "a1", "a1 b1", "+a1 -b1"],
    ["of two equal sides the one with the lowest address, as seen from the other one", "b1", "a1 b1", "+a1 -b1"],
    ["the first pair of two pairs", "b2 c1", "a1 b2 c1 d1", "+a1 +d1 -b2 -c1"],
    ["the new incarnation of a restarted node", "a2 b1", "a1 a2 b1", "+a2 +b1"],
    ["not the old incarnation, even before the new one has registered", "a2 b1", "a1 b1", "+b1"],
    ["none if none is registered", "a1 b1", "", ""]
  ])("picks %s (members %s, runners %s)", (_rule, members, registered, expected) => {
    const incarnations = new Map(runners(members).map(({ address }) => [address.host, address.port]))
    assert.deepStrictEqual(
      formatHealth(healthOf(incarnations, runners(registered))),
      expected.split(" ").filter(Boolean).toSorted()
    )
  })

  it("is the same on both sides of every possible partition", () => {
    const all = runners("a1 b1 c1 d1 e1 f1")
    for (let split = 1; split < 63; split++) {
      const [one, other] = [0, 1].map((side) => {
        const members = all.filter((_, index) => ((split >> index) & 1) === side)
        return formatHealth(healthOf(new Map(members.map(({ address }) => [address.host, address.port])), all))
      })
      assert.deepStrictEqual(one, other)
      assert.isNotEmpty(one?.filter((each) => each.startsWith("+")))
    }
  })

  it("picks all other runners once this node has left, or this node if there are no others", () => {
    assert.deepStrictEqual(formatHealth(healthAfterLeaving("a:1", runners("a1 b1 c1"))), ["+b1", "+c1", "-a1"])
    assert.deepStrictEqual(formatHealth(healthAfterLeaving("a:1", runners("a1"))), ["+a1"])
  })
})
