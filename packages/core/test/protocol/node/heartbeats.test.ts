import { describe, expect, it } from "vitest"
import { presets } from "../../../src/protocol/node/base/presets.ts"
import { Bench, peer, start } from "./bench.ts"
import { inRing } from "./inRing.ts"
import { linkUp, tagsOn } from "./steps.ts"

/** The times of the next heartbeats on the first link, in milliseconds since `start`, while all peers keep sending theirs. */
const heartbeatTimes = (node: Bench, links: ReadonlyArray<number>, count: number): ReadonlyArray<number> => {
  const times: Array<number> = []
  while (times.length < count) {
    for (const link of links) node.heartbeat(link)
    node.pass(node.state.wakeAt - node.now)
    if (node.sent(links[0]!).some(({ _tag }) => _tag === "Heartbeat")) times.push(node.now - start)
  }
  return times
}

describe("the heartbeats of a node in a small cluster", () => {
  it.each([
    [0, [1_000, 2_000, 3_000, 4_000]],
    [300, [1_175, 2_050, 3_000, 4_000]],
    [874, [1_749, 2_624, 3_499, 4_374]],
    [875, [1_875, 2_875, 3_875, 4_875]]
  ])("come up to 125 ms early until they are close to a full second, if the link is from %i ms", (linkedAt, times) => {
    const node = new Bench({ peerExchange: false })
    node.pass(linkedAt)
    expect(heartbeatTimes(node, [node.accept(peer("p@host"))], 4)).toEqual(times)
  })

  it("still go to all 15 members while a 16th link waits for META", () => {
    const node = new Bench()
    const links = Array.from({ length: 15 }, (_, index) => node.accept(peer(`p${index}@host`)))
    linkUp(node, peer("late@host"))
    node.passHearing(3_000, ...links)
    expect(links.filter((link) => tagsOn(node, link).includes("Heartbeat"))).toEqual(links)
  })
})

describe("an idle node", () => {
  it.for([
    ["test", 100],
    ["erlang", 1_000]
  ] as const)("wakes up with the detector %s every %i ms", ([name, interval]) => {
    const node = new Bench({ figures: presets[name] })
    node.pass(5_000)
    node.pass(node.state.wakeAt - node.now)
    expect(node.state.wakeAt - node.now).toBe(interval)
  })
})

describe("the heartbeats of a node with one link", () => {
  it.each([
    [16, 1_175],
    [17, 1_300]
  ])("come early only if discovery lists at most 16 nodes (%i nodes: at %i ms)", (listed, time) => {
    const node = new Bench({ peerExchange: false })
    node.lookup(Array.from({ length: listed }, (_, index) => ({ name: `p${index}@host` })))
    node.pass(300)
    const link = node.accept(peer("p0@host"))
    // Without dials in progress, no other tick falls into the time by which a heartbeat may be early.
    for (const target of node.state.targets.values()) target.isOnHold = true
    node.answerDials("refused")
    expect(heartbeatTimes(node, [link], 1)).toEqual([time])
  })
})

describe("the heartbeats of a node in a ring", () => {
  it("stay a whole interval apart, so that the nodes of a large cluster don't all work at once", () => {
    const { neighbours, node } = inRing(8, 8)
    const watcher = neighbours[7]!.link
    const links = [watcher, ...neighbours.map(({ link }) => link)]
    // An ACK on every link moves the next heartbeats away from the full second.
    node.passHearing(1_300 - ((node.now - start) % 1_000), ...links)
    for (const link of links) node.frame(link, { _tag: "Heartbeat", seq: 1, ackRequested: true, lastRecvAgeMs: 0 })
    node.outputs = []
    expect(heartbeatTimes(node, links, 3).map((time) => time % 1_000)).toEqual([300, 300, 300])
  })
})
