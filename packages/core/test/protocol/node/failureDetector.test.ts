import { describe, expect, it } from "vitest"
import { Bench, peer } from "./bench.ts"
import { withWitnesses, witness } from "./witnessing.ts"
import { dialed, withMember } from "./steps.ts"

describe("heartbeats", () => {
  it("are sent on links that were idle for a second, with the time since the last received byte", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.sent(link)
    node.pass(10_000)
    const heartbeats = node.sent(link).filter(({ _tag }) => _tag === "Heartbeat")
    expect(heartbeats.length).toBeGreaterThanOrEqual(5)
    expect(heartbeats.at(-1)).toMatchObject({ ackRequested: false, lastRecvAgeMs: expect.any(Number) })
  })

  it("are not sent while other bytes are written", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.sent(link)
    for (let tick = 0; tick < 20; tick++) {
      node.now = node.state.wakeAt
      const activity = [{ link, heardAt: node.now, sentAt: node.now - 10 }]
      node.feed({ _tag: "Wake", activity })
    }
    expect(node.sent(link).filter(({ _tag }) => _tag === "Heartbeat")).toEqual([])
  })

  it("are answered if they request an ACK", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.sent(link)
    node.frame(link, { _tag: "Heartbeat", seq: 77, ackRequested: true, lastRecvAgeMs: 0 })
    expect(node.sent(link)).toContainEqual({ _tag: "HeartbeatAck", seq: 77 })
  })

  it("take at most 1.2 messages a second for each member of a mesh", () => {
    const node = new Bench()
    const links = Array.from({ length: 9 }, (_, index) => node.accept(peer(`p${index}@host`)))
    node.passHearing(10_000, ...links)
    node.outputs = []
    node.passHearing(60_000, ...links)
    expect(node.take("Send").length).toBeLessThanOrEqual(1.2 * 9 * 60)
  })
})

describe("a member's silence", () => {
  it("causes Suspected after suspectAfter, and Down(timeout) after downAfter if there is no witness", () => {
    const node = new Bench()
    node.accept(peer("a@host"))
    node.pass(2_900)
    expect(node.events()).toEqual(["Up a@host"])
    node.pass(400)
    expect(node.events()).toEqual(["Suspected a@host"])
    node.pass(2_600)
    expect(node.events()).toEqual([])
    node.pass(400)
    expect(node.events()).toEqual(["Down(timeout) a@host"])
    expect(node.take("Close")).toHaveLength(1)
  })

  it("ends with any byte, and publishes Recovered", () => {
    const node = new Bench()
    const link = node.accept(peer("a@host"))
    node.pass(4_000)
    node.feed({ _tag: "Wake", activity: [{ link, heardAt: node.now, sentAt: node.now }] })
    expect(node.events()).toEqual(["Up a@host", "Suspected a@host", "Recovered a@host"])
  })

  it("causes a parallel dial, and ends with the new link", () => {
    const node = new Bench()
    node.accept(peer("z@host"))
    node.take("Dial")
    node.pass(3_500)
    const [dial] = node.take("Dial")
    expect(dial).toMatchObject({ name: "z@host" })
    const { link } = node.welcome(dial!.dial, peer("z@host"))
    node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
    expect(node.events()).toEqual(["Up z@host", "Suspected z@host", "Recovered z@host"])
  })

  it("closes a dead link by a ping when that link is preferred to the newly dialed one", () => {
    const node = new Bench()
    const stuck = node.accept(peer("a@host"))
    node.take("Dial")
    node.pass(3_500)
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host"))
    node.pass(1_250)
    expect(node.take("Close")).toContainEqual({ _tag: "Close", link: stuck })
    const { link } = node.welcome(node.take("Dial").at(-1)!.dial, peer("a@host"))
    node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
    expect(node.events()).toEqual(["Up a@host", "Suspected a@host", "Recovered a@host"])
  })

  it("makes the node dial each of its addresses, beside the silent link", () => {
    const addresses = ["tcp://x:1", "tcp://y:1", "tcp://z:1"]
    const { node } = withMember({ addresses })
    node.pass(5_000)
    expect(dialed(node)).toEqual(addresses)
  })
})

describe("witnesses", () => {
  it("are up to five other alive members, queried when a member is suspected and then every second", () => {
    for (const [count, expected] of [
      [0, 0],
      [1, 1],
      [3, 3],
      [5, 5],
      [14, 5]
    ] as const) {
      const bench = withWitnesses(count)
      expect(witness(bench, 3_000, undefined)).toBe(expected)
      expect(witness(bench, 1_000, undefined)).toBe(expected)
    }
  })

  it("are all other members once in a cluster with a ring, and five from then on", () => {
    const bench = withWitnesses(20)
    expect(witness(bench, 2_750, undefined)).toBe(20)
    expect(witness(bench, 1_000, undefined)).toBe(5)
    expect(witness(bench, 1_000, undefined)).toBe(5)
  })

  it("make a member Unreachable instead of Down if they have heard it within suspectAfter", () => {
    const bench = withWitnesses(4)
    witness(bench, 30_000, { verdict: "heard", ageMs: 200 })
    expect(bench.node.events()).toEqual(["Suspected x@host", "Unreachable x@host"])
  })

  it("are queried once more shortly before downAfter, so that their latest verdicts count", () => {
    const bench = withWitnesses(4)
    witness(bench, 5_250, undefined)
    witness(bench, 3_000, { verdict: "heard", ageMs: 0 })
    expect(bench.node.events()).toEqual(["Suspected x@host", "Unreachable x@host"])
  })

  it("don't prevent Down if they last heard the member more than suspectAfter ago", () => {
    const bench = withWitnesses(4)
    witness(bench, 7_000, { verdict: "heard", ageMs: 3_500 })
    expect(bench.node.events()).toEqual(["Suspected x@host", "Down(timeout) x@host"])
  })

  it("let an unreachable member go down once they have not vouched for it for downAfter", () => {
    const bench = withWitnesses(4)
    witness(bench, 10_000, { verdict: "heard", ageMs: 0 })
    bench.node.events()
    witness(bench, 5_500, undefined)
    expect(bench.node.events()).toEqual([])
    witness(bench, 5_000, undefined)
    expect(bench.node.events()).toEqual(["Down(timeout) x@host"])
  })

  it("never mark a member as down by their verdict alone", () => {
    const bench = withWitnesses(4)
    witness(bench, 3_500, { verdict: "closed", ageMs: 0 })
    expect(bench.node.events()).toEqual(["Suspected x@host"])
    bench.node.heartbeat(bench.link)
    expect(bench.node.events()).toEqual(["Recovered x@host"])
  })

  it("cannot cause Left for a member that still has a link", () => {
    const bench = withWitnesses(4)
    witness(bench, 3_500, { verdict: "left", ageMs: 0 })
    expect(bench.node.events()).toEqual(["Suspected x@host"])
  })

  it("that saw a member's goodbye make this node publish Left, if its own link to that member is lost", () => {
    const bench = withWitnesses(4)
    bench.node.close(bench.link)
    bench.node.answerDials("failed")
    witness(bench, 1_500, { verdict: "left", ageMs: 0 })
    expect(bench.node.events()).toEqual(["Left x@host"])
  })

  it("that found a member's port closed make this node publish Down, if its own redial got no answer", () => {
    const bench = withWitnesses(4)
    bench.node.close(bench.link)
    bench.node.answerDials("failed")
    witness(bench, 500, { verdict: "closed", ageMs: 0 })
    expect(bench.node.events()).toEqual(["Down(closed) x@host"])
  })

  it.each([
    [1_000, ["Down(closed) x@host"]],
    [1_001, []]
  ])("that found a member's port closed %d ms before this node lost its link cause %j", (ageMs, events) => {
    const { link, node, witnesses } = withWitnesses(1)
    node.close(link)
    node.answerDials("failed")
    const { nonce } = node.sent(witnesses[0]!).find((frame) => frame._tag === "Check")!
    node.frame(witnesses[0]!, { _tag: "Vouch", nonce, verdict: "closed", ageMs })
    expect(node.events()).toEqual(events)
  })

  it("that answered closed while the link was open don't decide a later redial", () => {
    const bench = withWitnesses(4)
    witness(bench, 3_500, { verdict: "closed", ageMs: 0 })
    bench.node.close(bench.link)
    bench.node.answerDials("failed")
    expect(bench.node.events()).toEqual(["Suspected x@host"])
  })

  it("answer with their verdict: heard with its age, closed, left, or unknown", () => {
    const node = new Bench()
    const asker = node.accept(peer("a@host"))
    const heard = node.accept(peer("heard@host"))
    const left = node.accept(peer("left@host"))
    const closed = node.accept(peer("closed@host"))
    node.frame(left, { _tag: "Leave", generation: 1 })
    node.close(closed)
    node.answerDials("refused")
    node.pass(700)
    const ask = (name: string) => {
      node.sent(asker)
      node.frame(asker, { _tag: "Check", nonce: 9, instance: peer(name).instance })
      return node.sent(asker).find(({ _tag }) => _tag === "Vouch")
    }
    expect(ask("heard@host")).toEqual({ _tag: "Vouch", nonce: 9, verdict: "heard", ageMs: 700 })
    expect(ask("left@host")).toMatchObject({ verdict: "left" })
    expect(ask("closed@host")).toMatchObject({ verdict: "closed" })
    expect(ask("nobody@host")).toMatchObject({ verdict: "unknown" })
    node.close(heard)
    expect(ask("heard@host")).toMatchObject({ verdict: "unknown" })
  })

  it("are ignored if they answer a query that was never sent", () => {
    const bench = withWitnesses(4)
    witness(bench, 3_250, undefined)
    for (let nonce = 100; nonce < 200; nonce++) {
      bench.node.frame(bench.witnesses[0]!, { _tag: "Vouch", nonce, verdict: "heard", ageMs: 0 })
    }
    witness(bench, 4_000, undefined)
    expect(bench.node.events()).toEqual(["Suspected x@host", "Down(timeout) x@host"])
  })
})
