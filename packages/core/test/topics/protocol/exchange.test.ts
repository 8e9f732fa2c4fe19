import { assert, describe, it } from "@effect/vitest"
import { Exchange } from "../../../src/topics/protocol/exchange.ts"
import {
  decodeFrame,
  encodeFrame,
  encodeFingerprints,
  encodeMessage,
  encodeWish
} from "../../../src/topics/protocol/frames.ts"
import { deliveryCost, type Limits, limits, topicTableBytes } from "../../../src/topics/protocol/limits.ts"
import { makeBudgets, TopicBudget, TopicTable } from "../../../src/topics/protocol/topicTable.ts"
import { seeded } from "../../protocol/random.ts"
import { runModel } from "./model.ts"

describe("topics on a network with faults", () => {
  it("deliver each message in order or report a gap, and eventually stop sending", () => {
    const runs = Array.from({ length: 400 }, (_, seed) => runModel(seed + 1))
    for (const key of ["messages", "gaps", "dropped"] as const) {
      const total = runs.reduce((sum, run) => sum + run[key], 0)
      assert.isAbove(total, 500, key)
    }
  })
})

/** An exchange with one peer, `b`, which the test plays. */
const withPeer = (own: Partial<Limits> = {}, budgets = makeBudgets(topicTableBytes)) => {
  const tasks: Array<() => void> = []
  const sent: Array<Uint8Array> = []
  const link = { hasRoom: true, resume: () => {} }
  const send = (_node: string, frame: Uint8Array, done: () => void) => {
    sent.push(frame)
    link.resume = done
    return link.hasRoom
  }
  const hurried: Array<string> = []
  const exchange = new Exchange(
    { send, later: (_node, action) => void tasks.push(action), hurry: (node) => void hurried.push(node) },
    { ...limits, ...own },
    budgets
  )
  exchange.onPeer("b", 7)
  const flush = () => {
    for (const task of tasks.splice(0)) task()
    return sent.splice(0).flatMap((bytes) => {
      const frame = decodeFrame(bytes)
      return frame.ok ? [frame.value] : []
    })
  }
  let number = 0
  const receive = (records: Array<Uint8Array>, head: object = {}) => {
    const length = records.reduce((sum, record) => sum + record.length, 22)
    const frame = encodeFrame({ pair: 7, previous: number, number: ++number, read: 1, ...head }, records, length)
    return exchange.receive("b", frame)
  }
  const events: Array<string> = []
  const subscribe = (topic: string) =>
    exchange.subscribe(topic, {
      onReady: () => void events.push("ready"),
      onMessage: (_from, payload) => void events.push(String(payload)),
      onGap: (from) => void events.push(`gap ${from}`)
    })
  const publish = (topic: string, text = "1") => exchange.publish(topic, message(topic, text))
  flush()
  return { exchange, events, flush, hurried, link, publish, receive, subscribe }
}

const message = (topic: string, text = "1") => encodeMessage(Buffer.from(topic), text, text.length)

describe("a node's topic exchange with many subscriptions", () => {
  it("pauses when a turn's delivery budget is used up, without changing what it delivers", () => {
    for (let seed = 1; seed <= 100; seed++) {
      const run = (perTurn: number) => {
        const random = seeded(seed)
        const { exchange } = withPeer({ turnBytes: perTurn * (1 + deliveryCost) })
        const seen: Array<string> = []
        const subscribe = (topic: string, name: number): void => {
          const onMessage = (_from: string, payload: string | Uint8Array): void => {
            seen.push(`${payload[0]} ${name}`)
            if (random.int(9) === 0) subscribe(topic, seen.length + 100)
            if (random.int(9) === 0) end()
          }
          const end = exchange.subscribe(topic, { onReady: () => {}, onGap: () => {}, onMessage })
        }
        for (let name = 0; name < 12; name++) subscribe(random.pick(["x", "y"]), name)
        const records = Array.from({ length: 8 }, (_, number) =>
          encodeMessage(Buffer.from(random.pick(["x", "y", "z"])), Uint8Array.of(number), 1)
        )
        const length = records.reduce((sum, record) => sum + record.length, 22)
        const frame = encodeFrame({ pair: 7, previous: 0, number: 1, read: 1 }, records, length)
        exchange.receive("b", frame)
        // The exchange has only borrowed these bytes.
        frame.fill(255)
        let pauses = 0
        for (; exchange.isPaused; pauses++) exchange.onTurn()
        const repeats = seen.length - new Set(seen.map((each) => each[0])).size
        assert.strictEqual(pauses, Math.floor(repeats / perTurn))
        assert.strictEqual(exchange.repeatedBytes, (repeats % perTurn) * (1 + deliveryCost))
        exchange.onTurn()
        assert.deepStrictEqual([exchange.repeatedBytes, exchange.counts.received], [0, 8])
        return seen
      }
      assert.deepStrictEqual(run(1 + (seed % 7)), run(1_000))
    }
  })
})

describe("a node's topic exchange with a peer", () => {
  it("asks to send greetings, mute requests and replies promptly, but not published messages", () => {
    const { hurried, publish, receive } = withPeer({ muteAfter: 1 })
    assert.deepStrictEqual(hurried.splice(0), ["b"])
    receive([])
    assert.deepStrictEqual(hurried.splice(0), ["b"])
    publish("x")
    assert.deepStrictEqual(hurried, [])
    receive([message("x")])
    assert.deepStrictEqual(hurried, ["b"])
  })

  it("asks the peer to mute a topic after 4 messages without a subscriber, and after 1,024 more", () => {
    const { exchange, flush, receive } = withPeer()
    const mutedAt: Array<number> = []
    for (let count = 1; count <= 1_100; count++) {
      receive([message("x")])
      if (flush().some(({ wishes }) => wishes.length > 0)) mutedAt.push(count)
    }
    assert.deepStrictEqual(mutedAt, [4, 1_028])
    assert.deepStrictEqual(exchange.counts, { published: 0, received: 1_100, unwanted: 1_100, dropped: 0 })
  })

  it("sends nothing on a topic that the peer has muted, and remembers at most maxTopics of them", () => {
    const { flush, publish, receive } = withPeer({ maxTopics: 2 })
    const sentTopics = () => {
      for (const topic of ["x", "y", "z"]) publish(topic)
      return flush().flatMap(({ messages }) => messages.map(({ topic }) => topic))
    }
    receive(["x", "y", "z"].map((topic) => encodeWish("mute", topic)))
    assert.deepStrictEqual(sentTopics(), ["z"])
    receive([encodeWish("unmute", "x")])
    assert.deepStrictEqual(sentTopics(), ["x", "z"])
    receive([encodeWish("unmute", "")])
    assert.deepStrictEqual(sentTopics(), ["x", "y", "z"])
  })

  it("unmutes all topics when more than maxTopics arrive without a subscriber", () => {
    const { flush, receive } = withPeer({ maxTopics: 2 })
    const wishesAfter = (topic: string) => {
      receive([message(topic)])
      return flush().flatMap(({ wishes }) => wishes)
    }
    assert.deepStrictEqual(["x", "y", "x", "z"].map(wishesAfter), [[], [], [], [{ kind: "unmute", topic: "" }]])
  })

  it("unmutes the topics of a name that fills the node's budget, and keeps those of a name with few", () => {
    const budgets = makeBudgets(4_000)
    const [few, many, last] = [withPeer({}, budgets), withPeer({}, budgets), withPeer({}, budgets)]
    few.receive([message("x")])
    many.receive("abcdefghijkl".split("").map((topic) => message(topic)))
    const wishes = () => [few, many, last].map(({ flush }) => flush().flatMap((frame) => frame.wishes))
    assert.deepStrictEqual(wishes(), [[], [], []])
    last.receive([message("x")])
    assert.deepStrictEqual(wishes(), [[], [{ kind: "unmute", topic: "" }], []])
  })

  it("gives the memory of a peer's topics back when the peer is gone", () => {
    const budgets = makeBudgets(4_000)
    const [gone, other] = [withPeer({}, budgets), withPeer({}, budgets)]
    const fill = ({ receive }: typeof gone, topics: string) =>
      receive(topics.split("").flatMap((topic) => [message(topic), encodeWish("mute", topic)]))
    fill(gone, "abcdefg")
    gone.exchange.onGone("b")
    fill(other, "abcdefghijklm")
    other.publish("a")
    assert.isEmpty(other.flush().flatMap(({ messages, wishes }) => [...messages, ...wishes]))
  })

  it("makes a subscription to a muted topic wait until the peer confirms the unmute", () => {
    const { events, flush, receive, subscribe } = withPeer()
    receive("xxxxyyy".split("").map((topic) => message(topic)))
    subscribe("y")
    assert.deepStrictEqual(events.splice(0), ["ready"])
    subscribe("x")
    const asked = flush().at(-1)!.number
    receive([message("x", "early")], { read: asked - 1 })
    receive([message("x", "due")], { read: asked })
    assert.deepStrictEqual(events, ["ready", "due"])
  })

  it("stops waiting for a suspected peer, and reports a gap when that peer answers", () => {
    const { events, exchange, receive, subscribe } = withPeer()
    subscribe("x")
    exchange.setAlive("b", true)
    assert.deepStrictEqual(events, [])
    exchange.setAlive("b", false)
    receive([message("x")])
    assert.deepStrictEqual(events, ["ready", "gap b", "1"])
  })

  it("ignores a repeated frame, one for another run of the node, and one from a stranger", () => {
    const { events, exchange, receive, subscribe } = withPeer()
    subscribe("x")
    receive([message("x", "first")])
    receive([message("x", "again")], { previous: 0, number: 1 })
    receive([message("x", "stale")], { pair: 8 })
    exchange.onGone("b")
    receive([message("x", "stranger")])
    assert.deepStrictEqual(events, ["ready", "first", "gap b"])
  })

  it("skips a malformed frame completely, and reports a gap with the next one", () => {
    const { events, receive, subscribe } = withPeer()
    subscribe("x")
    receive([])
    assert.strictEqual(receive([message("x", "lost"), Uint8Array.of(9, 0)]), "a record has the unknown kind 9")
    receive([message("x", "next")])
    assert.deepStrictEqual(events, ["ready", "gap b", "next"])
  })

  it("asks the publisher to wait for a slow peer, and drops the queue if the publisher goes on", () => {
    const { exchange, flush, link, publish } = withPeer({ highWater: 1_000, queueBytes: 2_000 })
    link.hasRoom = false
    publish("x")
    flush()
    const resumed: Array<string> = []
    // Each message counts 64 + 36 bytes, and their frame 64.
    const text = "m".repeat(29)
    const results = Array.from({ length: 18 }, () => publish("x", text))
    assert.strictEqual(results.indexOf(false), 9)
    assert.strictEqual(exchange.queuedBytes, 1_864)
    exchange.drain(() => resumed.push("cancelled"))()
    exchange.drain(() => resumed.push("kept"))
    assert.isTrue(publish("x", text))
    assert.deepStrictEqual([exchange.counts.dropped, exchange.queuedBytes, resumed.length], [18, 164, 0])
    link.resume()
    assert.deepStrictEqual([resumed, exchange.queuedBytes], [["kept"], 0])
  })

  it("checks the queue's size once for all drain calls that wait for the same level", () => {
    const { exchange, flush, publish } = withPeer()
    let [comparisons, resumed] = [0, 0]
    const level = { valueOf: () => (comparisons++, 0) } as number
    publish("x")
    for (let count = 0; count < 100; count++) exchange.drain(() => resumed++, level)
    assert.deepStrictEqual([comparisons, resumed], [100, 0])
    flush()
    assert.strictEqual(resumed, 100)
  })

  it("raises its queue limit for large messages, until the queue is empty or dropped", () => {
    const { exchange, flush, publish } = withPeer()
    const droppedAfter = (count: number, bytes: number) => {
      for (let index = 0; index < count; index++) publish("x", "m".repeat(bytes))
      return exchange.counts.dropped
    }
    assert.deepStrictEqual(
      [droppedAfter(7, 3_000_000), droppedAfter(2, 1_000_000), droppedAfter(9, 1_000_000)],
      [0, 0, 17]
    )
    assert.strictEqual(droppedAfter(1, 3_000_000), 17)
    flush()
    assert.strictEqual(droppedAfter(9, 1_000_000), 25)
  })

  it("doesn't make a publisher wait for the full queue of a suspected peer", () => {
    const { exchange, publish } = withPeer({ highWater: 10 })
    let resumed = 0
    assert.isFalse(publish("x"))
    assert.isFalse(exchange.hasRoom)
    exchange.drain(() => resumed++)
    exchange.setAlive("b", false)
    assert.isTrue(exchange.hasRoom)
    assert.deepStrictEqual([resumed, publish("x")], [1, true])
  })

  it("keeps its queue bounded for a peer that asks questions without reading the answers", () => {
    const { exchange, flush, link, receive } = withPeer({ queueBytes: 1_000 })
    link.hasRoom = false
    for (let count = 0; count < 100; count++) {
      receive([encodeWish("unmute", "x")])
      flush()
      assert.isAtMost(exchange.queuedBytes, 1_000)
    }
  })
})

describe("a node's record of unwanted topics", () => {
  it("changes without a reply for a mute, and with one for an unmute", () => {
    const { flush, receive } = withPeer()
    receive([])
    flush()
    receive([encodeWish("mute", "x")])
    assert.lengthOf(flush(), 0)
    receive([encodeWish("unmute", "x")])
    assert.lengthOf(flush(), 1)
  })

  it("takes room for a topic only once, however often it arrives", () => {
    const table = new TopicTable(new TopicBudget(1_000))
    table.add("rare")
    for (let count = 0; count < 100; count++) table.add("frequent")
    assert.deepStrictEqual([table.countOf("rare"), table.countOf("frequent")], [1, 100])
  })

  it("has room to replace a filter, even if a second one would not fit", () => {
    const { exchange, receive } = withPeer({}, makeBudgets(300))
    receive([encodeFingerprints("only", 0, "a"), encodeFingerprints("only", 0, "b")])
    assert.strictEqual(exchange.droppedFilters, 0)
    receive([encodeFingerprints("only", 1, "c")])
    assert.strictEqual(exchange.droppedFilters, 1)
  })
})

it("knows whether it has yet to deliver the frames that it has sent to itself", () => {
  const tasks: Array<() => void> = []
  const exchange: Exchange = new Exchange(
    {
      send: (node, frame) => exchange.receive(node, frame) === undefined,
      later: (_node, action) => void tasks.push(action),
      hurry: () => {}
    },
    limits,
    makeBudgets(topicTableBytes)
  )
  const states = [exchange.hasOwnFrames("a")]
  exchange.onPeer("a", 7)
  states.push(exchange.hasOwnFrames("a"))
  for (const task of tasks) task()
  assert.deepStrictEqual([...states, exchange.hasOwnFrames("a")], [false, true, false])
})
