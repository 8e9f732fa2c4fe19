import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Metric from "effect/Metric"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import { collect, nameOf, nodes, on, openBytes, pair, settle } from "../../support/channels.ts"
import type { TestNode } from "../../support/world.ts"

/** JSON turns -0 into 0, so that a message with it arrives only in the compact form. */
const Sample = Schema.Struct({ at: Schema.Number })
const odd = { at: -0 }

const openSamples = (node: TestNode) => on(node, Channel.make("samples", Sample))

const messagesOf = <A>(received: ReadonlyArray<Channel.Message<A>>) => received.map(({ message }) => message)

const undecodable = Effect.map(Metric.snapshot, (all) => {
  const counted = all.find(({ id }) => id === "gc_messages_undecodable_total")
  return counted?.type === "Counter" ? Number(counted.state.count) : 0
})

describe("typed messages", () => {
  it.effect("use the compact format once both nodes know that their schemas match, and locally", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [from, to] = [yield* openSamples(a), yield* openSamples(b)]
      const [own, received] = [yield* collect(from), yield* collect(to)]
      yield* from.send(nameOf(b), { at: 1 })
      yield* from.send(nameOf(a), odd)
      yield* settle
      yield* from.send(nameOf(b), odd)
      yield* settle
      assert.deepStrictEqual(messagesOf(received), [{ at: 1 }, odd])
      assert.deepStrictEqual(messagesOf(own), [odd])
    })
  )

  it.effect("are compact for a node that joins later, too", () =>
    Effect.gen(function* () {
      const { a, world } = yield* pair()
      const from = yield* openSamples(a)
      const c = yield* world.start("c", { peers: ["a"] })
      const received = yield* collect(yield* openSamples(c))
      yield* settle
      yield* settle
      yield* from.send(nameOf(c), odd)
      yield* settle
      assert.deepStrictEqual(messagesOf(received), [odd])
    })
  )

  it.effect("are JSON for a node with another schema, which reads those that fit", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const Next = Schema.Struct({ at: Schema.Number, unit: Schema.optionalKey(Schema.String) })
      const [from, to] = [yield* openSamples(a), yield* on(b, Channel.make("samples", Next))]
      const [answers, received] = [yield* collect(from), yield* collect(to)]
      yield* settle
      yield* from.send(nameOf(b), { at: 1 })
      yield* to.send(nameOf(a), { at: 2, unit: "s" })
      yield* settle
      assert.deepStrictEqual([messagesOf(received), messagesOf(answers)], [[{ at: 1 }], [{ at: 2 }]])
    })
  )

  it.effect("follow the schema of a channel that is reopened with another one", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const from = yield* openSamples(a)
      const first = yield* Scope.make()
      yield* Scope.provide(openSamples(b), first)
      yield* settle
      yield* Scope.close(first, Exit.void)
      yield* settle
      const raw = yield* openBytes(b, "samples")
      yield* from.send(nameOf(b), { at: 1 })
      yield* settle
      assert.deepStrictEqual(
        (yield* raw.receive).map(({ message }) => new TextDecoder().decode(message)),
        ['{"at":1}']
      )
    })
  )

  it.effect("are skipped and counted if they are incomplete or encoded for another schema", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [raw, to] = [yield* openBytes(a, "samples"), yield* openSamples(b)]
      const received = yield* collect(to)
      const json = new TextEncoder().encode('{"at":1}')
      yield* raw.sendAll(nameOf(b), [json, Uint8Array.of(1, 0, 0, 0, 1, 1), Uint8Array.of(1), json])
      yield* settle
      assert.deepStrictEqual(messagesOf(received), [{ at: 1 }, { at: 1 }])
      assert.strictEqual(yield* undecodable, 2)
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )

  it.effect("are encoded at most twice for a broadcast, in the form that each member reads", () =>
    Effect.gen(function* () {
      const { started } = yield* nodes(["a", "b", "c", "d", "e"])
      const [a, b, c, ...others] = started as [TestNode, TestNode, TestNode, ...Array<TestNode>]
      const from = yield* openSamples(a)
      const compact = [yield* collect(yield* openSamples(b)), yield* collect(yield* openSamples(c))]
      const raw = yield* Effect.forEach(others, (node) => openBytes(node, "samples"))
      yield* settle
      let reads = 0
      const message = {
        get at() {
          reads++
          return -0
        }
      }
      assert.lengthOf(yield* from.broadcast(message), 4)
      yield* settle
      assert.deepStrictEqual(compact.map(messagesOf), [[odd], [odd]])
      for (const { receive } of raw) {
        const [received] = yield* receive
        assert.strictEqual(new TextDecoder().decode(received.message), '{"at":0}')
      }
      assert.strictEqual(reads, 2)
    })
  )

  it.effect("fail send and broadcast with the schema's error if they don't match it", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      yield* openSamples(b)
      const from = yield* openSamples(a)
      yield* settle
      const wrong = { at: "now" } as unknown as typeof odd
      for (const sending of [from.send(nameOf(b), wrong), from.send(nameOf(a), wrong), from.broadcast(wrong)]) {
        const { reason } = yield* Effect.flip(Effect.asVoid(sending))
        assert.strictEqual(reason._tag, "EncodeFailed")
        assert.include(reason.message, "Expected number")
      }
    })
  )

  it.effect("arrive even on 1,100 channels, more than a link can announce compact formats for", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const channels = yield* Effect.forEach(Array.from({ length: 1_100 }), (_, index) =>
        Effect.all([on(a, Channel.make(`c${index}`, Sample)), on(b, Channel.make(`c${index}`, Sample))])
      )
      yield* settle
      const [[first], last] = [channels[0] ?? assert.fail(), channels.at(-1) ?? assert.fail()]
      yield* first.send(nameOf(b), odd)
      yield* last[0].send(nameOf(b), { at: 1 })
      const received = [yield* collect(channels[0]?.[1] ?? assert.fail()), yield* collect(last[1])]
      yield* settle
      assert.deepStrictEqual(received.map(messagesOf), [[odd], [{ at: 1 }]])
    })
  )
})
