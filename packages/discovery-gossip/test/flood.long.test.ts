import { assert, describe, it } from "@effect/vitest"
import * as Gossip from "@gc/discovery-gossip"
import { node } from "@gc/harness/Child"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { beaconOf, contextOf, freeGroup, type Group, tap } from "./support/network.ts"
import { counts, run, textOf } from "./support/running.ts"

const program = new URL("support/flood.ts", import.meta.url)

const flood = (group: Group, head: Uint8Array) =>
  start(node(program, String(group.port), group.multicastAddr, "20000", Buffer.from(head).toString("hex")))

/** The unencrypted start of the beacons of `b`, without the counter. */
const header = beaconOf("b").subarray(0, 4 + 1 + 8 + 3 + 16)

const floods: ReadonlyArray<readonly [what: string, head: Uint8Array, reasons: ReadonlyArray<string>]> = [
  ["of random bytes", new Uint8Array(0), ["magic"]],
  ["that claim to belong to the cluster", header.subarray(0, 16), ["over_limit", "tag"]],
  ["in the name of a peer", header, ["overload", "tag"]]
]

describe("a peer's beacons", () => {
  it.live.each(floods)(
    "are still accepted while another process sends 20,000 packets a second %s",
    ([, head, reasons]) =>
      Effect.gen(function* () {
        const group = yield* freeGroup
        const wire = yield* tap(group)
        const source = yield* Gossip.make({ ...group, interval: "200 millis" })
        const running = yield* run(source, contextOf("a"))
        // These counters are lower than those of forged packets. If one of those was accepted, these would be replays.
        let counter = 1n
        const sendAddress = (address: string) =>
          wire.send(beaconOf("b", { addresses: [address] }, { counter: counter++ }))
        yield* until("the first beacon", () => wire.packets.length > 0)
        sendAddress("tcp://h:1")
        yield* until("b", () => running.lookups.length === 1)
        yield* flood(group, head)
        yield* until("the flood", () => wire.packets.length > 20_000)
        for (let round = 2; round < 6; round++) {
          const text = `b@127.0.0.1 at tcp://h:${round}`
          // A full receive buffer may drop a beacon, so it is repeated like that of a real node.
          yield* until(text, () => {
            sendAddress(`tcp://h:${round}`)
            return textOf(running.lookups.at(-1)) === text
          })
        }
        yield* running.stop
        assert.isTrue(running.lookups.every((lookup) => lookup._tag === "Peers" && lookup.peers.length === 1))
        const junk = yield* counts("gc_gossip_ignored_packets_total", "reason", "a@127.0.0.1")
        const total = reasons.reduce((sum, reason) => sum + (junk.get(reason) ?? 0), 0)
        assert.isAbove(total, 10_000)
      })
  )
})
