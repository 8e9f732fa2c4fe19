import { describe, expect, it } from "vitest"
import { decodeReport, encodeReport } from "../../src/cluster/internal/events/reports.ts"
import * as NodeName from "../../src/nodes/NodeName.ts"
import type { PeerStatus } from "../../src/cluster/internal/types/peerStatus.ts"

const peer = (name: string, source: string, state: PeerStatus["state"], since = 0): PeerStatus => ({
  name: NodeName.make(`${name}@web`),
  addresses: [],
  sources: [source],
  state,
  since
})

describe("a node's report on its peers", () => {
  it("leaves out the oldest lost members first, if it is too large", () => {
    const lost = Array.from({ length: 2_000 }, (_, index) => peer(`lost${index}`, "search", "waiting", index))
    const report = decodeReport(encodeReport([...lost, peer("x", "dns", "connected"), peer("y", "dns", "waiting")], []))
    expect(report?.omitted).toBeGreaterThan(0)
    expect(report?.peers.slice(0, 3).map(({ name }) => name)).toEqual(["y@web", "x@web", "lost1999@web"])
  })
})
