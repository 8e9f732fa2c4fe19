import { assert, describe, it } from "@effect/vitest"
import * as NodeName from "@gc/core/NodeName"
import { Neighbours } from "../src/internal/neighbours.ts"

const make = (capacity = 2) => new Neighbours({ lifetime: 30_000, maxInterval: 5_000, capacity, announce: true }, 0)
const peer = (key: string, generation = 0) =>
  ({ _tag: "Peer", key, peers: [{ name: NodeName.make(`${key}@h`) }], generation, isAuthentic: true }) as const

describe("Neighbours", () => {
  it("keeps the first peers up to its capacity, and ignores further ones", () => {
    const all = make()
    assert.deepStrictEqual(
      ["b", "c", "d", "b"].map((key) => all.onPeer(peer(key), 0)),
      ["new", "new", "full", "known"]
    )
    assert.strictEqual(all.size, 2)
    all.onBeacon(29_000)
    all.onPeer(peer("b"), 29_000)
    assert.strictEqual(all.expire(30_000), "none", "each peer got a whole lifetime after the gap")
  })

  it("replaces a peer by its newer incarnation, and ignores older ones", () => {
    const all = make()
    assert.deepStrictEqual(
      [2, 1, 2, 3].map((generation) => all.onPeer(peer("b", generation), 0)),
      ["new", "older", "known", "new"]
    )
  })

  it("removes a peer after a lifetime, excluding the time for which this process was suspended", () => {
    const all = make()
    all.onPeer(peer("b"), 0)
    for (let now = 4_000; now <= 28_000; now += 4_000) all.onBeacon(now)
    assert.strictEqual(all.expire(29_000), "none")
    all.onPause(600_000)
    assert.strictEqual(all.expire(629_000), "none")
    all.onBeacon(629_500)
    assert.strictEqual(all.expire(629_900), "none")
    all.onPeer(peer("c"), 630_000)
    assert.strictEqual(all.expire(630_000), "some expired")
    assert.strictEqual(all.size, 1)
  })

  it("keeps a peer after its lifetime while no beacons are received", () => {
    const all = make()
    all.onPeer(peer("b"), 0)
    all.onBeacon(5_000)
    assert.deepStrictEqual(
      [29_000, 31_000, 34_999, 35_000].map((now) => all.expire(now)),
      ["none", "none", "none", "silent"]
    )
    assert.strictEqual(all.size, 1)
  })

  it("reports silence once, and keeps its peers", () => {
    const all = make()
    all.onPeer(peer("b"), 0)
    assert.deepStrictEqual(
      [29_999, 30_000, 31_000, 90_000].map((now) => all.expire(now)),
      ["none", "silent", "none", "none"]
    )
    all.onBeacon(91_000)
    assert.strictEqual(all.expire(92_000), "none")
    assert.strictEqual(all.size, 1)
    assert.strictEqual(all.expire(121_000), "silent")
  })
})
