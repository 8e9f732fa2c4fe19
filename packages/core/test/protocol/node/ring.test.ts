import { describe, expect, it } from "vitest"
import { accepted } from "../../../src/protocol/handshake/decisions.ts"
import { addressOf, Bench, peer } from "./bench.ts"
import { inRing, type Neighbour } from "./inRing.ts"
import { dialTo, sendMeta } from "./steps.ts"

const heartbeatsOn = (node: Bench, link: number): number =>
  node.sent(link).filter(({ _tag }) => _tag === "Heartbeat").length

/** The members that were probed since the last call. */
const probed = (node: Bench, neighbours: ReadonlyArray<Neighbour>): ReadonlyArray<string> =>
  neighbours
    .filter(({ link }) => node.sent(link).some((frame) => frame._tag === "Heartbeat" && frame.ackRequested))
    .map(({ name }) => name)

const linksOf = (neighbours: ReadonlyArray<Neighbour>): ReadonlyArray<number> => neighbours.map(({ link }) => link)

describe("heartbeats in the ring", () => {
  it.each([
    { before: 10, after: 10, heard: [6, 7, 8, 9] },
    { before: 2, after: 18, heard: [0, 1, 18, 19] }
  ])(
    "go to the four members before this node, with $before before it and $after after it",
    ({ after, before, heard }) => {
      const { neighbours, node } = inRing(before, after)
      node.passHearing(10_000, ...linksOf(neighbours))
      const receivers = neighbours.flatMap(({ link }, index) => (heartbeatsOn(node, link) > 0 ? [index] : []))
      expect(receivers).toEqual(heard)
    }
  )

  it("go to all members in a cluster of sixteen", () => {
    const { neighbours, node } = inRing(7, 8)
    node.passHearing(10_000, ...linksOf(neighbours))
    for (const { link } of neighbours) expect(heartbeatsOn(node, link)).toBeGreaterThanOrEqual(9)
  })
})

describe("silence in the ring", () => {
  it("causes a probe of a watched member, then CHECK to all others, and Down after downAfter", () => {
    const { neighbours, node } = inRing(10, 10)
    const silent = neighbours[13]!
    const others = neighbours.filter((each) => each !== silent)
    node.heartbeat(silent.link)
    node.passHearing(1_200, ...linksOf(others))
    expect(probed(node, neighbours)).toEqual([])
    node.passHearing(100, ...linksOf(others))
    expect(probed(node, neighbours)).toEqual([silent.name])
    node.passHearing(300, ...linksOf(others))
    for (const { link } of others)
      expect(node.sent(link)).toContainEqual(expect.objectContaining({ _tag: "Check", instance: silent.instance }))
    node.passHearing(1_600, ...linksOf(others))
    expect(node.events()).toEqual([])
    node.passHearing(150, ...linksOf(others))
    expect(node.events()).toEqual([`Suspected ${silent.name}`])
    node.passHearing(2_850, ...linksOf(others))
    expect(node.events()).toEqual([])
    node.passHearing(150, ...linksOf(others))
    expect(node.events()).toEqual([`Down(timeout) ${silent.name}`])
  })

  it.each([
    { doubted: 7, isReported: true },
    { doubted: 8, isReported: false }
  ])(
    "is reported without the usual delay only if the watcher that should go first is doubted: $isReported",
    ({ doubted, isReported }) => {
      const { neighbours, node } = inRing(10, 10)
      const [silent, asker] = [neighbours[10]!, neighbours[0]!]
      const others = neighbours.filter((each) => each !== silent && each !== neighbours[doubted])
      node.heartbeat(silent.link)
      node.passHearing(1_000, ...linksOf(others))
      node.frame(asker.link, { _tag: "Check", nonce: 1, instance: neighbours[doubted]!.instance })
      node.passHearing(580, ...linksOf(others))
      const reports = node
        .sent(asker.link)
        .filter((frame) => frame._tag === "Check" && frame.instance === silent.instance)
      expect(reports).toHaveLength(isReported ? 1 : 0)
    }
  )

  it("only starts for an unwatched member with its probe, after ten heartbeats without a byte", () => {
    const { neighbours, node } = inRing(10, 10)
    const [silent] = neighbours.slice(16)
    const others = neighbours.filter((each) => each !== silent)
    node.passHearing(9_500, ...linksOf(others))
    expect(probed(node, neighbours)).toEqual([])
    node.passHearing(1_500, ...linksOf(others))
    expect(probed(node, neighbours)).toEqual([silent!.name])
    expect(node.events()).toEqual([])
    node.passHearing(6_000, ...linksOf(others))
    expect(node.events()).toEqual([`Suspected ${silent!.name}`, `Down(timeout) ${silent!.name}`])
  })

  it("causes an early probe if data was sent", () => {
    const { neighbours, node } = inRing(10, 10)
    const [used] = neighbours.slice(16)
    const others = neighbours.filter((each) => each !== used)
    node.passHearing(1_500, ...linksOf(others))
    node.feed({ _tag: "Wake", activity: [{ link: used!.link, heardAt: 0, sentAt: node.now }] })
    node.passHearing(2_000, ...linksOf(others))
    expect(probed(node, neighbours)).toEqual([used!.name])
  })

  it("causes an early probe if data was sent, also to a watcher of this node", () => {
    const { neighbours, node } = inRing(10, 10)
    const watcher = neighbours[9]!
    const others = linksOf(neighbours.filter((each) => each !== watcher))
    node.passHearing(1_500, ...others)
    node.feed({ _tag: "Wake", activity: [{ link: watcher.link, heardAt: 0, sentAt: node.now }] })
    node.passHearing(2_000, ...others)
    expect(probed(node, neighbours)).toEqual([watcher.name])
  })

  it("causes no early probe if only a control frame was sent", () => {
    const { neighbours, node } = inRing(10, 10)
    const idle = neighbours[16]!
    const others = linksOf(neighbours.filter((each) => each !== idle))
    node.passHearing(1_500, ...others)
    node.feed({ _tag: "UpdateMetadata", metadata: { role: "web" } })
    expect(node.sent(idle.link)).toMatchObject([{ _tag: "Meta" }])
    node.passHearing(7_000, ...others)
    expect(probed(node, neighbours)).toEqual([])
  })

  it("is counted as one suspicion when a watched member stops answering", () => {
    const { neighbours, node } = inRing(10, 10)
    node.passHearing(4_000, ...linksOf(neighbours.toSpliced(10, 1)))
    expect(node.state.counters.get("suspicions")).toBe(1)
  })

  it("causes no probe of an unwatched member before exactly ten heartbeats", () => {
    const { neighbours, node } = inRing(10, 10)
    const silent = neighbours[16]!
    const probedAfter = (ms: number) => {
      node.passHearing(ms, ...linksOf(neighbours.filter((each) => each !== silent)))
      node.feed({ _tag: "InputDrained", activity: [] })
      return probed(node, neighbours)
    }
    node.heartbeat(silent.link)
    expect([probedAfter(9_999), probedAfter(1)]).toEqual([[], [silent.name]])
  })

  it("causes the probe of an unwatched member a second sooner if this node has dialed the link", () => {
    const { neighbours, node } = inRing(10, 10)
    const from = peer("q@host", { instance: "f".repeat(32) })
    const { link } = node.welcome(dialTo(node, { name: from.name, address: addressOf(from.name) }), from)
    sendMeta(node, link)
    const probedAfter = (ms: number) => {
      node.passHearing(ms, ...linksOf(neighbours))
      node.feed({ _tag: "InputDrained", activity: [] })
      return probed(node, [{ ...from, link }])
    }
    expect([probedAfter(8_999), probedAfter(1)]).toEqual([[], ["q@host"]])
  })

  it("is not shortened by the regular probe of a watched member that was already probed after CHECK", () => {
    const { neighbours, node } = inRing(10, 10)
    const silent = neighbours[10]!
    const others = linksOf(neighbours.filter((each) => each !== silent))
    node.heartbeat(silent.link)
    node.passHearing(1_100, ...others)
    node.frame(others[0]!, { _tag: "Check", nonce: 1, instance: silent.instance })
    expect(probed(node, neighbours)).toEqual([silent.name])
    node.passHearing(1_900, ...others)
    expect(node.events()).toEqual([])
    node.passHearing(200, ...others)
    expect(node.events()).toEqual([`Suspected ${silent.name}`])
  })
})

describe("silence while a link is replaced", () => {
  it("counts from the replacement on", () => {
    const node = new Bench()
    const from = (attempt: number) => peer("b@host", { attempt })
    node.accept(from(1))
    const { decision, link } = node.authenticate(from(2))
    expect(decision).toBe(accepted)
    node.feed({ _tag: "Ready", link, decision: accepted, knownGeneration: 0 })
    node.events()
    node.pass(3_500)
    expect(node.events()).toEqual(["Suspected b@host"])
    node.pass(3_000)
    expect(node.events()).toEqual(["Down(timeout) b@host"])
  })
})

describe("CHECK about a member that this node does not watch", () => {
  const told = () => {
    const { neighbours, node } = inRing(10, 10)
    const [suspect] = neighbours.slice(16)
    const others = neighbours.filter((each) => each !== suspect)
    node.passHearing(3_000, ...linksOf(others))
    node.outputs = []
    node.frame(others[0]!.link, { _tag: "Check", nonce: 1, instance: suspect!.instance })
    return { neighbours, node, others, suspect: suspect! }
  }

  it("causes a probe, and a reply ends the suspicion without an event", () => {
    const { neighbours, node, others, suspect } = told()
    expect(probed(node, neighbours)).toEqual([suspect.name])
    node.frame(suspect.link, { _tag: "HeartbeatAck", seq: 1 })
    node.passHearing(9_000, ...linksOf(others))
    expect(node.events()).toEqual([])
  })

  it("causes Suspected and Down one heartbeat before suspectAfter and downAfter if the member doesn't reply", () => {
    const { node, others, suspect } = told()
    const eventsAfter = (ms: number) => {
      node.passHearing(ms, ...linksOf(others))
      return node.events()
    }
    expect([1_999, 100, 2_900, 100].map(eventsAfter)).toEqual([
      [],
      [`Suspected ${suspect.name}`],
      [],
      [`Down(timeout) ${suspect.name}`]
    ])
  })

  it("never marks a member as down that replies, and causes one probe for each reply", () => {
    const { neighbours, node } = inRing(10, 10)
    for (let second = 0; second < 20; second++) {
      for (const { link } of neighbours.slice(0, 4)) {
        for (const { instance } of neighbours.slice(4)) node.frame(link, { _tag: "Check", nonce: 1, instance })
      }
      for (const { link } of neighbours) node.frame(link, { _tag: "HeartbeatAck", seq: 1 })
      node.pass(1_000)
    }
    expect(node.events()).toEqual([])
    for (const { link } of neighbours) expect(heartbeatsOn(node, link)).toBeLessThanOrEqual(41)
  })

  it("is only answered if it names an unknown instance", () => {
    const { neighbours, node } = inRing(10, 10)
    node.passHearing(3_000, ...linksOf(neighbours.slice(1)))
    node.outputs = []
    node.frame(neighbours[1]!.link, { _tag: "Check", nonce: 1, instance: "f".repeat(32) })
    expect(node.outputs).toMatchObject([{ frame: { _tag: "Vouch", verdict: "unknown" } }])
  })

  it("causes no probe of other members that are idle", () => {
    const { neighbours, node } = inRing(10, 10)
    const idle = neighbours[16]!
    node.passHearing(3_000, ...linksOf(neighbours.slice(0, 16)))
    node.outputs = []
    node.frame(neighbours[0]!.link, { _tag: "Check", nonce: 1, instance: idle.instance })
    node.passHearing(1_500, ...linksOf(neighbours.slice(0, 16)))
    expect(probed(node, neighbours)).toEqual([idle.name])
  })
})
