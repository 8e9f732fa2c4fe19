import { assert, describe, it, vi } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { Link, type LinkListener } from "../../../../src/cluster/internal/link/link.ts"
import { Pacer, type Timing } from "../../../../src/cluster/internal/link/pacer.ts"
import { setDirectSender } from "../../../../src/transport/internal/fastPath.ts"
import { costOf } from "../../../protocol/channel/sendModel.ts"
import type { Connection } from "../../../../src/transport/Transport.ts"
import { seeded } from "../../../protocol/random.ts"

const nothing = (): void => {}

const deaf: LinkListener = {
  now: () => 0,
  onControl: nothing,
  onMessage: nothing,
  onDelivered: nothing,
  onStopped: nothing,
  onViolation: nothing
}

interface Sent {
  readonly channel: string
  readonly turn: number
  readonly at: number
}

const microtasks = async (): Promise<void> => {
  for (let count = 0; count < 5; count++) await Promise.resolve()
}

/** A node with real links, whose clock only moves when the test says so, or by `writeTime` milliseconds in each write. */
const nodeWith = async (linkCount: number, writeTime = 0, turnTime = 0.01) => {
  let [now, turn] = [0, 0]
  const timers = new Set<{ readonly at: number; readonly action: () => void }>()
  const after: Timing["after"] = (millis, action) => {
    const timer = { at: now + millis, action }
    timers.add(timer)
    return () => void timers.delete(timer)
  }
  const timing: Timing = { now: () => now, after, nextTurn: (action) => after(turnTime, action) }
  const sent: Array<Sent> = []
  /** For each link, the messages of each write. */
  const writes = Array.from({ length: linkCount }, (): Array<Array<Sent>> => [])
  const delays: Array<number> = []
  const links = writes.map((own) => {
    const send: Connection["send"] = () => Effect.never
    setDirectSender(send, {
      room: () => Infinity,
      trySend: (batch) => {
        const bodies = batch.flatMap((frame) => (frame instanceof Uint8Array ? [] : frame.slice(1)))
        const messages = bodies.flatMap((body) => sent[Buffer.from(body).readUInt32BE()] ?? [])
        if (messages.length > 0) own.push(messages)
        for (const { at } of messages) delays.push(now - at)
        now += writeTime
        return true
      }
    })
    const connection: Connection = {
      remote: "test://",
      remoteHost: Option.none(),
      proof: { _tag: "Plain" },
      receive: Effect.never,
      send,
      bytesReceived: () => 0,
      limitFrames: nothing
    }
    const link = new Link(1, connection, deaf, 1_000_000)
    link.startWriter(nothing)
    for (const channel of ["topics", "broadcasts", "calls"]) {
      const messages = [Buffer.alloc(4, 255)]
      link.send(channel, { messages, cost: costOf(messages), settle: undefined, cancel: undefined })
    }
    return link
  })
  await microtasks()
  const make = (channel: string, size = 4): ReadonlyArray<Uint8Array> => {
    const bytes = Buffer.alloc(size)
    bytes.writeUInt32BE(sent.push({ channel, turn, at: now }) - 1)
    return [bytes]
  }
  const [ofTopics, ofBroadcasts] = [new Pacer(timing), new Pacer(timing)]
  const queues = links.map((): Array<Uint8Array> => [])
  /** Like topics, this keeps its messages until the pacer asks for them. */
  const publish = (size?: number): void => {
    const messages = make("topics", size)
    ofTopics.onMessage(costOf(messages))
    links.forEach((link, index) => {
      const queue = queues[index]!
      if (queue.push(...messages) > 1) return
      ofTopics.later(link, () => assert.isTrue(link.trySend("topics", [...queue], costOf(queue.splice(0)), undefined)))
    })
  }
  /** Like a channel, this queues its message on the links immediately. */
  const broadcast = (size?: number): void => {
    const messages = make("broadcasts", size)
    const cost = costOf(messages)
    ofBroadcasts.onMessage(cost)
    for (const link of links) {
      const method = ofBroadcasts.hold(link) ? "tryQueue" : "trySend"
      assert.isTrue(link[method]("broadcasts", messages, cost, undefined))
    }
  }
  const call = (index: number): Sent => {
    const messages = make("calls")
    links[index]!.trySend("calls", messages, costOf(messages), undefined)
    return sent.at(-1)!
  }
  /** Ends the turn, and lets time pass. */
  const pass = async (millis: number): Promise<void> => {
    turn++
    await microtasks()
    const until = now + millis
    for (;;) {
      const [timer] = [...timers].filter(({ at }) => at <= until).toSorted((a, b) => a.at - b.at)
      if (timer === undefined) break
      timers.delete(timer)
      now = Math.max(now, timer.at)
      timer.action()
      await microtasks()
    }
    now = Math.max(now, until)
  }
  const isWritten = (): boolean => writes[0]!.at(-1)?.at(-1) === sent.at(-1)
  return { broadcast, call, delays, isWritten, links, now: () => now, pass, publish, sent, timers, writes }
}

const longest = (delays: ReadonlyArray<number>): number => delays.reduce((a, b) => Math.max(a, b))

describe("links with any mix of traffic", () => {
  it("write every message once, within about 6 ms, and before whatever a later turn sends on another channel", async () => {
    let sharedWrites = 0
    for (let seed = 1; seed <= 40; seed++) {
      const random = seeded(seed)
      const node = await nodeWith(random.pick([1, 3, 30]))
      const pace = random.pick([0.02, 0.3, 2])
      const calls = node.links.map((): Array<Sent> => [])
      let usual = node.publish
      for (let step = 0; step < 150; step++) {
        if (random.int(19) === 0) usual = random.pick([node.publish, node.broadcast])
        const index = random.int(node.links.length - 1)
        const call = (): void => void calls[index]!.push(node.call(index))
        const actions = [usual, node.publish, node.broadcast, call]
        do (random.int(4) > 0 ? usual : random.pick(actions))()
        while (random.int(4) === 0)
        await node.pass((random.int(100) * pace) / 100)
      }
      // Half of the runs end as an exit does, without another timer or microtask.
      if (seed % 2 === 0) await node.pass(6.1)
      else for (const link of node.links) link.flush()
      assert.isAtMost(longest(node.delays), 6.1, `seed ${seed}`)
      node.writes.forEach((writes, index) => {
        const written = writes.flat()
        for (const channel of ["topics", "broadcasts", "calls"]) {
          const expected = channel === "calls" ? calls[index]! : node.sent.filter((each) => each.channel === channel)
          const actual = written.filter((each) => each.channel === channel)
          assert.isTrue(actual.length === expected.length && actual.every((each, at) => each === expected[at]))
        }
        const turns = written.map(({ turn }) => turn)
        assert.isTrue(
          turns.every((turn, at) => turn >= (turns[at - 1] ?? 0)),
          `seed ${seed}`
        )
        // The peer reads the channels of one write in any order, so a write that spans turns may only contain one.
        for (const write of writes.filter((each) => each[0]!.turn !== each.at(-1)!.turn)) {
          sharedWrites++
          assert.lengthOf(new Set(write.map(({ channel }) => channel)), 1, `seed ${seed}`)
        }
      })
    }
    assert.isAbove(sharedWrites, 1_000)
  })
})

describe("a pacer that is imported while an app's tests use fake timers", () => {
  it.for([
    { hold: "until the event loop brings no more messages", links: 100 },
    { hold: "for a planned time", links: 1_000 }
  ])("still ends a hold that lasts $hold", async ({ links }, { onTestFinished }) => {
    onTestFinished(() => void vi.useRealTimers())
    vi.useFakeTimers()
    // The query makes this a new copy of the module.
    const copy: { Pacer: typeof Pacer } = await import(`../../../../src/cluster/internal/link/pacer.ts?${links}`)
    const pacer = new copy.Pacer()
    await new Promise<void>((resolve) => {
      let isHeld = false
      const all = Array.from({ length: links }, () => ({
        hold: () => (isHeld = true),
        endHold: () => isHeld && resolve()
      }))
      const send = async (): Promise<void> => {
        pacer.onMessage(1)
        if (all.filter((link) => pacer.hold(link)).length > 0) return
        await microtasks()
        return send()
      }
      void send()
    })
    assert.strictEqual(vi.getTimerCount(), 0)
  })
})

describe.for(["publish", "broadcast"] as const)("the pacer, which delays writes to combine them, with %s", (method) => {
  const repeat = async (node: Awaited<ReturnType<typeof nodeWith>>, count: number, interval: number) => {
    for (let index = 0; index < count; index++) {
      node[method]()
      await node.pass(interval)
    }
  }

  it.for([
    { links: 2, interval: 0.7, writeTime: 0.02 },
    { links: 10, interval: 2, writeTime: 0.02 },
    { links: 10, interval: 1.3, writeTime: 0.08 },
    { links: 30, interval: 3.3, writeTime: 0 },
    { links: 200, interval: 5, writeTime: 0 }
  ])("delays no message to $links links, $interval ms apart, if a write takes $writeTime ms", async (given) => {
    const node = await nodeWith(given.links, given.writeTime)
    await repeat(node, 100, given.interval)
    assert.lengthOf(node.writes[0]!, 100)
  })

  it.for([
    { links: 30, interval: 0.05 },
    { links: 30, interval: 0.2 },
    { links: 9, interval: 1 }
  ])("writes to $links links about every 4 ms if messages are $interval ms apart", async ({ interval, links }) => {
    const node = await nodeWith(links)
    await repeat(node, 20, interval)
    const before = node.writes[0]!.length
    await repeat(node, 60 / interval, interval)
    assert.closeTo(node.writes[0]!.length - before, 13, 2)
  })

  it("writes a message immediately once a burst has ended", async () => {
    const node = await nodeWith(30)
    await repeat(node, 100, 0.5)
    await node.pass(7)
    await repeat(node, 1, 0)
    assert.isTrue(node.isWritten())
    await node.pass(0.1)
    assert.strictEqual(node.timers.size, 0)
  })

  it("combines the messages of a tight loop into fewer writes, even if writes are slow", async () => {
    const node = await nodeWith(2, 5)
    await repeat(node, 100, 0.01)
    assert.isBelow(node.writes[0]!.length, 60)
  })

  it("combines the messages of consecutive turns, even if each turn takes a millisecond", async () => {
    const node = await nodeWith(10, 0, 1)
    await repeat(node, 100, 1)
    assert.isBelow(node.writes[0]!.length, 35)
  })

  it("delays no message of an app that blocks the event loop for 100 ms after each", async () => {
    const node = await nodeWith(10, 0, 100)
    await repeat(node, 20, 100)
    assert.lengthOf(node.writes[0]!, 20)
    assert.strictEqual(longest(node.delays), 0)
  })

  it.for([
    { links: 2, limit: 3 },
    { links: 300, limit: 6 }
  ])("holds no message to $links links for more than $limit ms, whenever a burst ends", async ({ limit, links }) => {
    const random = seeded(links)
    const node = await nodeWith(links)
    for (let burst = 0; burst < 12; burst++) {
      await repeat(node, 15 + random.int(30), random.pick([0.005, 0.05, 0.3]))
      await node.pass(200)
    }
    assert.isTrue(node.isWritten())
    assert.closeTo(longest(node.delays), limit, 0.1)
  })

  it("stops looking at the turns after lone messages, and still notices when every turn brings one", async () => {
    const node = await nodeWith(10, 0, 1)
    let looks = 0
    for (let count = 0; count < 80; count++) {
      await repeat(node, 1, 0)
      looks += node.timers.size
      await node.pass(10)
    }
    assert.isBelow(looks, 20)
    await repeat(node, 100, 1)
    assert.isBelow(node.writes[0]!.length - 80, 45)
  })

  it.for([0.01, 0.5, 3])(
    "holds no message to 300 links for more than 6 ms if messages are %d ms apart",
    async (interval) => {
      const node = await nodeWith(300)
      await repeat(node, Math.min(500, 30 / interval), interval)
      await node.pass(6.1)
      assert.isTrue(node.isWritten())
      assert.closeTo(longest(node.delays), 5, 1.1)
    }
  )

  it("keeps combining the messages of 1,000 requests a second that arrive at random", async () => {
    const random = seeded(1)
    const node = await nodeWith(30)
    for (let count = 0; count < 2_000; count++) await repeat(node, 1, -Math.log((1 + random.int(999)) / 1_000))
    assert.isBelow(node.writes[0]!.length, 600)
  })

  it("delays hardly any of 300 requests a second that arrive at random", async () => {
    const random = seeded(1)
    const node = await nodeWith(10)
    for (let count = 0; count < 2_000; count++) await repeat(node, 1, -Math.log((1 + random.int(999)) / 1_000) / 0.3)
    assert.isBelow(node.delays.filter((delay) => delay > 0.1).length, 0.02 * node.delays.length)
  })

  it.for([9, 30])("costs an app that keeps waiting for answers over %d links less than a hundredth", async (links) => {
    const node = await nodeWith(links)
    for (let round = 0; round < 3_000; round++) {
      await repeat(node, 1, 0)
      while (!node.isWritten()) await node.pass(0.1)
      await node.pass(1.5)
    }
    assert.isBelow(node.now(), 1.01 * 3_000 * 1.5)
  })

  it("stops delaying once 64 KiB are waiting", async () => {
    const node = await nodeWith(30)
    await repeat(node, 9, 0.1)
    assert.isFalse(node.isWritten())
    node[method](64 * 1024)
    await node.pass(0)
    assert.isTrue(node.isWritten())
  })

  it.for([2, 9, 30])("delays an app by less than a tenth if it waits for the answers of %d links", async (links) => {
    for (let seed = 1; seed <= 6; seed++) {
      const random = seeded(seed)
      const [atOnce, roundTrip] = [random.pick([1, 2, 5]), 0.5 + random.int(10) / 10]
      const node = await nodeWith(links)
      for (let round = 0; round < 300; round++) {
        await repeat(node, atOnce, 0.06)
        while (!node.isWritten()) await node.pass(0.1)
        await node.pass(roundTrip)
      }
      assert.isBelow(node.now(), 1.1 * 300 * (atOnce * 0.06 + roundTrip), `seed ${seed}`)
    }
  })
})
