import * as NodeName from "@gc/core/NodeName"
import type { PeerStatus } from "@gc/core/PeerStatus"
import { describe, expect, it } from "vitest"
import { makeChangeFilter } from "../src/internal/print/printPeerStatus.ts"

const peers = Array.from({ length: 20 }, (_, index): PeerStatus => ({
  name: NodeName.make(`n${index}@web`),
  addresses: [],
  sources: ["dns"],
  state: "waiting",
  since: 0
}))

describe("peers --watch", () => {
  it("only remembers the peers that the node still lists", () => {
    const changed = makeChangeFilter()
    for (const peer of peers) expect(changed([peer])).toEqual([peer])
    // It keeps strings, which a WeakRef can't follow. A peer that counts as new again has been forgotten.
    expect(changed(peers)).toEqual(peers.slice(0, -1))
  })
})
