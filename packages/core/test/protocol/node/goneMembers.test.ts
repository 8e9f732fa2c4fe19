import { describe, expect, it } from "vitest"
import { limits } from "../../../src/protocol/node/base/limits.ts"
import { inRing } from "./inRing.ts"
import { peer } from "./bench.ts"
import { withMember } from "./steps.ts"

/** A mesh in which the link to one member has just closed. */
const afterLoss = (size: number, isListed = false) => {
  const { neighbours, node } = inRing(2, size - 2)
  const [gone, ...others] = neighbours
  if (isListed) node.lookup([{ name: gone!.name }])
  node.frame(others[0]!.link, { _tag: "Peers", peers: [node.state.members.get(gone!.name)!] })
  node.outputs = []
  node.close(gone!.link)
  return { node, links: others.map(({ link }) => link) }
}

describe("a member whose process has gone", () => {
  /** Whether it is dialled again within 4 s, and within the 12 s after that. */
  const redials = ({ links, node }: ReturnType<typeof afterLoss>): ReadonlyArray<boolean> => {
    node.answerDials("refused")
    expect(node.events()).toEqual(["Down(closed) p00@host"])
    return [4_000, 12_000].map((millis) => {
      node.passHearing(millis, ...links)
      return node.answerDials("refused").length > 0
    })
  }

  it("is dialled only later by the nodes of a large cluster", () => {
    expect(redials(afterLoss(20))).toEqual([false, true])
  })

  it("is dialled again soon in a small cluster, or if discovery lists it", () => {
    expect([redials(afterLoss(8))[0], redials(afterLoss(20, true))[0]]).toEqual([true, true])
  })

  it("is dialled again within the longest delay of `reconnect`", () => {
    const mesh = afterLoss(20)
    Object.assign(mesh.node.state.options, { reconnect: { initial: 250, factor: 2, max: 1_000 } })
    expect(redials(mesh)).toEqual([true, true])
  })
})

describe("a node with too many former members", () => {
  it("removes the oldest of them, and keeps a live member that has lost its link", () => {
    const { link, node } = withMember()
    node.close(link)
    for (let index = 0; index <= limits.members; index++) {
      node.outputs = []
      const gone = peer(`g${index}@host`)
      node.frame(node.accept(gone), { _tag: "Leave", generation: gone.generation })
    }
    expect(node.events().at(-1)).toBe("Removed g0@host")
  })
})
