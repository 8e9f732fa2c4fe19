import { describe, expect, it } from "vitest"
import { codes } from "../../../src/protocol/handshake/decisions.ts"
import type { PeerEntry } from "../../../src/protocol/wire/linkFrames.ts"
import { addressOf, Bench, peer } from "./bench.ts"
import { dialed } from "./steps.ts"

const places = (...hosts: ReadonlyArray<string>) => hosts.map((host) => `tcp://${host}:1`)

const listed = (node: Bench, name: string, ...addresses: ReadonlyArray<string>) =>
  node.lookup(addresses.map((address) => ({ name, address })))

const entry = (name: string, addresses: ReadonlyArray<string>): PeerEntry => {
  const { generation, instance } = peer(name)
  return { name, instance, generation, addresses }
}

describe("a round of dials", () => {
  it("continues 250 ms after an address that does not answer, and immediately after a failure", () => {
    const node = new Bench()
    listed(node, "z@host", ...places("a", "b", "c"))
    const [first] = node.take("Dial")
    expect(first?.address).toBe("tcp://a:1")
    node.pass(249)
    expect(dialed(node)).toEqual([])
    node.pass(1)
    const [second] = node.take("Dial")
    expect(second?.address).toBe("tcp://b:1")
    node.feed({ _tag: "DialFailed", dial: second!.dial, failure: "refused" })
    expect(dialed(node)).toEqual(["tcp://c:1"])
  })

  it("is one failure for the backoff, and ends with the first link", () => {
    const node = new Bench()
    listed(node, "z@host", ...places("a", "b", "c"))
    for (let each = 0; each < 3; each++) node.answerDials("refused")
    expect(node.state.targets.get("z@host")?.failures).toBe(1)
    node.pass(30_000)
    const [dial] = node.take("Dial")
    const { link } = node.welcome(dial!.dial, peer("z@host"))
    node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
    node.passHearing(2_000, link)
    expect(dialed(node)).toEqual([])
  })

  it("ends if this node refuses the peer", () => {
    const node = new Bench()
    listed(node, "z@host", ...places("a", "b"))
    const { decision } = node.welcome(node.take("Dial")[0]!.dial, peer("z@host", { cluster: "other" }))
    expect(decision).toBe(codes.cluster_mismatch)
    expect(dialed(node)).toEqual([])
  })

  it("ends if the peer itself refuses, and continues if another node answers", () => {
    const node = new Bench()
    listed(node, "z@host", ...places("a", "b"))
    const [first] = node.take("Dial")
    node.welcome(first!.dial, peer("y@host"), codes.name_mismatch)
    const [second] = node.take("Dial").filter(({ name }) => name === "z@host")
    expect(second?.address).toBe("tcp://b:1")

    const other = new Bench()
    listed(other, "z@host", ...places("a", "b"))
    other.welcome(other.take("Dial")[0]!.dial, peer("z@host"), codes.shutting_down)
    other.pass(500)
    expect(dialed(other)).toEqual([])
  })
})

describe("a listed host name", () => {
  it("is dialed as a name first, and then at all of its addresses", () => {
    const node = new Bench()
    node.lookup([{ address: "tcp://web:1" }])
    node.pass(50)
    expect(dialed(node)).toEqual(["tcp://web:1"])
    node.feed({ _tag: "Resolved", address: "tcp://web:1", addresses: places("10.0.0.1", "10.0.0.2") })
    node.pass(500)
    expect(new Set(dialed(node))).toEqual(new Set(places("10.0.0.1", "10.0.0.2")))
  })

  it("has at most 64 addresses, and keeps the last ones while it resolves to none", () => {
    const node = new Bench()
    node.lookup([{ address: "tcp://web:1" }])
    const many = Array.from({ length: 100 }, (_, index) => `tcp://10.0.0.${index}:1`)
    node.feed({ _tag: "Resolved", address: "tcp://web:1", addresses: many })
    node.feed({ _tag: "Resolved", address: "tcp://web:1", addresses: [] })
    expect(node.state.resolved.get("tcp://web:1")).toHaveLength(64)
  })
})

describe("a listed address without a name", () => {
  it("belongs to the node that answers there now", () => {
    const node = new Bench()
    node.lookup([{ address: "tcp://seed:1" }])
    node.pass(50)
    const [dial] = node.take("Dial")
    const first = node.welcome(dial!.dial, peer("first@host")).link
    node.frame(first, { _tag: "Meta", version: 1, metadata: {} })
    node.close(first)
    const redials = node.take("Dial")
    expect(redials.map(({ address }) => address)).toEqual(["tcp://seed:1", addressOf("first@host")])
    node.welcome(redials[0]!.dial, peer("second@host"), codes.name_mismatch)
    node.pass(1_000)
    expect(node.take("Dial")).toContainEqual(expect.objectContaining({ name: "second@host", address: "tcp://seed:1" }))
  })
})

describe("the addresses of this node", () => {
  it("are sent to neighbours when they change, at most every 5 s", () => {
    const node = new Bench()
    const a = node.accept(peer("a@host"))
    const b = node.accept(peer("b@host"))
    node.frame(a, { _tag: "Peers", peers: [peer("b@host")] })
    node.frame(b, { _tag: "Peers", peers: [peer("a@host")] })
    node.passHearing(6_000, a, b)
    node.sent(a)
    node.sent(b)
    for (const host of ["c", "d", "e"]) {
      node.feed({ _tag: "Moved", addresses: places(host) })
      node.passHearing(1_000, a, b)
    }
    const told = (link: number) =>
      node.sent(link).flatMap((frame) => (frame._tag === "Peers" ? frame.peers.map(({ addresses }) => addresses) : []))
    expect(told(b)).toEqual([places("c")])
    expect(told(a)).toEqual([places("c")])
    node.passHearing(5_000, a, b)
    expect(told(b)).toEqual([places("e")])
  })

  it("allow new dials of addresses that led to the node itself before", () => {
    const node = new Bench()
    node.lookup([{ name: "z@host", address: "tcp://z:1" }])
    const [dial] = node.take("Dial")
    node.welcome(dial!.dial, { ...peer("z@host"), instance: node.state.self.instance }, codes.self_connect)
    node.pass(60_000)
    expect(node.take("Log")).toMatchObject([{ level: "warning", fields: { peer: "z@host", address: "tcp://z:1" } }])
    expect(dialed(node)).toEqual([])
    node.feed({ _tag: "Moved", addresses: places("elsewhere") })
    node.pass(30_000)
    expect(dialed(node)).toContain("tcp://z:1")
  })
})

describe("the addresses of a member", () => {
  it("are those that it advertises, and a change of them keeps its list of peers", () => {
    const node = new Bench()
    const a = node.accept(peer("a@host"))
    node.frame(a, { _tag: "Peers", peers: [entry("z@host", places("z"))] })
    node.frame(a, { _tag: "Peers", peers: [entry("a@host", places("moved"))] })
    expect(node.state.members.get("a@host")?.addresses).toEqual(places("moved"))
    expect(node.state.targets.get("a@host")?.advertisedAddresses).toEqual(places("moved"))
    expect(node.state.candidates.has("z@host")).toBe(true)
  })

  it("are extended by at most 16 from the reports of neighbours, which never replace them", () => {
    const node = new Bench()
    const [a, b] = [node.accept(peer("a@host")), node.accept(peer("b@host"))]
    for (let round = 0; round < 10; round++) {
      const said = places(...Array.from({ length: 8 }, (_, index) => `x${round}y${index}`))
      node.frame(a, { _tag: "Peers", peers: [entry("b@host", said), entry("c@host", places("c"))] })
      node.passHearing(1_000, a, b)
    }
    const target = node.state.targets.get("b@host")
    expect(node.state.members.get("b@host")?.addresses).toEqual([addressOf("b@host")])
    expect(target?.advertisedAddresses).toEqual([addressOf("b@host")])
    expect(target?.heardAddresses).toHaveLength(16)
    // A linked member is not dialed, whatever others report about it.
    expect(node.take("Dial").filter(({ name }) => name === "b@host")).toEqual([])
  })

  it("are not replaced by a discovery source, and a lost link is redialed at the advertised one", () => {
    const node = new Bench()
    const a = node.accept(peer("a@host"))
    listed(node, "a@host", ...places("evil"))
    node.passHearing(1_000, a)
    expect(dialed(node)).toEqual([])
    expect(node.state.members.get("a@host")?.addresses).toEqual([addressOf("a@host")])
    expect(node.state.targets.get("a@host")?.advertisedAddresses).toEqual([addressOf("a@host")])
    node.close(a)
    expect(dialed(node)).toContain(addressOf("a@host"))
  })

  it.each(Object.entries(codes))("do not change after an unauthenticated REJECT with %s", (_name, code) => {
    const node = new Bench()
    node.close(node.accept(peer("a@host")))
    const [redial] = node.take("Dial")
    expect(redial?.address).toBe(addressOf("a@host"))
    node.feed({ _tag: "DialRejected", dial: redial!.dial, code, retryAfterMs: 4_000_000_000 })
    const target = node.state.targets.get("a@host")
    expect(target?.advertisedAddresses).toEqual([addressOf("a@host")])
    expect(target?.wrongAddresses.size).toBe(0)
    expect(node.state.bindings.get(addressOf("a@host"))).toBe("a@host")
    listed(node, "a@host", addressOf("a@host"))
    node.pass(31_000)
    expect(dialed(node)).toContain(addressOf("a@host"))
  })

  it("do not change after a refused handshake", () => {
    const node = new Bench()
    const a = node.accept(peer("a@host"))
    const { decision } = node.authenticate(peer("a@host", { life: 0, addresses: places("evil") }))
    expect(decision).not.toBe(0)
    node.passHearing(1_000, a)
    expect(node.state.members.get("a@host")?.addresses).toEqual([addressOf("a@host")])
    expect(node.state.targets.get("a@host")?.advertisedAddresses ?? []).not.toContain("tcp://evil:1")
  })
})
