import { assert, describe, it } from "@effect/vitest"
import * as Gossip from "@gc/discovery-gossip"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import { beaconOf, contextOf, freeGroup, type Group, key, type Tap, tap } from "./support/network.ts"
import { counts, run, type Running, textOf, untilLookup } from "./support/running.ts"

/** With this interval, a node sends only its first beacon and answers during a test. */
const slow = { interval: "1 minute" } as const

const start = Effect.fnUntraced(function* (name: string, options: Gossip.Options = slow, context = contextOf(name)) {
  const group: Group = yield* freeGroup
  const wire = yield* tap(group)
  const source = yield* Gossip.make({ ...group, ...options })
  const running = yield* run(source, context)
  yield* until("the first beacon", () => wire.packets.length > 0)
  return { group, wire, running, source }
})

/** Waits until all packets so far are processed, by sending the beacon of another peer and waiting for it. */
const untilProcessed = Effect.fnUntraced(function* (wire: Tap, running: Running) {
  const name = `last${running.lookups.length}`
  wire.send(beaconOf(name))
  yield* until(name, () => textOf(running.lookups.at(-1)).includes(name))
})

const junkOf = (node: string) => counts("gc_gossip_ignored_packets_total", "reason", `${node}@127.0.0.1`)

describe("peers", () => {
  it.live("have the names and addresses that they signed", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      wire.send(beaconOf("b", { addresses: ["tcp://10.0.0.2:1", "ws://10.0.0.2:2/gc"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://10.0.0.2:1, b@127.0.0.1 at ws://10.0.0.2:2/gc")
      wire.send(beaconOf("c", { addresses: [] }))
      wire.send(beaconOf("d", { addresses: ["tcp://10.0.0.4:1"] }))
      yield* until("d", () => textOf(running.lookups.at(-1)).includes("d@"))
      assert.notInclude(textOf(running.lookups.at(-1)), "c@127.0.0.1", "a node without an address cannot be dialed")
    })
  )

  it.live("are reported only when they change", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      for (let round = 0; round < 20; round++) wire.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://h:1")
      for (let round = 0; round < 20; round++) wire.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* untilProcessed(wire, running)
      assert.lengthOf(running.lookups, 2)
      wire.send(beaconOf("b", { addresses: ["tcp://h:2"] }))
      yield* until("the new address", () => textOf(running.lookups.at(-1)).includes("b@127.0.0.1 at tcp://h:2"))
      assert.lengthOf(running.lookups, 3)
    })
  )

  it.live("are replaced by their new incarnation when they restart, and late beacons of the old one are ignored", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      wire.send(beaconOf("b", { addresses: ["tcp://old:1"], generation: 1_000 }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://old:1")
      wire.send(beaconOf("b", { addresses: ["tcp://new:1"], generation: 2_000, instance: "ab".repeat(16) }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://new:1")
      wire.send(beaconOf("b", { addresses: ["tcp://old:1"], generation: 1_000 }))
      yield* untilProcessed(wire, running)
      assert.notInclude(textOf(running.lookups.at(-1)), "old")
    })
  )

  it.live("keep their last address when an older beacon is delivered late", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      const heldBack = beaconOf("b", { addresses: ["tcp://old:1"] })
      wire.send(beaconOf("b", { addresses: ["tcp://new:1"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://new:1")
      wire.send(heldBack)
      yield* untilProcessed(wire, running)
      assert.notInclude(running.lookups.map(textOf).join(), "old")
      assert.include(textOf(running.lookups.at(-1)), "b@127.0.0.1 at tcp://new:1")
    })
  )

  it.live("are removed when they are silent while this node receives its own beacons", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a", { interval: "50 millis", lifetime: "400 millis" })
      wire.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://h:1")
      yield* untilLookup(running, "")
      assert.isTrue(running.lookups.every(({ _tag }) => _tag === "Peers"))
    })
  )

  it.live("share the port and find each other if they run on one host", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const names = ["a", "b", "c", "d"]
      const source = yield* Gossip.make({ ...group, ...slow })
      const nodes: Array<Running> = []
      for (const [index, name] of names.entries()) {
        nodes.push(yield* run(source, contextOf(name, { port: 4001 + index })))
      }
      for (const [index, node] of nodes.entries()) {
        const others = names.map((name, at) => `${name}@127.0.0.1 at tcp://127.0.0.1:${4001 + at}`)
        yield* untilLookup(node, others.filter((_, at) => at !== index).join(", "))
      }
    })
  )
})

describe("a new node", () => {
  it.live("is answered immediately, and one answer serves several nodes that appear together", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      const before = wire.packets.length
      const beacons = Array.from({ length: 30 }, (_, index) => beaconOf(`n${index}`))
      for (const bytes of beacons) wire.send(bytes)
      yield* until("all of them", () => textOf(running.lookups.at(-1)).split(", ").length === 30)
      yield* until("an answer", () => wire.packets.length > before + beacons.length)
      yield* Effect.sleep("150 millis")
      const answers = wire.packets.length - before - beacons.length
      assert.isTrue(answers === 1 || answers === 2, `${answers} answers`)
      for (let index = 0; index < 30; index++) wire.send(beaconOf(`n${index}`))
      yield* until("their second beacons", () => wire.packets.length >= before + 60 + answers)
      yield* Effect.sleep("150 millis")
      assert.lengthOf(wire.packets, before + 60 + answers, "known nodes are not answered")
    })
  )
})

const replayed = beaconOf("r")

describe("the gossip source", () => {
  const flipped = beaconOf("x")
  flipped[flipped.length - 1]! ^= 1
  it.live.each<readonly [what: string, reason: string, packets: ReadonlyArray<Uint8Array>]>([
    ["an empty packet", "short", [new Uint8Array(0)]],
    ["a truncated beacon", "short", [beaconOf("x").subarray(0, 50)]],
    ["a beacon that ends within its ciphertext", "tag", [beaconOf("x").subarray(0, 100)]],
    ["a packet that is too long", "long", [Buffer.concat([beaconOf("x"), new Uint8Array(1_200)])]],
    ["random bytes", "magic", [new Uint8Array(200)]],
    ["the heartbeat of libcluster", "magic", [Buffer.concat([Buffer.from("heartbeat::"), new Uint8Array(80)])]],
    ["a beacon of another cluster", "cluster", [beaconOf("x", { cluster: "billing" })]],
    [
      "a beacon with the tag of this cluster and the name of another",
      "malformed",
      [beaconOf("x", { cluster: "x" }, { tag: "test" })]
    ],
    ["a beacon with an unknown cookie label", "label", [beaconOf("x", {}, { label: "k9" })]],
    ["a beacon with another cookie", "tag", [beaconOf("x", {}, { key: key(2) })]],
    ["a beacon with a flipped bit", "tag", [flipped]],
    ["an unencrypted beacon", "suite", [beaconOf("x", {}, { key: undefined })]],
    ["a beacon that is 40 s old", "skew", [beaconOf("x", { sentAt: Date.now() - 40_000 })]],
    ["a beacon of another node with the same name", "name", [beaconOf("a", { instance: "cd".repeat(16) })]]
  ])("ignores %s, and counts it under the reason '%s'", ([, reason, packets]) =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      const before = (yield* junkOf("a")).get(reason) ?? 0
      const count = wire.packets.length
      for (const packet of packets) wire.send(packet)
      yield* until("the packet", () => wire.packets.length === count + packets.length)
      yield* untilProcessed(wire, running)
      yield* running.stop
      assert.strictEqual(textOf(running.lookups.at(-1)).split(", ").length, 1, "only the last peer is added")
      assert.strictEqual(((yield* junkOf("a")).get(reason) ?? 0) - before, packets.length)
    })
  )

  it.live("ignores a repeated beacon, and counts it as a replay", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      const before = (yield* junkOf("a")).get("replay") ?? 0
      wire.send(replayed)
      yield* until("r", () => textOf(running.lookups.at(-1)).includes("r@"))
      yield* until("the first beacon, that of r, and the answer", () => wire.packets.length === 3)
      const packets = wire.packets.length
      for (let round = 0; round < 5; round++) wire.send(replayed)
      yield* until("the replays", () => wire.packets.length === packets + 5)
      yield* untilProcessed(wire, running)
      yield* running.stop
      assert.strictEqual(((yield* junkOf("a")).get("replay") ?? 0) - before, 5)
      assert.lengthOf(running.lookups, 2)
    })
  )

  it.live("ignores a forged beacon of a known node, which keeps its address", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      wire.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://h:1")
      const elsewhere = { addresses: ["tcp://elsewhere:1"] }
      const flipped = beaconOf("b", elsewhere)
      flipped[flipped.length - 1]! ^= 1
      wire.send(flipped)
      wire.send(beaconOf("b", elsewhere, { key: key(2) }))
      wire.send(beaconOf("b", elsewhere, { key: undefined }))
      wire.send(beaconOf("b", { ...elsewhere, sentAt: Date.now() - 40_000 }))
      yield* untilProcessed(wire, running)
      assert.notInclude(running.lookups.map(textOf).join(), "elsewhere")
      assert.include(textOf(running.lookups.at(-1)), "b@127.0.0.1 at tcp://h:1")
    })
  )

  it.live("ignores and counts beacons beyond the limit for unknown senders, but still accepts known ones", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      wire.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://h:1")
      const before = (yield* junkOf("a")).get("over_limit") ?? 0
      for (let index = 0; index < 150; index++) {
        wire.send(beaconOf("x", { instance: index.toString(16).padStart(32, "0") }, { key: key(2) }))
      }
      wire.send(beaconOf("b", { addresses: ["tcp://h:2"] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://h:2")
      yield* running.stop
      assert.isAtLeast(((yield* junkOf("a")).get("over_limit") ?? 0) - before, 1)
    })
  )
})

describe("cookies", () => {
  it.live("are all accepted during a rotation, and the first is used for sending", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const source = yield* Gossip.make({ ...group, ...slow })
      const old = yield* run(
        source,
        contextOf("a", {
          port: 1,
          keys: [
            ["k0", 1],
            ["k1", 2]
          ]
        })
      )
      const next = yield* run(
        source,
        contextOf("b", {
          port: 2,
          keys: [
            ["k1", 2],
            ["k0", 1]
          ]
        })
      )
      yield* untilLookup(old, "b@127.0.0.1 at tcp://127.0.0.1:2")
      yield* untilLookup(next, "a@127.0.0.1 at tcp://127.0.0.1:1")
      const last = yield* run(source, contextOf("c", { port: 3, keys: [["k1", 2]] }))
      yield* untilLookup(last, "b@127.0.0.1 at tcp://127.0.0.1:2")
    })
  )

  it.live("are required, and the error has the remedy", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const running = yield* run(yield* Gossip.make(group), contextOf("a", { keys: [] }))
      yield* until("the end", () => running.exit() !== undefined)
      const exit = running.exit()
      assert.strictEqual(exit?._tag, "Failure")
      assert.match(String(exit), /the cluster has no cookie.*set a cookie.*insecure: true/)
    })
  )

  it.live("are optional with `insecure`: at most 64 peers are accepted, and none is answered", () =>
    Effect.gen(function* () {
      const { running, wire } = yield* start("a", { ...slow, insecure: true }, contextOf("a", { keys: [] }))
      const before = wire.packets.length
      for (let index = 0; index < 80; index++) wire.send(beaconOf(`n${index}`, {}, { key: undefined }))
      yield* until("64 of them", () => textOf(running.lookups.at(-1)).split(", ").length === 64)
      yield* until("all beacons", () => wire.packets.length >= before + 80)
      yield* Effect.sleep("150 millis")
      assert.lengthOf(wire.packets, before + 80, "no peer is answered")
      yield* running.stop
      assert.isAtLeast((yield* junkOf("a")).get("full") ?? 0, 16)
    })
  )

  it.live("are optional with `insecure`: forged beacons do not replace those of a peer", () =>
    Effect.gen(function* () {
      const { group, running, wire } = yield* start("a", { ...slow, insecure: true }, contextOf("a", { keys: [] }))
      const source = yield* Gossip.make({ ...group, insecure: true, interval: "100 millis" })
      yield* run(source, contextOf("b", { port: 2, keys: [] }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://127.0.0.1:2")
      wire.send(beaconOf("b", { addresses: ["tcp://evil:1"], generation: 1_750_000_000_000 }, { key: undefined }))
      yield* untilLookup(running, "b@127.0.0.1 at tcp://127.0.0.1:2, b@127.0.0.1 at tcp://evil:1")
    })
  )
})

describe("a log line", () => {
  it.live("reports each node with a wrong clock once", () => {
    const lines: Array<string> = []
    const logger = Logger.make(({ message }) => void lines.push(String(message)))
    return Effect.gen(function* () {
      const { running, wire } = yield* start("a")
      for (let round = 0; round < 3; round++) wire.send(beaconOf("b", { sentAt: Date.now() - 40_000 }))
      wire.send(beaconOf("c", { sentAt: Date.now() + 90_000 }))
      wire.send(beaconOf("d", { sentAt: Date.now() - 40_000 }, { key: key(2) }))
      yield* untilProcessed(wire, running)
      yield* until("the lines", () => lines.filter((line) => line.includes("clock")).length >= 2)
      const clocks = lines.filter((line) => line.includes("clock"))
      assert.lengthOf(clocks, 2)
      assert.match(
        clocks[0] ?? "",
        /ignored a beacon from b@127\.0\.0\.1, because its clock is 40 s behind.*synchronise the clocks/
      )
      assert.match(clocks[1] ?? "", /ignored a beacon from c@127\.0\.0\.1, because its clock is 90 s ahead/)
      assert.isFalse(
        lines.some((line) => line.includes("d@127.0.0.1")),
        "unauthenticated names are not logged"
      )
    }).pipe(Effect.provide(Logger.layer([logger])))
  })
})
