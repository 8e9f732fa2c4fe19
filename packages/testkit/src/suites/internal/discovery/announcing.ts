import { assert } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { moment, NotApplicable, tick, until } from "../check.ts"
import {
  aWhile,
  awaitSet,
  contextOf,
  type DiscoverySection,
  interruptAtAnyMoment,
  mustStayOpen,
  run,
  type Subject,
  unannounced
} from "./subject.ts"

/** Waits until this number of nodes is announced. */
const awaitAnnounced = (subject: Subject, count: number) => {
  const announced: Effect.Effect<void, unknown> = Effect.flatMap(subject.world.announced!, (now) =>
    now === count ? Effect.void : Effect.andThen(moment, announced)
  )
  return subject.soon(`${count} announced nodes`, announced)
}

export const announcing: DiscoverySection = {
  name: "announcing",
  skip: (capabilities) => (capabilities.announces ? undefined : "it does not announce nodes"),
  checks: [
    {
      name: "announces no node before it runs",
      run: Effect.fnUntraced(function* (subject) {
        const lookups = subject.source.looks(contextOf("a"))
        for (let turns = 0; turns < 20; turns++) yield* tick
        assert.isDefined(lookups)
        assert.strictEqual(yield* subject.world.announced!, 0)
      })
    },
    {
      name: "announces a node while it runs, and withdraws it at the end",
      run: Effect.fnUntraced(function* (subject) {
        for (let round = 0; round < 2; round++) {
          const running = yield* run(subject, contextOf("a"))
          yield* awaitAnnounced(subject, 1)
          yield* running.stop
          yield* awaitAnnounced(subject, 0)
        }
      })
    },
    {
      name: "announces and withdraws each node separately",
      run: Effect.fnUntraced(function* (subject) {
        const first = yield* run(subject, contextOf("a"))
        const second = yield* run(subject, contextOf("b"))
        yield* awaitAnnounced(subject, 2)
        yield* first.stop
        yield* awaitAnnounced(subject, 1)
        yield* second.stop
        yield* awaitAnnounced(subject, 0)
      })
    },
    {
      name: "announces no node with announce: false",
      run: Effect.fnUntraced(function* (subject) {
        const quiet = yield* run(subject, unannounced("a"))
        yield* awaitSet(subject, quiet, subject.capabilities.peers)
        yield* aWhile
        assert.strictEqual(yield* subject.world.announced!, 0)
        const running = yield* run(subject, contextOf("b"))
        yield* awaitAnnounced(subject, 1)
        yield* quiet.stop
        yield* aWhile
        assert.strictEqual(yield* subject.world.announced!, 1, "stopping it must not withdraw any other node")
        yield* running.stop
      })
    },
    {
      name: "keeps a restarted node announced when its old incarnation ends late",
      run: Effect.fnUntraced(function* (subject) {
        const context = contextOf("a")
        const instance = context.self.instance.replace(/0$/, "1")
        const next = { ...context.self, instance, generation: context.self.generation + 1 }
        const earlier = yield* run(subject, context)
        yield* awaitAnnounced(subject, 1)
        const later = yield* run(subject, { ...context, self: next })
        yield* aWhile
        yield* earlier.stop
        yield* aWhile
        yield* awaitAnnounced(subject, 1)
        yield* aWhile
        assert.strictEqual(yield* subject.world.announced!, 1)
        yield* later.stop
        yield* awaitAnnounced(subject, 0)
      })
    },
    {
      name: "withdraws the node whenever it is interrupted",
      run: Effect.fnUntraced(function* (subject) {
        yield* interruptAtAnyMoment(subject)
        yield* awaitAnnounced(subject, 0)
      })
    },
    {
      name: "keeps a node announced with an infinite interval",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"), Duration.infinity)
        yield* awaitSet(subject, running, subject.capabilities.peers)
        yield* aWhile
        assert.isUndefined(running.exit(), mustStayOpen)
        yield* awaitAnnounced(subject, 1)
        assert.strictEqual(yield* subject.world.announced!, 1)
      })
    },
    {
      name: "keeps a node announced after a failed look",
      run: Effect.fnUntraced(function* (subject) {
        const fail = subject.world.fail ?? (yield* new NotApplicable({ reason: "its lookups cannot fail" }))
        const failures = subject.capabilities.polls ? 2 : 1
        const running = yield* run(subject, contextOf("a"))
        yield* awaitAnnounced(subject, 1)
        yield* subject.soon("changing the fixture", fail)
        const before = running.lookups.length
        const failed = until(
          () => running.lookups.slice(before).filter((lookup) => lookup._tag === "Unknown").length >= failures
        )
        yield* subject.soon("failed lookups", failed)
        assert.strictEqual(yield* subject.world.announced!, 1)
      })
    }
  ]
}

export const unannouncing: DiscoverySection = {
  name: "a source that does not announce",
  skip: (capabilities) => (capabilities.announces ? "it announces" : undefined),
  checks: [
    {
      name: "announces no node",
      run: Effect.fnUntraced(function* (subject) {
        const announced =
          subject.world.announced ?? (yield* new NotApplicable({ reason: "its fixture does not provide `announced`" }))
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        yield* aWhile
        assert.strictEqual(yield* announced, 0)
      })
    }
  ]
}
