import { assert, describe, it } from "@effect/vitest"
import * as Gossip from "@gc/discovery-gossip"
import { node } from "@gc/harness/Child"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { createSocket, type Socket } from "node:dgram"
import { beaconOf, contextOf, freeGroup, tap } from "./support/network.ts"
import { run, type Running, textOf, untilLookup } from "./support/running.ts"

const loopback = "127.0.0.1"
const textAt = (name: string, port: number) => `${name}@127.0.0.1 at tcp://127.0.0.1:${port}`

const bindPort = (port: number) =>
  Effect.callback<Socket>((resume) => {
    const socket = createSocket("udp4")
    socket.bind(port, () => resume(Effect.succeed(socket)))
  })

describe("ifAddr", () => {
  it.live.each(["an address of this machine", "the group's address"])("lets nodes meet if it is %s", (kind) =>
    Effect.gen(function* () {
      const { multicastAddr, multicastIf, port } = yield* freeGroup
      const options = kind === "the group's address" ? { ifAddr: multicastAddr, multicastIf } : { ifAddr: loopback }
      const source = yield* Gossip.make({ multicastAddr, port, ...options })
      const running = yield* run(source, contextOf("a", { port: 1 }))
      yield* run(source, contextOf("b", { port: 2 }))
      yield* untilLookup(running, textAt("b", 2))
    })
  )
})

describe("the port", () => {
  it.live("fails the lookup while another program uses it exclusively, and is retried", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const other = yield* bindPort(group.port)
      const source = yield* Gossip.make(group)
      const running = yield* run(source, contextOf("a", { port: 1 }))
      yield* until("a failed lookup", () => running.lookups.length > 0)
      assert.include(
        textOf(running.lookups[0]),
        `unknown: discovery gossip: cannot bind to UDP port ${group.port} on 0.0.0.0: EADDRINUSE; retrying`
      )
      other.close()
      const peer = yield* run(source, contextOf("b", { port: 2 }))
      yield* untilLookup(running, textAt("b", 2))
      yield* untilLookup(peer, textAt("a", 1))
    })
  )

  it.live("can be shared by the nodes of a host, also with broadcasts", () =>
    Effect.gen(function* () {
      const { port } = yield* freeGroup
      const source = yield* Gossip.make({ port, broadcastOnly: true, multicastIf: loopback })
      const nodes: Array<Running> = []
      for (const [index, name] of ["a", "b", "c"].entries()) {
        nodes.push(yield* run(source, contextOf(name, { port: index + 1 })))
      }
      const all = [textAt("a", 1), textAt("b", 2), textAt("c", 3)]
      for (const [index, node] of nodes.entries()) {
        yield* untilLookup(node, all.filter((_, at) => at !== index).join(", "))
      }
    })
  )

  it.live("can be shared by the workers of a program, as with pm2, and each receives every beacon", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const { send } = yield* tap(group)
      const program = new URL("support/workers.ts", import.meta.url)
      const workers = yield* start(node(program, JSON.stringify(group), "a", "b", "c"))
      const pairs = [
        ["b", "c"],
        ["a", "c"],
        ["a", "b"]
      ] as const
      const untilReceived = (...others: ReadonlyArray<string>) =>
        workers.until(`each worker finds the others, and ${others.join()}`, ({ lines }) =>
          pairs.every((pair) => lines.includes([...pair, ...others].map((name) => textAt(name, 4370)).join(", ")))
        )
      yield* untilReceived()
      send(beaconOf("d", { addresses: ["tcp://127.0.0.1:4370"] }))
      yield* untilReceived("d")
    })
  )

  it.live("also accepts beacons that are sent to one node by unicast", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const running = yield* run(yield* Gossip.make(group), contextOf("a"))
      const socket = yield* Effect.acquireRelease(bindPort(0), (each) => Effect.sync(() => each.close()))
      yield* until("b", () => {
        socket.send(beaconOf("b", { addresses: ["tcp://h:1"] }), group.port, loopback)
        return textOf(running.lookups.at(-1)) === "b@127.0.0.1 at tcp://h:1"
      })
    })
  )

  it.live("is free again when the source stops", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const source = yield* Gossip.make(group)
      const first = yield* run(source, contextOf("a"))
      const second = yield* run(source, contextOf("b"))
      yield* until("b", () => first.lookups.length > 0)
      yield* first.stop
      yield* second.stop
      const exclusive = yield* bindPort(group.port)
      exclusive.close()
    })
  )
})
