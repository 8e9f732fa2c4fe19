import { describe, expect, it } from "vitest"
import { addressOf, Bench, peer, start } from "./bench.ts"
import { dialed, failDial } from "./steps.ts"

/** The node `m@host` dials `z@host` first, and `a@host` dials `m@host` first. */
const [first, second] = ["z@host", "a@host"]

const listing = (node = new Bench()) => {
  node.lookup([first, second].map((name) => ({ name, address: addressOf(name) })))
  const [dial, ...others] = node.take("Dial")
  expect([dial?.name, others]).toEqual([first, []])
  return { node, dial: dial!.dial }
}

describe("a listed peer whose turn it is to dial", () => {
  it.each([
    [5_001, [addressOf(second)]],
    [5_000, []]
  ])("is dialed immediately only if the first WELCOME is from a node over 5 s older (%i ms: %j)", (age, addresses) => {
    const { dial, node } = listing()
    node.welcome(dial, peer(first, { generation: start - age }))
    expect(dialed(node)).toEqual(addresses)
  })

  it("keeps its turn if this node already has a member", () => {
    const node = new Bench()
    node.accept(peer("p@host"))
    node.pass(1_000)
    node.welcome(listing(node).dial, peer(first))
    expect(dialed(node)).toEqual([])
  })

  it("keeps its turn while other nodes are dialing this one", () => {
    const { dial, node } = listing()
    node.authenticate(peer("p@host"))
    node.welcome(dial, peer(first))
    node.pass(149)
    expect(dialed(node)).toEqual([])
    node.pass(1)
    expect(dialed(node)).toEqual([addressOf(second)])
  })

  it("keeps its backoff if a dial to it has failed", () => {
    const { dial, node } = listing()
    node.pass(40)
    failDial(node, node.take("Dial")[0]!.dial)
    node.welcome(dial, peer(first))
    expect(dialed(node)).toEqual([])
  })
})

describe("a peer that a neighbour reports, and whose turn it is to dial", () => {
  it.each([
    ["is dialed immediately by a new node if it is much older", 4_999, 5_001, [addressOf(second)]],
    ["keeps its turn if it started at about the same time", 4_999, 5_000, []],
    ["keeps its turn once this node has run for 5 s", 5_000, 5_001, []]
  ])("%s", (_, uptime, age, addresses) => {
    const node = new Bench()
    const link = node.accept(peer("p@host"))
    node.passHearing(uptime, link)
    node.frame(link, { _tag: "Peers", peers: [peer(second, { generation: start - age })] })
    expect(dialed(node)).toEqual(addresses)
  })
})
