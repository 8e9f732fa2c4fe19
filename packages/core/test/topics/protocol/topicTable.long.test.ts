import { assert, describe, it } from "@effect/vitest"
import { getHeapStatistics, setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { Exchange, type Host } from "../../../src/topics/protocol/exchange.ts"
import {
  encodeFrame,
  encodeFingerprints,
  encodeMessage,
  encodeWish,
  headLength
} from "../../../src/topics/protocol/frames.ts"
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

it("a node keeps the full filters of 100 peers within the budget for mutes", () => {
  const exchange = new Exchange(host, limits, makeBudgets(topicTableBytes))
  const records = Array.from({ length: 256 }, (_, group) =>
    encodeFingerprints("only", group, "€".repeat(limits.maxFingerprints))
  )
  const length = records.reduce((sum, record) => sum + record.length, headLength)
  const frame = encodeFrame({ pair: 7, previous: 0, number: 1, read: 0 }, records, length)
  const before = usedBytes()
  for (let peer = 0; peer < 100; peer++) {
    exchange.onPeer(`n${peer}`, 7)
    exchange.receive(`n${peer}`, frame)
  }
  assert.closeTo(usedBytes() - before, topicTableBytes / 2, 3 * 2 ** 20)
  assert.isTrue(exchange.hasRoom)
})

it("100,000 subscriptions take little more memory while they wait for the greetings of 29 peers", () => {
  const kept: Array<Exchange> = []
  const bytesWith = (peers: number) => {
    const exchange = new Exchange(host, limits, makeBudgets(topicTableBytes))
    kept.push(exchange)
    for (let peer = 0; peer < peers; peer++) exchange.onPeer(`n${peer}`, 7)
    let ready = 0
    const listener = { onReady: () => void ready++, onMessage: () => {}, onGap: () => {} }
    const before = usedBytes()
    for (let user = 0; user < 100_000; user++) exchange.subscribe(`user/${user}`, listener)
    const bytes = usedBytes() - before
    for (let peer = 0; peer < peers; peer++) {
      assert.strictEqual(ready, 0)
      exchange.receive(`n${peer}`, encodeFrame({ pair: 7, previous: 0, number: 1, read: peer + 1 }, [], headLength))
    }
    assert.strictEqual(ready, 100_000)
    return bytes
  }
  assert.isBelow(bytesWith(29), 1.5 * bytesWith(0))
})
