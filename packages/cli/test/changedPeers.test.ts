import * as NodeName from "@gc/core/NodeName"
import type { PeerStatus } from "@gc/core/Cluster"
import { describe, expect, it } from "vitest"
import { makeChangeFilter } from "../src/internal/print/printPeerStatus.ts"

const peers = Array.from({ length: 5_000 }, (_, index): PeerStatus => ({
  name: NodeName.make(`n${index}@web`),
  addresses: [],
  sources: ["dns"],
  state: "waiting",
  since: 0
}))

describe("peers --watch", () => {
  it("forgets peers that have long gone, but neither current ones nor those that a few reports have omitted", () => {
    const changed = makeChangeFilter()
    const [current, ...passing] = peers
    expect(changed([current])).toEqual([current])
    for (const peer of passing) expect(changed([current, peer])).toEqual([peer])
    // It keeps strings, which a WeakRef can't follow. A peer that counts as new again has been forgotten.
    expect(changed([passing[0], passing.at(-100)])).toEqual([passing[0]])
  })
})
