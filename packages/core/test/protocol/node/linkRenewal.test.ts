import { describe, expect, it } from "vitest"
import { limits } from "../../../src/protocol/node/base/limits.ts"
import { Bench, peer } from "./bench.ts"

/** A node with a link that the peer has dialed, a few seconds old. */
const linkedTo = (name: string) => {
  const node = new Bench({ name: "m@host" })
  const link = node.accept(peer(name))
  node.passHearing(3_000, link)
  node.events()
  node.outputs = []
  return { node, link }
}

const carry = (node: Bench, link: number, carried = 2 * limits.renewAfterBytes): void => {
  node.feed({ _tag: "Wake", activity: [{ link, heardAt: node.now, sentAt: node.now, carried }] })
  node.passHearing(500, link)
}

describe("a link whose key is worn out", () => {
  it("is replaced by a dial of the node with the lower name, without an event", () => {
    const { link, node } = linkedTo("z@host")
    carry(node, link)
    carry(node, link)
    const [dial, ...others] = node.take("Dial")
    expect(others).toEqual([])
    const { link: next } = node.welcome(dial!.dial, peer("z@host"))
    node.frame(next, { _tag: "Meta", version: 1, metadata: {} })
    expect(node.state.current.get("z@host")?.id).toBe(next)
    expect(node.sent(link)).toContainEqual({ _tag: "Goaway", reason: "replaced" })
    node.close(link)
    expect([node.take("Dial"), node.events()]).toEqual([[], []])
  })

  it("is kept while no dial reaches the peer", () => {
    const { link, node } = linkedTo("a@host")
    for (let time = 0; time < 10; time++) {
      carry(node, link)
      node.answerDials("failed")
    }
    expect(node.state.current.get("a@host")?.id).toBe(link)
    expect(node.events()).toEqual([])
  })
})
