import { describe, expect, it } from "vitest"
import { accepted, codes } from "../../../src/protocol/handshake/decisions.ts"
import { addressOf, Bench, peer } from "./bench.ts"

describe("leaving", () => {
  it("sends LEAVE on every link, closes it, and stops dialing", () => {
    const node = new Bench()
    node.lookup([{ address: "tcp://z:1" }])
    const links = ["a@host", "b@host"].map((name) => node.accept(peer(name)))
    const [dial] = node.take("Dial")
    node.outputs = []
    node.feed({ _tag: "Leave" })
    const goodbye = [{ _tag: "Peers" }, { _tag: "Leave", generation: node.state.self.generation }]
    for (const link of links) expect(node.sent(link)).toMatchObject(goodbye)
    expect(node.take("Close").map(({ link }) => link)).toEqual(links)
    expect(node.take("CancelDial")).toEqual([{ _tag: "CancelDial", dial: dial!.dial }])
    node.lookup([{ address: "tcp://y:1" }])
    for (const link of links) node.close(link)
    node.pass(60_000)
    expect(node.take("Dial")).toEqual([])
    expect(node.events().filter((event) => !event.startsWith("Up"))).toEqual([])
  })

  it("refuses handshakes with shutting_down", () => {
    const node = new Bench()
    node.feed({ _tag: "Leave" })
    expect(node.authenticate(peer("a@host"))).toMatchObject({ decision: codes.shutting_down, retryAfterMs: 30_000 })
  })

  it("sends LEAVE as the first frame after a handshake that ends later", () => {
    const node = new Bench()
    const { link } = node.authenticate(peer("a@host"))
    node.feed({ _tag: "Leave" })
    node.feed({ _tag: "Ready", link, decision: accepted, knownGeneration: 0 })
    expect(node.sent(link)).toEqual([{ _tag: "Leave", generation: node.state.self.generation }])
    expect(node.take("Close")).toContainEqual({ _tag: "Close", link })
  })

  it("refuses in READY if its own dial is answered too late", () => {
    const node = new Bench()
    node.lookup([{ address: "tcp://z:1" }])
    const [dial] = node.take("Dial")
    node.feed({ _tag: "Leave" })
    expect(node.welcome(dial!.dial, peer("z@host")).decision).toBe(codes.shutting_down)
  })

  it("fails the pending connect calls", () => {
    const node = new Bench()
    node.feed({ _tag: "Connect", request: 1, peer: { address: "tcp://z:1" } })
    node.feed({ _tag: "Leave" })
    expect(node.take("ConnectFailed")).toEqual([{ _tag: "ConnectFailed", request: 1, reason: "leaving" }])
  })
})

describe("a peer that leaves", () => {
  it("is Left after LEAVE, without Suspected and Down", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.frame(link, { _tag: "Leave", generation: 1 })
    node.close(link)
    node.pass(60_000)
    expect(node.events()).toEqual(["Up a@host", "Left a@host"])
  })

  it.each([
    [0, 10_000],
    [6_000, 4_000],
    [30_000, 0]
  ])("is dialed again if it stays listed: after a pause of %i ms, in %i ms", (paused, delay) => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.lookup([{ name: "a@host", address: addressOf("a@host") }])
    node.pause(paused)
    node.frame(link, { _tag: "Leave", generation: 1 })
    node.feed({ _tag: "InputDrained", activity: [] })
    let waited = 0
    for (; node.take("Dial").length === 0 && waited < 20_000; waited += 100) node.pass(100)
    expect(waited).toBeCloseTo(delay, -3)
  })

  it("is Left after an authenticated shutting_down", () => {
    const node = new Bench()
    node.lookup([{ name: "z@host", address: addressOf("z@host") }])
    const link = node.accept(peer("z@host"))
    node.outputs = []
    node.close(link)
    node.welcome(node.take("Dial")[0]!.dial, peer("z@host"), codes.shutting_down)
    expect(node.events()).toEqual(["Left z@host"])
  })

  it("is not Left after the shutting_down of another incarnation", () => {
    const node = new Bench()
    const link = node.accept(peer("z@host"))
    node.outputs = []
    node.close(link)
    node.welcome(node.take("Dial")[0]!.dial, peer("z@host", { life: 2 }), codes.shutting_down)
    expect(node.events()).toEqual([])
  })

  it("is never Up if LEAVE is its first frame", () => {
    const node = new Bench()
    const { link } = node.authenticate(peer("a@host"))
    node.feed({ _tag: "Ready", link, decision: accepted, knownGeneration: 0 })
    node.frame(link, { _tag: "Leave", generation: 1 })
    expect(node.events()).toEqual([])
    expect(node.state.current.size).toBe(0)
  })
})

describe("disconnect", () => {
  it("ends the link on both sides, and prevents dials until the app requests one", () => {
    const node = new Bench()
    node.lookup([{ address: addressOf("a@host") }])
    const link = node.accept(peer("a@host"))
    node.outputs = []
    node.feed({ _tag: "Disconnect", name: "a@host" })
    expect(node.sent(link)).toEqual([{ _tag: "Goaway", reason: "disconnect" }])
    expect(node.events()).toEqual(["Down(disconnected) a@host"])
    node.close(link)
    node.lookup([{ address: addressOf("a@host") }])
    node.pass(120_000)
    expect(node.take("Dial")).toEqual([])
    node.feed({ _tag: "Connect", request: 1, peer: { name: "a@host" } })
    expect(node.take("Dial")).toHaveLength(1)
  })

  it("publishes Down(disconnected) and prevents redials here too if the peer has called it", () => {
    const node = new Bench()
    node.lookup([{ address: addressOf("z@host") }])
    const link = node.accept(peer("z@host"))
    node.outputs = []
    node.frame(link, { _tag: "Goaway", reason: "disconnect" })
    node.close(link)
    expect(node.events()).toEqual(["Down(disconnected) z@host"])
    node.pass(120_000)
    expect(node.take("Dial")).toEqual([])
  })

  it("ends handshakes in progress", () => {
    const node = new Bench()
    node.accept(peer("a@host", { attempt: 1 }))
    const { link } = node.authenticate(peer("a@host", { attempt: 2 }))
    node.feed({ _tag: "Disconnect", name: "a@host" })
    expect(node.sent(link)).toEqual([{ _tag: "Goaway", reason: "disconnect" }])
    node.feed({ _tag: "Ready", link, decision: accepted, knownGeneration: 0 })
    expect(node.state.current.size).toBe(0)
  })

  it("has no effect for a name that is not a member", () => {
    const node = new Bench()
    expect(node.feed({ _tag: "Disconnect", name: "a@host" })).toEqual([])
  })
})

describe("connect", () => {
  it("returns the name once the peer is up", () => {
    const node = new Bench()
    node.feed({ _tag: "Connect", request: 5, peer: { address: "tcp://a:1" } })
    const [dial] = node.take("Dial")
    const { link } = node.welcome(dial!.dial, peer("a@host"))
    expect(node.take("Connected")).toEqual([])
    node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
    expect(node.take("Connected")).toEqual([{ _tag: "Connected", request: 5, name: "a@host" }])
  })

  it("returns immediately for a member", () => {
    const node = new Bench()
    node.accept(peer("a@host"))
    node.feed({ _tag: "Connect", request: 5, peer: { address: addressOf("a@host") } })
    expect(node.take("Connected")).toEqual([{ _tag: "Connected", request: 5, name: "a@host" }])
  })

  it("tries every known address before it fails, and reports the reason", () => {
    const node = new Bench()
    node.lookup(["tcp://x:1", "tcp://y:1"].map((address) => ({ name: "a@host", address })))
    node.feed({ _tag: "Connect", request: 5, peer: { name: "a@host" } })
    const dialed: Array<string | undefined> = []
    for (let round = 0; round < 5; round++) {
      node.pass(1)
      for (const { address, dial } of node.take("Dial")) {
        dialed.push(address)
        expect(node.take("ConnectFailed")).toEqual([])
        node.feed({ _tag: "DialFailed", dial, failure: "refused" })
      }
    }
    expect(dialed).toEqual(["tcp://x:1", "tcp://y:1"])
    expect(node.take("ConnectFailed")).toEqual([{ _tag: "ConnectFailed", request: 5, reason: "refused" }])
  })

  it("reports the refusal of the peer", () => {
    const node = new Bench()
    node.feed({ _tag: "Connect", request: 5, peer: { address: "tcp://a:1" } })
    node.feed({ _tag: "DialRejected", dial: node.take("Dial")[0]!.dial, code: codes.auth_failed, retryAfterMs: 0 })
    expect(node.take("ConnectFailed")).toEqual([{ _tag: "ConnectFailed", request: 5, reason: "auth_failed" }])
  })

  it("fails for the node itself", () => {
    const node = new Bench()
    node.feed({ _tag: "Connect", request: 5, peer: { name: "m@host" } })
    expect(node.take("ConnectFailed")).toEqual([{ _tag: "ConnectFailed", request: 5, reason: "self" }])
  })
})

describe("metadata", () => {
  it("is sent on every link after a change, and published as Updated only if it differs", () => {
    const node = new Bench({ metadata: { role: "api" } })
    const link = node.accept(peer("a@host"), { zone: "1" })
    node.outputs = []
    node.feed({ _tag: "UpdateMetadata", metadata: { role: "api" } })
    expect(node.sent(link)).toEqual([])
    expect(node.events()).toEqual([])
    node.feed({ _tag: "UpdateMetadata", metadata: { role: "db" } })
    expect(node.sent(link)).toEqual([{ _tag: "Meta", version: 2, metadata: { role: "db" } }])
    expect(node.take("Event")).toMatchObject([
      { event: { _tag: "Updated", member: { name: "m@host", metadata: { role: "db" } } } }
    ])
    node.frame(link, { _tag: "Meta", version: 2, metadata: { zone: "1" } })
    expect(node.events()).toEqual([])
    node.frame(link, { _tag: "Meta", version: 3, metadata: { zone: "2" } })
    expect(node.events()).toEqual(["Updated a@host"])
    node.frame(link, { _tag: "Meta", version: 2, metadata: { zone: "3" } })
    expect(node.events()).toEqual([])
    expect(node.state.members.get("a@host")?.metadata).toEqual({ zone: "2" })
  })

  it("is accepted only from the current link", () => {
    const node = new Bench()
    const old = node.accept(peer("a@host", { attempt: 1 }))
    node.accept(peer("a@host", { attempt: 2 }))
    node.outputs = []
    node.frame(old, { _tag: "Meta", version: 9, metadata: { old: "yes" } })
    expect(node.events()).toEqual([])
  })

  it("is sent immediately on a fresh link, which may carry messages, and not on a retired one", () => {
    const node = new Bench()
    const retired = node.accept(peer("a@host", { attempt: 1 }))
    node.accept(peer("a@host", { attempt: 2 }))
    node.lookup([{ address: "tcp://z:1" }])
    const { link } = node.welcome(node.take("Dial").at(-1)!.dial, peer("z@host"))
    expect([retired, link].map((id) => node.state.links.get(id)?.phase)).toEqual(["retired", "fresh"])
    node.outputs = []
    node.feed({ _tag: "UpdateMetadata", metadata: { role: "db" } })
    expect(node.sent(link)).toEqual([{ _tag: "Meta", version: 2, metadata: { role: "db" } }])
    expect(node.sent(retired)).toEqual([])
  })

  it("is sent on a new link if it has changed during the handshake", () => {
    const node = new Bench()
    node.lookup([{ address: "tcp://z:1" }])
    const { link } = node.welcome(node.take("Dial")[0]!.dial, peer("z@host"))
    expect(node.sent(link)).toMatchObject([{ _tag: "Meta", version: 1 }])
    node.feed({ _tag: "UpdateMetadata", metadata: { role: "db" } })
    node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
    expect(node.sent(link)).toContainEqual({ _tag: "Meta", version: 2, metadata: { role: "db" } })
  })
})
