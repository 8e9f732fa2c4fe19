import { describe, expect, it } from "vitest"
import { accepted, codes } from "../../../src/protocol/handshake/decisions.ts"
import { Bench, peer, start } from "./bench.ts"

describe("an authentic peer", () => {
  it("becomes a member with its first frame, with the metadata in it", () => {
    const node = new Bench()
    const { decision, link } = node.authenticate(peer("a@host"))
    expect(decision).toBe(0)
    node.feed({ _tag: "Ready", link, decision: accepted, knownGeneration: 0 })
    expect(node.take("Current")).toEqual([{ _tag: "Current", link, name: "a@host", instance: peer("a@host").instance }])
    expect(node.sent(link).map(({ _tag }) => _tag)).toEqual(["Meta"])
    expect(node.events()).toEqual([])
    node.frame(link, { _tag: "Meta", version: 1, metadata: { role: "api" } })
    const [up] = node.take("Event")
    expect(up?.event).toMatchObject({
      _tag: "Up",
      member: { name: "a@host", metadata: { role: "api" }, state: "alive" }
    })
  })

  it("loses its link if the first frame is not META", () => {
    const node = new Bench()
    const { link } = node.authenticate(peer("a@host"))
    node.feed({ _tag: "Ready", link, decision: accepted, knownGeneration: 0 })
    node.sent(link)
    node.heartbeat(link)
    expect(node.sent(link)).toEqual([{ _tag: "Goaway", reason: "protocol" }])
    expect(node.take("Close")).toEqual([{ _tag: "Close", link }])
    expect(node.state.current.size).toBe(0)
  })

  it("is refused with self_connect if it is this node itself", () => {
    const node = new Bench({ name: "a@host" })
    expect(node.authenticate(peer("a@host")).decision).toBe(codes.self_connect)
  })

  it("is refused if it has another cluster, an invalid name, or a generation two days ahead", () => {
    const node = new Bench()
    expect(node.authenticate(peer("a@host", { cluster: "other" })).decision).toBe(codes.cluster_mismatch)
    expect(node.authenticate(peer("no name")).decision).toBe(codes.malformed)
    const ahead = start + 2 * 86_400_000
    expect(node.authenticate(peer("a@host", { generation: ahead })).decision).toBe(codes.malformed)
    expect(node.state.members.size + node.state.links.size + node.state.targets.size).toBe(0)
  })

  it("is refused with name_mismatch if it expects another name", () => {
    const node = new Bench()
    expect(node.authenticate(peer("a@host", { dialed: "b@host" })).decision).toBe(codes.name_mismatch)
    expect(node.authenticate(peer("a@host", { dialed: "m@host" })).decision).toBe(0)
  })

  it("is refused if it has this node's name, with one NameConflict", () => {
    const node = new Bench()
    const twin = peer("m@host", { life: 9, generation: start + 5 })
    expect(node.authenticate(twin)).toMatchObject({ decision: codes.name_conflict, retryAfterMs: 1_000 })
    expect(node.events()).toEqual(["NameConflict m@host"])
    node.authenticate(twin)
    expect(node.events()).toEqual([])
  })

  it("causes one NameConflict for each incarnation with this node's name, however often it dials", () => {
    const node = new Bench()
    const conflicts = () => node.take("Event").map(({ event }) => event._tag === "NameConflict" && event.instance)
    const [first, second] = [peer("m@host", { life: 8 }), peer("m@host", { life: 9 })]
    for (const twin of [first, second, first, second]) node.authenticate(twin)
    expect(conflicts()).toEqual([first.instance, second.instance])
    node.pass(120_000)
    for (const twin of [first, second]) node.authenticate(twin)
    expect(conflicts()).toEqual([])
  })

  it("is refused if handshakes in progress already fill maxMembers", () => {
    const node = new Bench({ maxMembers: 2 })
    const decisions = ["a@host", "b@host", "c@host", "d@host"].map((name) => node.authenticate(peer(name)).decision)
    expect(decisions).toEqual([0, 0, codes.too_many_peers, codes.too_many_peers])
  })

  it("is told to retry in 30 s once maxMembers is reached, unless it is already a member", () => {
    const node = new Bench({ maxMembers: 2 })
    const a = node.accept(peer("a@host"))
    node.accept(peer("b@host"))
    expect(node.authenticate(peer("c@host"))).toMatchObject({ decision: codes.too_many_peers, retryAfterMs: 30_000 })
    node.close(a)
    expect(node.authenticate(peer("a@host")).decision).toBe(0)
  })
})

describe("two incarnations of one name", () => {
  it("cause one Down(restarted) and then one Up when the newer one connects", () => {
    const node = new Bench()
    const old = node.accept(peer("a@host"))
    node.close(old)
    node.events()
    node.accept(peer("a@host", { life: 2 }))
    expect(node.events()).toEqual(["Down(restarted) a@host", "Up a@host"])
    expect(node.state.members.get("a@host")?.instance).toBe(peer("a@host", { life: 2 }).instance)
  })

  it("cause a ping on the old link, and the newer one is accepted once that goes unanswered", () => {
    const node = new Bench()
    const old = node.accept(peer("a@host"))
    node.sent(old)
    const newcomer = peer("a@host", { life: 2 })
    expect(node.authenticate(newcomer)).toMatchObject({ decision: codes.name_conflict, retryAfterMs: 1_000 })
    expect(node.sent(old)).toMatchObject([{ _tag: "Heartbeat", ackRequested: true }])
    node.pass(1_250)
    expect(node.take("Close")).toContainEqual({ _tag: "Close", link: old })
    node.events()
    node.accept(newcomer)
    expect(node.events()).toEqual(["Down(restarted) a@host", "Up a@host"])
  })

  it("cause NameConflict if the older one answers the ping, and the older one stays", () => {
    const node = new Bench()
    const old = node.accept(peer("a@host"))
    node.authenticate(peer("a@host", { life: 2 }))
    node.events()
    node.frame(old, { _tag: "HeartbeatAck", seq: 1 })
    const [conflict] = node.take("Event")
    expect(conflict?.event).toMatchObject({
      _tag: "NameConflict",
      member: { instance: peer("a@host").instance },
      instance: peer("a@host", { life: 2 }).instance
    })
    node.passHearing(2_000, old)
    expect(node.stateOf("a@host")).toBe("alive")
  })

  it("cause only one NameConflict for each pair, however often the newer one dials", () => {
    const node = new Bench()
    const old = node.accept(peer("a@host"))
    node.events()
    const contend = (life: number) => {
      node.authenticate(peer("a@host", { life }))
      node.frame(old, { _tag: "HeartbeatAck", seq: 1 })
      return node.take("Event").map(({ event }) => event._tag === "NameConflict" && event.instance)
    }
    expect([2, 3, 2].map(contend)).toEqual([
      [peer("a@host", { life: 2 }).instance],
      [peer("a@host", { life: 3 }).instance],
      []
    ])
    node.passHearing(61_000, old)
    expect(contend(2)).toEqual([])
  })

  it("cause a stale_incarnation refusal with the known generation when the older one dials", () => {
    const node = new Bench()
    node.accept(peer("a@host", { life: 5 }))
    const stale = node.authenticate(peer("a@host", { life: 3 }))
    expect(stale).toMatchObject({ decision: codes.stale_incarnation, knownGeneration: start - 100_000 + 5 })
  })

  it("are not assumed if the same instance returns with a higher generation, which causes no event", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.events()
    node.close(link)
    node.accept(peer("a@host", { generation: start - 50 }))
    expect(node.events()).toEqual([])
    expect(node.state.members.get("a@host")?.generation).toBe(start - 50)
  })

  it("are told apart after LEAVE: the one that left is refused, and the newer one joins", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.frame(link, { _tag: "Leave", generation: 1 })
    expect(node.events()).toEqual(["Up a@host", "Left a@host"])
    expect(node.authenticate(peer("a@host")).decision).toBe(codes.stale_incarnation)
    node.accept(peer("a@host", { life: 2 }))
    expect(node.events()).toEqual(["Up a@host"])
  })

  it("are not assumed if the same instance returns after Down, which only causes Up", () => {
    const node = new Bench({ reconnect: "never" })
    const link = node.accept(peer("a@host"))
    node.close(link)
    node.pass(1_000)
    expect(node.events()).toEqual(["Up a@host", "Down(closed) a@host"])
    node.accept(peer("a@host"))
    expect(node.events()).toEqual(["Up a@host"])
  })

  it("cause no event if the older one finishes its handshake after the newer one has joined", () => {
    const node = new Bench()
    const slow = node.authenticate(peer("a@host", { life: 1 }))
    node.accept(peer("a@host", { life: 2 }))
    node.events()
    node.feed({ _tag: "Ready", link: slow.link, decision: accepted, knownGeneration: 0 })
    expect(node.sent(slow.link)).toEqual([{ _tag: "Goaway", reason: "replaced" }])
    expect(node.events()).toEqual([])
    expect(node.state.members.get("a@host")?.instance).toBe(peer("a@host", { life: 2 }).instance)
  })
})

describe("a node that is refused as a stale incarnation", () => {
  it("raises its generation above the known one, and dials again immediately", () => {
    const node = new Bench({ generation: 1_000 })
    node.lookup([{ address: "tcp://a:1" }])
    node.pass(50)
    const [dial] = node.take("Dial")
    node.welcome(dial!.dial, peer("a@host", { knownGeneration: 5_000 }), codes.stale_incarnation)
    expect(node.state.self.generation).toBe(5_001)
    expect(node.take("Dial")).toMatchObject([{ address: "tcp://a:1", name: "a@host" }])
  })

  it("raises its generation at most eight times", () => {
    const node = new Bench({ generation: 1_000 })
    node.lookup([{ address: "tcp://a:1" }])
    node.pass(50)
    let known = 5_000
    let dials = 0
    for (let [dial] = node.take("Dial"); dial !== undefined; [dial] = node.take("Dial")) {
      dials++
      known += 10
      node.welcome(dial.dial, peer("a@host", { knownGeneration: known }), codes.stale_incarnation)
    }
    expect(dials).toBe(9)
    expect(node.state.self.generation).toBe(5_081)
  })

  it("never raises its generation so far ahead that peers would refuse it", () => {
    const node = new Bench({ generation: 1_000 })
    node.lookup([{ address: "tcp://a:1" }])
    node.pass(50)
    const [dial] = node.take("Dial")
    const tooHigh = node.now + 86_400_000
    node.welcome(dial!.dial, peer("a@host", { knownGeneration: tooHigh }), codes.stale_incarnation)
    expect(node.state.self.generation).toBe(1_000)
  })

  it("doesn't raise its generation until 10 s after a name conflict", () => {
    const node = new Bench({ generation: 1_000 })
    node.lookup([{ address: "tcp://a:1" }])
    node.pass(50)
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host"), codes.name_conflict)
    node.pass(1_000)
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host", { knownGeneration: 5_000 }), codes.stale_incarnation)
    expect(node.state.self.generation).toBe(1_000)
    node.pass(8_900)
    expect(node.take("Dial")).toEqual([])
    node.pass(200)
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host", { knownGeneration: 5_000 }), codes.stale_incarnation)
    expect(node.state.self.generation).toBe(5_001)
  })

  it("also raises its generation if the refusal arrives in READY", () => {
    const node = new Bench({ generation: 1_000 })
    const { link } = node.authenticate(peer("a@host"))
    node.feed({ _tag: "Ready", link, decision: codes.stale_incarnation, knownGeneration: 7_000 })
    expect(node.state.self.generation).toBe(7_001)
    expect(node.state.links.size).toBe(0)
  })
})

describe("two links to one incarnation", () => {
  it("are resolved in favour of the later attempt if one side dialed both, without an event", () => {
    const node = new Bench()
    const old = node.accept(peer("a@host", { attempt: 1 }))
    const next = node.authenticate(peer("a@host", { attempt: 2 }))
    expect(next.decision).toBe(0)
    node.sent(old)
    node.feed({ _tag: "Ready", link: next.link, decision: accepted, knownGeneration: 0 })
    expect(node.sent(old)).toEqual([{ _tag: "Goaway", reason: "replaced" }])
    expect(node.take("Retire")).toEqual([{ _tag: "Retire", link: old }])
    node.events()
    node.frame(next.link, { _tag: "Meta", version: 1, metadata: {} })
    node.close(old)
    expect(node.events()).toEqual([])
    expect(node.stateOf("a@host")).toBe("alive")
  })

  it("are avoided by refusing an earlier attempt, and the current link is closed if it fails its ping", () => {
    const node = new Bench()
    const used = node.accept(peer("a@host", { attempt: 5 }))
    node.sent(used)
    expect(node.authenticate(peer("a@host", { attempt: 4 })).decision).toBe(codes.already_connected)
    expect(node.sent(used)).toMatchObject([{ _tag: "Heartbeat", ackRequested: true }])
    node.pass(1_250)
    expect(node.take("Close")).toContainEqual({ _tag: "Close", link: used })
  })

  it("leave the current link in use if any frame arrives in answer to its ping", () => {
    const node = new Bench()
    const used = node.accept(peer("a@host", { attempt: 5 }))
    node.authenticate(peer("a@host", { attempt: 4 }))
    node.pass(500)
    node.heartbeat(used)
    node.pass(1_000)
    expect(node.take("Close")).toEqual([])
    expect(node.state.current.get("a@host")?.id).toBe(used)
  })
})
