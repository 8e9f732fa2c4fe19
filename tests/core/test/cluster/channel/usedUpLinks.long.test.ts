import { assert, describe, it } from "@effect/vitest"
import { Refused, TransportError } from "@gc/core/Transport"
import { capabilities } from "@gc/core/protocol"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { bytesOf, nameOf, openBytes } from "../../support/channels.ts"
import { allSee, makeWorld, type TestNode, eventsAbout, until } from "../../support/world.ts"

/** Until the test ends, nodes treat each peer like a release that never frees the channel numbers of a link. */
const neverFree = Effect.suspend(() => {
  const { drain } = capabilities
  const set = (bit: bigint) => Effect.sync(() => void Object.assign(capabilities, { drain: bit }))
  return Effect.acquireRelease(set(0n), () => set(drain))
})

/** Sends one message on a new channel. */
const job = Effect.fnUntraced(function* (from: TestNode, to: TestNode, number: number) {
  const reader = yield* openBytes(to, `job-${number}`)
  const sender = yield* from.cluster.openSender(`job-${number}`)
  const done = yield* Effect.forkChild(Effect.andThen(sender.send(nameOf(to), bytesOf(number % 100)), reader.receive), {
    startImmediately: true
  })
  yield* until(
    `job ${number}`,
    Effect.sync(() => done.pollUnsafe() !== undefined),
    10_000,
    2
  )
  const [message] = yield* Fiber.join(done)
  assert.strictEqual(message.message.length, number % 100)
})

describe("opening many short-lived channels to a node that never frees channel numbers", () => {
  for (const [name, other] of [
    ["a", "z"],
    ["z", "a"]
  ] as const) {
    it.effect(`continues on a new link when the numbers run out, from ${name} to ${other}`, () =>
      Effect.gen(function* () {
        yield* neverFree
        const world = yield* makeWorld()
        const old = yield* world.start(other, { peers: [name] })
        const node = yield* world.start(name, { peers: [other] })
        yield* until("a link", allSee([old, node], [name, other]))
        for (let number = 0; number < 3_000; number++) yield* Effect.scoped(job(node, old, number))
        assert.isAtLeast(world.connections(), 3)
        assert.deepStrictEqual([eventsAbout(node, other), eventsAbout(old, name)], [["Up"], ["Up"]])
      })
    )
  }

  it.effect("fails a send after 5 s if no new link can be opened, while other channels continue", () =>
    Effect.gen(function* () {
      yield* neverFree
      const world = yield* makeWorld()
      const old = yield* world.start("a", { peers: ["z"] })
      const refused = new TransportError({ transport: "t", address: "a", reason: new Refused() })
      const transport = { ...world.network.transport("z", { port: 4370 }), dial: () => Effect.fail(refused) }
      const node = yield* world.start("z", { transport })
      yield* until("a link", allSee([old, node], ["a", "z"]))
      for (let number = 0; number < 1_024; number++) yield* Effect.scoped(job(node, old, number))
      const sender = yield* node.cluster.openSender("late")
      const failing = yield* Effect.forkChild(Effect.flip(sender.send(nameOf(old), bytesOf(1))))
      const took = yield* until(
        "it fails",
        Effect.sync(() => failing.pollUnsafe() !== undefined)
      )
      assert.isAtLeast(took, 4_900)
      assert.match(
        (yield* Fiber.join(failing)).message,
        /1024 channels on the link to that node have been used, .*; upgrade gc on that node/
      )
      yield* Effect.scoped(job(node, old, 7))
    })
  )
})
