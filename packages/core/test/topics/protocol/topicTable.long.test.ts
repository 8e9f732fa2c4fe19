import { assert, describe, it } from "@effect/vitest"
import { getHeapStatistics, setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { Exchange, type Host } from "../../../src/topics/protocol/exchange.ts"
import { encodeFrame, encodeMessage, encodeWish, headLength } from "../../../src/topics/protocol/frames.ts"
import { limits, topicTableBytes } from "../../../src/topics/protocol/limits.ts"
import { makeBudgets } from "../../../src/topics/protocol/topicTable.ts"

setFlagsFromString("--expose-gc")
const collect: () => void = runInNewContext("gc")

const usedBytes = (): number => {
  collect()
  return getHeapStatistics().used_heap_size
}

const host: Host = { send: () => true, later: (_node, action) => action(), hurry: () => {} }

describe("a node with 300 peers and two names", () => {
  it.for([
    { kind: "short", prefix: "user/", perRound: 130 },
    // One character beyond Latin-1 makes V8 use two bytes for each.
    { kind: "long", prefix: "€".padEnd(240, "x"), perRound: 20 }
  ])("keeps at most 64 MiB for $kind topics that either side doesn't want", ({ perRound, prefix }) => {
    const budgets = makeBudgets(topicTableBytes)
    const exchanges = [new Exchange(host, limits, budgets), new Exchange(host, limits, budgets)]
    const peers = Array.from({ length: 300 }, (_, index) => `n${index}`)
    for (const exchange of exchanges) for (const peer of peers) exchange.onPeer(peer, 7)
    const before = usedBytes()
    let most = 0
    for (let round = 0; round < 8; round++) {
      const topics = Array.from({ length: perRound }, (_, index) => `${prefix}${round * perRound + index}`)
      const records = topics.flatMap((topic) => [encodeMessage(Buffer.from(topic), "1", 1), encodeWish("mute", topic)])
      const length = records.reduce((sum, record) => sum + record.length, headLength)
      const frame = encodeFrame({ pair: 7, previous: round, number: round + 1, read: 1 }, records, length)
      for (const exchange of exchanges) for (const peer of peers) exchange.receive(peer, frame)
      most = Math.max(most, usedBytes() - before)
    }
    assert.strictEqual(exchanges[0]!.counts.unwanted, 8 * perRound * peers.length)
    assert.isBelow(most, 64 * 2 ** 20)
  })
})
