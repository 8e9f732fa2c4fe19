import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import type { Member } from "@gc/core/Member"
import * as NodeName from "@gc/core/NodeName"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import { watchMembers } from "../src/internal/runners/members.ts"

const node = { name: NodeName.make("a@a"), instance: "0".repeat(32), cluster: "shop", generation: 1, addresses: [] }
const member = { name: NodeName.make("b@b"), instance: "0000000000001".padEnd(32, "f") } as Member

const cases: ReadonlyArray<readonly [string, ClusterEvent, string | undefined]> = [
  ["is dead after its connections closed", { _tag: "Down", member, reason: "closed" }, "dead"],
  ["has ended after another incarnation took its name", { _tag: "Down", member, reason: "restarted" }, "ended"],
  ["has ended after it left", { _tag: "Left", member }, "ended"],
  ["may still run after a timeout", { _tag: "Down", member, reason: "timeout" }, undefined],
  ["may still run after it was disconnected", { _tag: "Down", member, reason: "disconnected" }, undefined]
]

describe("the state of a runner, as watchMembers records it", () => {
  it.effect.each(cases)("%s", ([, event, expected]) =>
    Effect.gen(function* () {
      const layer = Layer.mock(Cluster.Cluster)({ self: node, members: Effect.succeed([]), events: Stream.make(event) })
      const { ends, hasLeft } = yield* Effect.provide(
        Cluster.Cluster.use((cluster) => watchMembers(cluster, () => {})),
        layer
      )
      while (!hasLeft()) yield* Effect.yieldNow
      assert.strictEqual(ends.get("b@b:1"), expected)
    })
  )
})
