import { assert, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import type * as Discovery from "@gc/core/Discovery"
import { TestDiscovery } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as Tracer from "effect/Tracer"
import { collect, nameOf, open, pair } from "../../support/channels.ts"
import { makeWorld, peersOf, seenBy, until } from "../../support/world.ts"

/** A span and those around it: `Cluster.dial > Cluster.handshake`. */
const pathOf = (span: Tracer.AnySpan): string => {
  if (span._tag === "ExternalSpan") return span.spanId
  return Option.match(span.parent, { onNone: () => span.name, onSome: (parent) => `${pathOf(parent)} > ${span.name}` })
}

/** A tracer, and the spans that it has received. */
const recorder = () => {
  const spans: Array<Tracer.NativeSpan> = []
  const tracer = Tracer.make({
    span: (options) => {
      const span = new Tracer.NativeSpan(options)
      spans.push(span)
      return span
    }
  })
  return { spans, tracer }
}

it.effect("a tracer receives spans for joining, dialing and the handshake, and none for an open link", () =>
  Effect.gen(function* () {
    const { spans, tracer } = recorder()
    const world = yield* makeWorld({ seed: 1 })
    yield* world.start("b")
    const a = yield* world.start("a", { peers: ["b"] }).pipe(Effect.provideService(Tracer.Tracer, tracer))
    yield* until(
      "both are members",
      Effect.map(seenBy(a), (seen) => seen.length === 2)
    )
    assert.deepStrictEqual(spans.map(pathOf), ["Cluster.join", "Cluster.dial", "Cluster.dial > Cluster.handshake"])
    assert.isTrue(spans.every(({ status }) => status._tag === "Ended"))
    assert.strictEqual(spans[1]?.attributes.get("peer"), "memory://b:4370")
    assert.strictEqual(spans[1]?.kind, "client")
    assert.deepStrictEqual(
      spans[1]?.links.map(({ span }) => span.spanId),
      [spans[0]?.spanId]
    )
  })
)

it.effect("dials and lookups after a join each begin a new trace, instead of extending the join's", () =>
  Effect.gen(function* () {
    const { spans, tracer } = recorder()
    const world = yield* makeWorld({ seed: 1 })
    const { source: listed } = yield* TestDiscovery.make({ peers: peersOf(["absent"]) })
    const peers: Discovery.Source = {
      ...listed,
      looks: (context) => Stream.tap(listed.looks(context), () => Effect.withSpan(Effect.void, "lookup"))
    }
    yield* world.start("a", { peers }).pipe(Effect.provideService(Tracer.Tracer, tracer))
    yield* TestClock.adjust("20 seconds")
    assert.sameMembers([...new Set(spans.map(pathOf))], ["Cluster.join", "Cluster.dial", "lookup"])
    assert.isAbove(spans.filter(({ name }) => name === "Cluster.dial").length, 2)
    assert.strictEqual(new Set(spans.map(({ traceId }) => traceId)).size, spans.length)
  })
)

it.effect("the span of a message's handler is linked to the one in which it was sent, also on the same node", () =>
  Effect.gen(function* () {
    const { a, b } = yield* pair()
    const [from, to] = [yield* open(a), yield* open(b)]
    const received = [yield* collect(from), yield* collect(to)].values()
    const sender = recorder()
    const handler = recorder()
    for (const node of [a, b]) {
      yield* from
        .send(nameOf(node), { text: "hello" })
        .pipe(Effect.withSpan("order"), Effect.provideService(Tracer.Tracer, sender.tracer))
      yield* from.send(nameOf(node), { text: "in no span" }).pipe(Effect.provideService(Tracer.Tracer, sender.tracer))
      yield* from.send(nameOf(node), { text: "without a tracer" }).pipe(Effect.withSpan("order"))
      yield* TestClock.adjust("100 millis")
      const [message, ...others] = received.next().value ?? []
      const { spanId, traceId } = sender.spans.at(-1) ?? assert.fail("no span")
      assert.deepStrictEqual(message?.span, { spanId, traceId })
      assert.deepStrictEqual(
        others.map((other) => ["span" in other, other.message.text]),
        [
          [false, "in no span"],
          [false, "without a tracer"]
        ]
      )
      if (message === undefined) return
      const names = Effect.map(
        Effect.option(Effect.currentSpan),
        Option.map(({ name }) => name)
      )
      const handled = names.pipe(Channel.withSpan("ship", message))
      assert.deepStrictEqual(yield* handled, Option.none())
      assert.deepStrictEqual(yield* Effect.provideService(handled, Tracer.Tracer, handler.tracer), Option.some("ship"))
      const span = handler.spans.at(-1)
      assert.deepStrictEqual([span?.kind, span?.attributes.get("from")], ["consumer", nameOf(a)])
      assert.deepStrictEqual(
        span?.links.map((link) => [link.span.traceId, link.span.spanId]),
        [[traceId, spanId]]
      )
    }
  })
)
