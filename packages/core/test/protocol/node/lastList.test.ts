import { describe, expect, it } from "vitest"
import { limits } from "../../../src/protocol/node/base/limits.ts"
import { isJoining } from "../../../src/protocol/node/exchange/joining.ts"
import { noDigest } from "../../../src/protocol/node/exchange/peerRequests.ts"
import { addressOf, Bench, peer } from "./bench.ts"

/** A node with some members, and a neighbour that has just connected. */
const withNewcomer = (members: number, options: ConstructorParameters<typeof Bench>[0] = {}) => {
  const node = new Bench(options)
  const links = Array.from({ length: members }, (_, index) => node.accept(peer(`member-${index}@host`)))
  node.passHearing(6_000, ...links)
  return { node, links, newcomer: node.accept(peer("new@host")) }
}

/** Makes the node leave, and returns what it sends on a link: the names in each list, and the tags of other frames. */
const goodbye = (node: Bench, link: number) => {
  node.sent(link)
  node.feed({ _tag: "Leave" })
  return node.sent(link).map((frame) => (frame._tag === "Peers" ? frame.peers.map(({ name }) => name) : frame._tag))
}

const someMembers = [expect.arrayContaining(["member-0@host"]), "Leave"]

describe("a node that leaves", () => {
  it("first names its other members to a neighbour that hasn't had its list", () => {
    const { newcomer, node } = withNewcomer(2)
    expect(goodbye(node, newcomer)).toEqual([["member-0@host", "member-1@host"], "Leave"])
  })

  it("names them to a peer that it has dialled, and whose first frame is still on its way", () => {
    const { node } = withNewcomer(1)
    node.feed({ _tag: "Connect", request: 1, peer: { address: addressOf("b@host") } })
    node.pass(1)
    const { link } = node.welcome(node.take("Dial")[0]?.dial ?? 0, peer("b@host"))
    expect(goodbye(node, link)).toEqual(someMembers)
  })

  it("names one packet's worth of them to a neighbour that has only had the digest of a long list", () => {
    const { links, newcomer, node } = withNewcomer(60)
    node.passHearing(1_000, newcomer, ...links)
    const frames = goodbye(node, newcomer)
    expect(frames).toEqual(someMembers)
    expect(frames[0]?.length).toBeLessThan(limits.longList * 2)
  })

  it("ends a list of which it has only sent a part", () => {
    const { links, newcomer, node } = withNewcomer(60)
    node.passHearing(1_000, newcomer, ...links)
    node.frame(newcomer, { _tag: "PeersDigest", digest: noDigest })
    expect(goodbye(node, newcomer)).toEqual(someMembers)
  })

  it("sends no list to a neighbour that has had one", () => {
    const { links, newcomer, node } = withNewcomer(2)
    node.passHearing(1_000, newcomer, ...links)
    expect(goodbye(node, newcomer)).toEqual(["Leave"])
  })

  it.each([
    { _tag: "Peers", peers: [peer("member-0@host")] },
    { _tag: "PeersDigest", digest: "5a".repeat(16) }
  ] as const)("sends no list to a neighbour that has sent $_tag, and so knows other nodes", (frame) => {
    const { newcomer, node } = withNewcomer(2)
    node.frame(newcomer, frame)
    expect(goodbye(node, newcomer)).toEqual(["Leave"])
  })

  it("sends no list if it has no other member, or without peer exchange", () => {
    for (const { newcomer, node } of [withNewcomer(0), withNewcomer(2, { peerExchange: false })]) {
      expect(goodbye(node, newcomer)).toEqual(["Leave"])
    }
  })
})

describe("a node whose only neighbour leaves after sending its list", () => {
  it("is joining until it has tried the peers in that list", () => {
    const node = new Bench()
    const seed = node.accept(peer("seed@host"))
    node.frame(seed, { _tag: "Peers", peers: [peer("far@host")] })
    node.frame(seed, { _tag: "Leave", generation: peer("seed@host").generation })
    node.close(seed)
    node.pass(500)
    expect(isJoining(node.state, Infinity, node.now)).toBe(true)
    node.answerDials("refused")
    expect(isJoining(node.state, Infinity, node.now)).toBe(false)
  })
})
