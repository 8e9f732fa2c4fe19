import { describe, expect, it } from "vitest"
import { type Bench, peer } from "./bench.ts"
import { inRing, type Neighbour } from "./inRing.ts"
import { linkUp } from "./steps.ts"

/** In `inRing(10, n)`, the node watches the neighbours with these indexes. */
const watched = [10, 11, 12, 13]

/**
 * Lets time pass. All neighbours except the `silent` ones answer probes, and those that are `beating` send heartbeats.
 * Returns the indexes of the probed neighbours, and each CHECK.
 */
const run = (
  { neighbours, node }: { readonly node: Bench; readonly neighbours: ReadonlyArray<Neighbour> },
  millis: number,
  silent: ReadonlyArray<number>,
  beating: ReadonlyArray<number> = watched
) => {
  const probed = new Set<number>()
  const checks: Array<{ readonly about: number; readonly to: number; readonly after: number }> = []
  for (let after = 0; after <= millis; after += 50) {
    if (after > 0) node.pass(50)
    for (const { frame, link } of node.take("Send")) {
      const to = neighbours.findIndex((each) => each.link === link)
      if (frame._tag === "Check") {
        checks.push({ about: neighbours.findIndex(({ instance }) => instance === frame.instance), to, after })
      }
      if (frame._tag !== "Heartbeat" || !frame.ackRequested) continue
      probed.add(to)
      if (!silent.includes(to)) node.frame(link, { _tag: "HeartbeatAck", seq: frame.seq })
    }
    if (after % 500 > 0) continue
    for (const index of beating) if (!silent.includes(index)) node.heartbeat(neighbours[index]!.link)
  }
  const reported = [...new Set(checks.map(({ about }) => about))].toSorted((a, b) => a - b)
  return { probed: [...probed].toSorted((a, b) => a - b), checks, reported }
}

/** A ring in which every neighbour has just sent a byte. */
const heardFromAll = (size = 20) => {
  const ring = inRing(10, size - 10)
  for (const { link } of ring.neighbours) ring.node.heartbeat(link)
  return ring
}

/** The first neighbour sends CHECK about these ones. */
const askAbout = ({ neighbours, node }: ReturnType<typeof inRing>, indexes: ReadonlyArray<number>): void => {
  for (const index of indexes) {
    node.frame(neighbours[0]!.link, { _tag: "Check", nonce: index, instance: neighbours[index]!.instance })
  }
}

describe("doubted members", () => {
  it.for([
    ["three that this node watches", [10, 11, 12]],
    ["four that it does not watch", [14, 15, 16, 17]],
    ["four, of which it watches three", [11, 12, 13, 14]]
  ] as const)("don't make this node probe other members if they are %s", ([, doubted]) => {
    const ring = heardFromAll()
    run(ring, 2_000, [])
    askAbout(ring, doubted)
    expect(run(ring, 2_500, doubted).probed).toEqual(doubted)
  })

  it("cause a prompt probe of every idle member if they are the four that this node watches", () => {
    const ring = heardFromAll()
    run(ring, 2_000, [])
    askAbout(ring, watched)
    // The neighbour that has asked is not idle.
    expect(run(ring, 50, watched).probed).toEqual([...ring.neighbours.keys()].slice(1))
  })

  it("cause no further probes once one of those four has answered", () => {
    const ring = heardFromAll()
    askAbout(ring, watched)
    run(ring, 2_000, watched)
    expect(run(ring, 3_000, [11, 12, 13]).probed).toEqual([])
  })

  it("are probed once, however many nodes ask", () => {
    const ring = heardFromAll()
    askAbout(ring, [16, 16, 16])
    expect(ring.node.sent(ring.neighbours[16]!.link)).toMatchObject([{ _tag: "Heartbeat", ackRequested: true }])
  })

  it("do not include the next incarnation of a member that is asked about", () => {
    const ring = heardFromAll()
    const { link, name } = ring.neighbours[16]!
    ring.node.close(link)
    const next = linkUp(ring.node, peer(name, { life: 2 }))
    ring.node.outputs = []
    askAbout(ring, [16])
    expect(ring.node.sent(next)).toEqual([])
  })
})

describe("a watcher", () => {
  it("reports an overdue member once to each other member", () => {
    const { checks } = run(heardFromAll(), 3_000, [13])
    expect(checks.map(({ to }) => to)).toEqual(Array.from({ length: 20 }, (_, index) => index).toSpliced(13, 1))
    expect(checks[0]).toMatchObject({ about: 13, after: 1_500 })
  })

  it.for([10, 11, 12])("waits for the watcher that should go first before it reports member %i", (index) => {
    expect(run(heardFromAll(), 3_000, [index]).checks[0]).toMatchObject({ about: index, after: 1_650 })
  })

  it("does not report a member that another node has asked about", () => {
    const ring = heardFromAll()
    run(ring, 1_400, [10])
    askAbout(ring, [10])
    expect(run(ring, 1_500, [10]).checks).toEqual([])
  })

  it("does not report an overdue member that it only sends data to", () => {
    const ring = heardFromAll()
    run(ring, 1_500, [16])
    ring.node.feed({ _tag: "Wake", activity: [{ link: ring.neighbours[16]!.link, heardAt: 0, sentAt: ring.node.now }] })
    expect(run(ring, 1_900, [16])).toMatchObject({ probed: [16], checks: [] })
  })

  it("does not report an idle member that it has just begun to watch, if that member answers", () => {
    const ring = heardFromAll()
    run(ring, 5_000, [])
    ring.node.frame(ring.neighbours[10]!.link, { _tag: "Leave", generation: 0 })
    expect(run(ring, 4_500, [10])).toMatchObject({ probed: [14], checks: [] })
    expect(ring.node.events()).toEqual(["Left p10@host"])
  })

  it("also reports the members that have lost all their watchers, and none that answers", () => {
    const dead = [...watched, 14, 15]
    expect(run(heardFromAll(), 2_500, dead).reported).toEqual(dead)
  })

  it("sends each member at most four CHECKs if it is cut off from all of them", () => {
    const ring = heardFromAll(60)
    const { checks, probed } = run(ring, 3_000, [...ring.neighbours.keys()])
    expect(probed).toHaveLength(60)
    expect(checks.length).toBeLessThanOrEqual(4 * 60)
  })
})

describe("a watcher that has paused", () => {
  /** The silence of a member at which it is reported. Each pause is followed by `gap` milliseconds without one. */
  const reportedAfter = (pauses: ReadonlyArray<number>, gap = 100): number => {
    const ring = heardFromAll()
    const { neighbours, node } = ring
    for (const pause of pauses) {
      // After a step just before the timer is due, the node takes the lateness of that timer for the pause.
      node.pass(node.state.wakeAt - node.now - 1)
      node.heartbeat(neighbours[0]!.link)
      node.pause(1 + pause)
      node.feed({ _tag: "InputDrained", activity: [] })
      run(ring, gap, [])
    }
    node.heartbeat(neighbours[13]!.link)
    // The silence starts at one heartbeat with the probe, which is sent after 1.25 heartbeats.
    return run(ring, 4_000, [13]).checks[0]!.after - 250
  }

  it.for([
    ["the length of the pause, less a tenth of the time since", [400], 100, 1_550],
    ["the lengths of pauses that followed each other", [400, 600], 100, 1_950],
    ["suspectAfter at most, less a tenth of the time since", [1_000, 1_000, 1_000], 100, 2_700],
    ["nothing once the pause has faded", [400], 6_000, 1_250]
  ] as const)("delays its report by %s", ([, pauses, gap, silence]) => {
    expect(reportedAfter(pauses, gap)).toBe(silence)
  })
})

describe("a member that does not answer a probe", () => {
  /** The time from the probe until each event. The node has paused for `pause` milliseconds just before. */
  const eventsAfter = (size: number, pause: number) => {
    const ring = heardFromAll(size)
    const { neighbours, node } = ring
    node.pause(node.state.wakeAt - node.now + pause)
    node.feed({ _tag: "InputDrained", activity: [] })
    for (const { link } of neighbours) node.heartbeat(link)
    run(ring, 1_000, [], [])
    node.events()
    askAbout(ring, [9])
    const events: Record<string, number> = {}
    for (let after = 250; after <= 6_000; after += 250) {
      run(ring, 250, [9], [])
      for (const event of node.events()) events[event] = after
    }
    return events
  }

  it("is suspected later by an overloaded node of a large cluster, but is down at the same time", () => {
    expect(eventsAfter(20, 0)).toEqual({ "Suspected p09@host": 2_000, "Down(timeout) p09@host": 5_000 })
    expect(eventsAfter(20, 2_000)).toEqual({ "Suspected p09@host": 3_500, "Down(timeout) p09@host": 5_000 })
  })

  it("is suspected after suspectAfter in a small cluster even under overload, because that costs little", () => {
    expect(eventsAfter(12, 2_000)).toEqual({ "Suspected p09@host": 2_000, "Down(timeout) p09@host": 5_000 })
  })
})

describe("a member that this node does not watch", () => {
  /**
   * The time for which this node runs until it probes that member, which has reported `links` links. After each second, this
   * node pauses for `pause` milliseconds.
   */
  const probedAfter = (pause: number, links = 16): number => {
    const ring = heardFromAll()
    const { neighbours, node } = ring
    const peers = neighbours.slice(0, links).map(({ instance, name }) => peer(name, { instance }))
    if (links > 0) node.frame(neighbours[16]!.link, { _tag: "Peers", peers })
    const start = node.now
    while (!run(ring, 1_000, []).probed.includes(16)) {
      if (pause === 0) continue
      node.pause(node.state.wakeAt - node.now + pause)
      node.feed({ _tag: "InputDrained", activity: [] })
    }
    return node.now - start - node.state.pausedFor
  }

  it("is probed after ten heartbeats", () => {
    expect(probedAfter(0)).toBeGreaterThanOrEqual(10_000)
    expect(probedAfter(0)).toBeLessThanOrEqual(11_000)
  })

  it("is probed less often while this node is overloaded, but within 30 s", () => {
    expect(probedAfter(500)).toBeGreaterThan(20_000)
    expect(probedAfter(500)).toBeLessThanOrEqual(30_000)
  })

  it.for([0, 15])("is probed on time by an overloaded node if it reports %i links, too few for a ring", (links) => {
    // Pauses take up at least a third of the ten seconds.
    expect(probedAfter(500, links)).toBeLessThanOrEqual(8_000)
  })
})

describe("a watcher whose probes are answered late", () => {
  /** The time from the last byte of a member until it is reported, after these other members have answered after `delay`. */
  const reportedAfter = (late: ReadonlyArray<number>, delay: number, times = 1): number => {
    const ring = heardFromAll()
    run(ring, 2_000, [])
    for (let time = 0; time < times; time++) {
      const slow = late.map((index) => index + time)
      askAbout(ring, slow)
      run(ring, delay, slow)
      for (const index of [...slow, 13]) ring.node.heartbeat(ring.neighbours[index]!.link)
    }
    return run(ring, 4_000, [13]).checks[0]!.after
  }

  it("reports without delay if the answers took less than a quarter of a heartbeat", () => {
    expect(reportedAfter([14, 15, 16, 17], 200)).toBe(1_500)
  })

  it("hardly delays its report after one late answer, however late it was", () => {
    expect([reportedAfter([14], 300), reportedAfter([14], 1_800)]).toEqual([1_650, 1_650])
  })

  it("counts late answers that arrive together as one", () => {
    expect(reportedAfter([14, 15, 16, 17], 300)).toBe(1_650)
  })

  it("delays its report further if answers are late again and again", () => {
    expect(reportedAfter([14], 300, 4)).toBe(2_250)
  })
})

describe("a member that is asked to confirm its metadata", () => {
  it("is suspected after suspectAfter if it does not answer, even though this node does not watch it", () => {
    const ring = heardFromAll()
    ring.node.feed({ _tag: "Confirm", name: ring.neighbours[16]!.name, since: ring.node.now })
    run(ring, 3_000, [16])
    expect(ring.node.events()).toEqual(["Suspected p16@host"])
  })
})

describe("the heartbeats of watched members", () => {
  it("postpone their probes, so that the node wakes only for its own heartbeats", () => {
    const { neighbours, node } = heardFromAll()
    let wakes = 0
    for (let quarter = 0; quarter < 32; quarter++) {
      const until = node.now + 250
      for (; node.state.wakeAt <= until; wakes++) node.pass(node.state.wakeAt - node.now)
      node.pass(until - node.now)
      node.heartbeat(neighbours[watched[quarter % 4]!]!.link)
    }
    expect(wakes).toBeLessThanOrEqual(9)
  })
})
