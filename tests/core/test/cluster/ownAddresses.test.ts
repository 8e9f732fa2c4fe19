import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import type { Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { addressOf, allSee, makeWorld, type TestNode, until } from "../support/world.ts"

/** Starts the node `a` on a machine whose addresses the test can change, and counts how often they are read. */
const startMachine = Effect.gen(function* () {
  const world = yield* makeWorld()
  const inner = world.network.transport("a", { port: 4370 })
  const machine = { addresses: [addressOf("a")], reads: 0 }
  const transport: Transport["Service"] = {
    ...inner,
    listen: (security) =>
      Effect.map(inner.listen(security), ({ accept }) => ({
        accept,
        get addresses() {
          machine.reads++
          return machine.addresses
        }
      }))
  }
  const a = yield* world.start("a", { transport, refreshInterval: "1 hour" })
  const addAddress = (): void => void (machine.addresses = [addressOf("a"), addressOf("a2")])
  return { a, addAddress, machine, world }
})

/** The same with a member `b`, after both have become idle. */
const idlePair = Effect.gen(function* () {
  const started = yield* startMachine
  const b = yield* started.world.start("b", { peers: ["a"] })
  yield* until("both are members", allSee([started.a, b], ["a", "b"]))
  yield* TestClock.adjust("5 seconds")
  return { ...started, b }
})

const knowsNewAddress = (node: TestNode): Effect.Effect<boolean> =>
  Effect.map(node.cluster.members, (members) =>
    members.some(({ addresses }) => addresses.map(Address.format).includes(Address.format(addressOf("a2"))))
  )

describe("a node whose machine can get other addresses", () => {
  it.effect("reads its addresses every 10 s while it is idle, and announces a new one", () =>
    Effect.gen(function* () {
      const { addAddress, b, machine } = yield* idlePair
      machine.reads = 0
      yield* TestClock.adjust("30 seconds")
      assert.strictEqual(machine.reads, 3)
      addAddress()
      yield* until("b knows the address", knowsNewAddress(b), 11_500)
    })
  )

  it.effect("announces a new address within a second of a change of its metadata", () =>
    Effect.gen(function* () {
      const { a, addAddress, b } = yield* idlePair
      addAddress()
      yield* a.cluster.updateMetadata({ role: "web" })
      yield* until("b knows the address", knowsNewAddress(b), 1_000)
    })
  )

  it.effect("sends its current addresses in a handshake, however long it has been idle", () =>
    Effect.gen(function* () {
      const { addAddress, world } = yield* startMachine
      yield* TestClock.adjust("5 seconds")
      addAddress()
      const b = yield* world.start("b", { peers: ["a"] })
      yield* until("a is a member", allSee([b], ["a", "b"]))
      const up = b.events.find(({ _tag, member }) => _tag === "Up" && member.name === "a@a")
      assert.deepStrictEqual(up?.member.addresses, [addressOf("a"), addressOf("a2")])
    })
  )
})
