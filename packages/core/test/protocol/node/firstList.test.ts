import { describe, expect, it } from "vitest"
import { limits } from "../../../src/protocol/node/base/limits.ts"
import { hasAllLists, isJoining } from "../../../src/protocol/node/exchange/joining.ts"
import { noDigest } from "../../../src/protocol/node/exchange/peerRequests.ts"
import { addressOf, Bench, peer } from "./bench.ts"

type Options = ConstructorParameters<typeof Bench>[0]

const request = { _tag: "PeersDigest", digest: noDigest } as const
const none = { _tag: "Peers", peers: [] } as const

/** A node with some members, and a neighbour that has just connected. */
const withNeighbour = (members: number, options: Options = {}) => {
  const node = new Bench(options)
  const links = Array.from({ length: members }, (_, index) => node.accept(peer(`member-${index}@host`)))
  node.passHearing(6_000, ...links)
  const link = node.accept(peer("new@host"))
  node.sent(link)
  return { node, link }
}

describe("a node whose app waits for the join", () => {
  it("requests the first list of a neighbour once", () => {
    const { link, node } = withNeighbour(0)
    node.feed({ _tag: "ListsAwaited" })
    node.feed({ _tag: "ListsAwaited" })
    expect(node.sent(link)).toEqual([request])
  })

  it.each([
    { _tag: "Peers", peers: [peer("m@host")] },
    { _tag: "MorePeers", peers: [peer("m@host")] },
    { _tag: "PeersDigest", digest: "5a".repeat(16) }
  ] as const)("doesn't ask a neighbour that has sent $_tag", (frame) => {
    const { link, node } = withNeighbour(0)
    node.frame(link, frame)
    node.feed({ _tag: "ListsAwaited" })
    expect(node.sent(link)).toEqual([])
  })

  it("asks nobody in a large mesh, or without peer exchange", () => {
    for (const { link, node } of [withNeighbour(limits.longList - 1), withNeighbour(0, { peerExchange: false })]) {
      node.feed({ _tag: "ListsAwaited" })
      expect(node.sent(link)).toEqual([])
    }
  })

  it("has all lists once every neighbour has sent one, even an empty one", () => {
    const { link, node } = withNeighbour(0)
    const other = node.accept(peer("other@host"))
    node.feed({ _tag: "ListsAwaited" })
    node.frame(link, none)
    expect(hasAllLists(node.state)).toBe(false)
    node.frame(other, { _tag: "Peers", peers: [peer("m@host")] })
    expect(hasAllLists(node.state)).toBe(true)
  })

  it("still expects the long list of one neighbour after the empty one of another", () => {
    const { link, node } = withNeighbour(0)
    node.frame(node.accept(peer("other@host")), { _tag: "PeersDigest", digest: "5a".repeat(16) })
    node.frame(link, none)
    expect(isJoining(node.state, Infinity, node.now)).toBe(true)
  })
})

describe("a node that is asked for its first list", () => {
  it("sends it immediately, and only once", () => {
    const { link, node } = withNeighbour(1)
    node.frame(link, request)
    node.frame(link, request)
    expect(node.sent(link)).toMatchObject([{ _tag: "Peers", peers: [{ name: "member-0@host" }, { name: "new@host" }] }])
  })

  it("sends the digest of a long list", () => {
    const { link, node } = withNeighbour(limits.longList)
    node.frame(link, request)
    expect(node.sent(link).map(({ _tag }) => _tag)).toEqual(["PeersDigest"])
  })

  it("sends an empty list if it knows nobody else, which doesn't delay the first real one", () => {
    const { link, node } = withNeighbour(0)
    node.frame(link, request)
    expect(node.sent(link)).toEqual([none])
    node.passHearing(100, link, node.accept(peer("other@host")))
    expect(node.sent(link).map(({ _tag }) => _tag)).toContain("Peers")
  })

  it("answers at its next tick while it is dialling, even if another neighbour has just come", () => {
    const { link, node } = withNeighbour(1)
    node.feed({ _tag: "Connect", request: 1, peer: { address: addressOf("b@host") } })
    const other = node.accept(peer("other@host"))
    node.frame(link, request)
    expect(node.sent(link)).toEqual([])
    node.passHearing(100, link, other)
    expect(node.sent(link).map(({ _tag }) => _tag)).toContain("Peers")
  })

  it("doesn't answer without peer exchange", () => {
    const { link, node } = withNeighbour(1, { peerExchange: false })
    node.frame(link, request)
    expect(node.sent(link)).toEqual([])
  })
})
