import { assert, it } from "@effect/vitest"
import { sized } from "@gc/harness/size"
import { Exchange } from "../../../src/topics/protocol/exchange.ts"
import { encodeMessage } from "../../../src/topics/protocol/frames.ts"
import { limits, topicTableBytes } from "../../../src/topics/protocol/limits.ts"
import { makeBudgets } from "../../../src/topics/protocol/topicTable.ts"
import { seeded } from "../../protocol/random.ts"

const { maxFrames, size } = sized({ size: 30, maxFrames: 3 }, { size: 300, maxFrames: 10 })

it(`a sparse message among ${size} nodes needs at most ${maxFrames} frames, with a subscribe for 100 messages`, () => {
  const random = seeded(1)
  const tasks: Array<() => void> = []
  const soon = (action: () => void) => void tasks.push(action)
  const settle = () => {
    for (const task of tasks) task()
    tasks.length = 0
  }
  let [frames, received] = [0, 0]
  const nodes: Array<Exchange> = Array.from({ length: size }, (_, index) => {
    const self = String(index)
    const send = (to: string, frame: Uint8Array) => {
      if (to !== self) frames++
      soon(() => nodes[Number(to)]!.receive(self, frame))
      return true
    }
    const host = { send, later: (_to: string, action: () => void) => soon(action), hurry: () => {} }
    const sparseHost = { self, isLinked: (to: string) => to !== self, soon, after: () => {} }
    return new Exchange(host, limits, makeBudgets(topicTableBytes), sparseHost)
  })
  const listener = { onReady: () => {}, onMessage: () => void received++, onGap: () => assert.fail("a gap") }
  const subscribe = (user: number) => random.pick(nodes).subscribe(`user/${user}`, listener)
  const publish = (node: Exchange, topic: string) => {
    node.publish(topic, encodeMessage(Buffer.from(topic), "1", 1))
    settle()
  }
  const ends = Array.from({ length: 6_000 }, (_, index) => subscribe(index % 3_000))
  for (const node of nodes) for (const peer of nodes.keys()) node.onPeer(String(peer), 7)
  for (const node of nodes) publish(node, "nobody")

  frames = 0
  const messages = 30_000
  for (let message = 0; message < messages; message++) {
    if (message % 100 === 0) {
      // A user moves to another node.
      ends[message / 100]!()
      subscribe(message / 100)
      settle()
    }
    publish(random.pick(nodes), `user/${random.int(2_999)}`)
  }
  process.stdout.write(`Sparse topics: ${(frames / messages).toFixed(2)} frames for a message among ${size} nodes\n`)
  assert.strictEqual(received, 2 * messages)
  assert.isAtMost(frames / messages, maxFrames)
})
