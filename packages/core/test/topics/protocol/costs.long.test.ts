/** Counts the frames that sustained traffic takes among real exchanges, beside those of sending every message to every node. */
import { assert, it } from "@effect/vitest"
import { seeds, sized } from "@gc/harness/size"
import { Exchange } from "../../../src/topics/protocol/exchange.ts"
import { encodeMessage } from "../../../src/topics/protocol/frames.ts"
import { filterBytes, limits } from "../../../src/topics/protocol/limits.ts"
import { seeded } from "../../protocol/random.ts"

interface Traffic {
  readonly nodes: number
  /** Each topic has two subscribers. */
  readonly topics: number
  /** For each turn that publishes, the subscriptions to new, silent topics. They come in phases of `phase` turns. */
  readonly subscribes: number
  readonly phase?: number
  readonly perTurn?: number
  readonly bytes?: number
  /** The milliseconds between two turns. */
  readonly interval?: number
  readonly turns: number
}

/** Returns the frames for each turn of the second half. */
const framesOf = (traffic: Traffic, seed = 1, allowsFilters = true): number => {
  const { bytes = 1, interval = 1, perTurn = 1, phase = 1, subscribes, topics, turns } = traffic
  const random = seeded(seed)
  const tasks: Array<() => void> = []
  const timers: Array<readonly [number, () => void]> = []
  const soon = (action: () => void) => void tasks.push(action)
  const settle = () => {
    for (const task of tasks) task()
    tasks.length = 0
  }
  let [frames, now, received, owed] = [0, 0, 0, 0]
  const nodes: Array<Exchange> = Array.from({ length: traffic.nodes }, (_, index) => {
    const self = String(index)
    const send = (to: string, frame: Uint8Array) => {
      if (to !== self) frames++
      soon(() => nodes[Number(to)]!.receive(self, frame))
      return true
    }
    const after = (millis: number, action: () => void) => void timers.push([now + millis, action])
    const host = {
      self,
      now: () => now,
      after,
      nextTurn: soon,
      send,
      later: (_: string, action: () => void) => soon(action),
      hurry() {}
    }
    return new Exchange(
      host,
      { ...limits, filterAfter: allowsFilters ? limits.filterAfter : Infinity, turnBytes: Infinity },
      { bytes: filterBytes }
    )
  })
  const listener = { onReady: () => {}, onMessage: () => void received++, onGap: () => assert.fail("a gap") }
  for (let index = 0; index < 2 * topics; index++) random.pick(nodes).subscribe(`topic/${index % topics}`, listener)
  for (const node of nodes) for (const peer of nodes.keys()) node.onPeer(String(peer), 7)
  settle()
  const payload = "m".repeat(bytes)
  for (let turn = 0; turn < turns; turn++) {
    if (turn === turns / 2) frames = 0
    for (owed += subscribes; owed >= 1 && turn % phase === 0; owed--) {
      random.pick(nodes).subscribe(`silent/${random.int(1e9)}`, listener)()
      settle()
    }
    const publisher = random.pick(nodes)
    for (let count = 0; count < perTurn; count++) {
      const topic = `topic/${random.int(topics - 1)}`
      publisher.publish(topic, encodeMessage(Buffer.from(topic), payload, bytes))
    }
    settle()
    now += interval
    while (timers[0] !== undefined && timers[0][0] <= now) timers.shift()![1]()
    settle()
  }
  assert.strictEqual(received, 2 * turns * perTurn)
  return frames / (turns / 2)
}

it.for([
  ["a topic for each user", { nodes: 10, topics: 3_000, subscribes: 0.01, turns: 20_000 }, 2.3],
  ...sized([], [["a topic for each user", { nodes: 30, topics: 3_000, subscribes: 0.01, turns: 60_000 }, 2.3]]),
  ["busy rooms", { nodes: 10, topics: 60, subscribes: 0, turns: 10_000 }, 1.85],
  [
    "busy rooms beside a short subscription for ten messages",
    { nodes: 10, topics: 60, subscribes: 0.1, turns: 100_000 },
    2.5
  ],
  [
    "busy rooms beside a short subscription for each message",
    { nodes: 10, topics: 60, subscribes: 1, turns: 60_000 },
    4.5
  ]
] as const)("a message takes few frames with %s: %o", ([name, traffic, most]) => {
  const frames = framesOf(traffic)
  process.stdout.write(`${name}: ${frames.toFixed(2)} frames among ${traffic.nodes} nodes\n`)
  assert.isAtMost(frames, most)
})

// Between them, the brief seeds have every choice below.
it.for(seeds("1,3,4,6-9,11,21", 300))(
  "generated traffic takes at most 1.15 times the frames of a broadcast (seed %i)",
  (seed) => {
    const random = seeded(seed)
    const [bytes, perTurn] = random.pick([
      [1, 1],
      [1, 1],
      [1, 1],
      [100, 3],
      [100, 20],
      [sized(20_000, 100_000), 1]
    ] as const)
    const traffic = {
      nodes: random.pick([2, 3, 5]),
      topics: random.pick([1, 8, 60, 3_000]),
      subscribes: random.pick([0, 0.1, 0.5, 1, 2, 6]),
      phase: random.pick([1, 1, 20, 500]),
      interval: random.pick([1, 1, 100, 30_000]),
      bytes,
      perTurn,
      turns: 10_000
    }
    const ratio = framesOf(traffic, seed) / framesOf(traffic, seed, false)
    assert.isAtMost(ratio, 1.15, JSON.stringify(traffic))
  }
)

it.for([1_000_000, 3_000_000])("messages of %i bytes take fewer frames than a broadcast", (bytes) => {
  assert.isBelow(framesOf({ nodes: 10, topics: 60, subscribes: 0, bytes, turns: 300 }), 9)
})
