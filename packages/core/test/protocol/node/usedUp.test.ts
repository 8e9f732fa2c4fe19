import { describe, expect, it } from "vitest"
import { codes } from "../../../src/protocol/handshake/decisions.ts"
import { Bench, peer } from "./bench.ts"
import { linkUp } from "./steps.ts"

/** A node with a link that the peer has dialed, a few seconds old. */
const linkedTo = (name: string) => {
  const node = new Bench({ name: "m@host" })
  const link = node.accept(peer(name))
  node.passHearing(3_000, link)
  node.events()
  node.outputs = []
  return { node, link }
}

const usedUp = (link: number, isQuiet = true) => ({ _tag: "UsedUp", link, isQuiet }) as const

describe("a link without free channel numbers", () => {
  it("is replaced by a dial of the node with the lower name, without an event", () => {
    const { link, node } = linkedTo("z@host")
    node.feed(usedUp(link))
    node.feed(usedUp(link))
    const [dial, ...others] = node.take("Dial")
    expect(others).toEqual([])
    const { link: next } = node.welcome(dial!.dial, peer("z@host"))
    node.frame(next, { _tag: "Meta", version: 1, metadata: {} })
    expect(node.state.current.get("z@host")?.id).toBe(next)
    expect(node.sent(link)).toContainEqual({ _tag: "Goaway", reason: "replaced" })
    node.close(link)
    node.feed(usedUp(link))
    expect([node.take("Dial"), node.events()]).toEqual([[], []])
  })

  it("is given up while it is quiet if a peer with a lower name insists on it, and redialed immediately", () => {
    const { link, node } = linkedTo("a@host")
    node.feed(usedUp(link))
    const [dial] = node.take("Dial")
    node.welcome(dial!.dial, peer("a@host"), codes.already_connected)
    node.feed(usedUp(link, false))
    expect([node.take("Dial"), node.take("Retire")]).toEqual([[], []])
    node.feed(usedUp(link))
    expect(node.take("Retire").map((each) => each.link)).toEqual([link])
    expect(node.sent(link)).toContainEqual({ _tag: "Goaway", reason: "replaced" })
    expect(node.take("Dial")).toHaveLength(1)
    const next = node.accept(peer("a@host"))
    node.close(link)
    expect(node.state.current.get("a@host")?.id).toBe(next)
    expect(node.events()).toEqual([])
  })

  it("is not given up again before the peer would redial", () => {
    const { link, node } = linkedTo("a@host")
    for (const [each, isGivenUp] of [
      [link, true],
      [undefined, false]
    ] as const) {
      const current = each ?? node.accept(peer("a@host"))
      node.feed(usedUp(current))
      for (const { dial } of node.take("Dial")) node.welcome(dial, peer("a@host"), codes.already_connected)
      node.feed(usedUp(current))
      expect(node.take("Retire").some((retired) => retired.link === current)).toBe(isGivenUp)
    }
  })

  it("is kept while no dial reaches the peer", () => {
    const { link, node } = linkedTo("a@host")
    for (let time = 0; time < 10; time++) {
      node.feed(usedUp(link))
      node.answerDials("failed")
      node.passHearing(500, link)
    }
    expect(node.state.current.get("a@host")?.id).toBe(link)
    expect(node.events()).toEqual([])
  })

  it("is followed by a dial if it is given up before a returning member has sent META", () => {
    const { link, node } = linkedTo("a@host")
    node.lookup([{ name: "a@host" }])
    node.close(link)
    node.answerDials("refused")
    const next = linkUp(node, peer("a@host"))
    node.feed(usedUp(next))
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host"), codes.already_connected)
    node.pass(3_000)
    node.feed(usedUp(next))
    expect(node.take("Dial")).toHaveLength(1)
  })
})
