import type { Peer } from "@gc/core/Peer"
import { assert } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { until } from "../check.ts"
import {
  aWhile,
  awaitLookup,
  awaitSet,
  contextOf,
  type DiscoverySection,
  isOneOf,
  isSet,
  type Run,
  run,
  type Subject
} from "./subject.ts"

const awaitFailure = (subject: Subject, running: Run, from = 0) =>
  awaitLookup(subject, running, "a failed lookup", (lookup) => lookup._tag === "Unknown", from)

const set = (subject: Subject, peers: ReadonlyArray<Peer>) =>
  subject.soon("changing the fixture", subject.world.set!(peers))

/** Returns two overlapping subsets of the peers: all but the last, and all but the first. */
const halves = (subject: Subject) => {
  const all = subject.capabilities.peers
  return [all.slice(0, Math.max(1, all.length - 1)), all.slice(1)] as const
}

export const changing: DiscoverySection = {
  name: "changes",
  skip: (capabilities) => (capabilities.changes ? undefined : "it does not follow changes"),
  checks: [
    {
      name: "emits the complete new set after a change, and no other set",
      run: Effect.fnUntraced(function* (subject) {
        const all = subject.capabilities.peers
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, all)
        let allowed: ReadonlyArray<ReadonlyArray<Peer>> = [all]
        for (const next of [...halves(subject), all]) {
          allowed = [...allowed, next]
          const before = running.lookups.length
          yield* set(subject, next)
          yield* awaitSet(subject, running, next, before)
        }
        for (const lookup of running.lookups) {
          assert.notStrictEqual(lookup._tag, "Unknown")
          assert.isTrue(
            isOneOf(subject, lookup, allowed),
            `the source emitted a set that never existed: ${JSON.stringify(lookup)}`
          )
        }
      })
    },
    {
      name: "emits an empty set if there are no peers",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        yield* set(subject, [])
        yield* awaitSet(subject, running, [])
        const before = running.lookups.length
        yield* set(subject, subject.capabilities.peers)
        yield* awaitSet(subject, running, subject.capabilities.peers, before)
      })
    },
    {
      name: "accepts a peer that is listed twice",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        const [first] = subject.capabilities.peers
        const before = running.lookups.length
        yield* set(subject, [first, first])
        yield* awaitSet(subject, running, [first], before)
      })
    },
    {
      name: "ends with the last of many changes",
      run: Effect.fnUntraced(function* (subject) {
        const all = subject.capabilities.peers
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, all)
        const [first, second] = halves(subject)
        for (let round = 0; round < 12; round++) {
          yield* Effect.sleep("20 millis")
          yield* set(subject, [first, [], all, second][round % 4]!)
        }
        yield* subject.soon(
          "the last change",
          until(() => isSet(running.lookups.at(-1), second))
        )
        yield* aWhile
        assert.isTrue(isSet(running.lookups.at(-1), second), "later lookups must emit the same set")
      })
    },
    {
      name: "emits no old set when it runs again",
      run: Effect.fnUntraced(function* (subject) {
        const all = subject.capabilities.peers
        const earlier = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, earlier, all)
        yield* earlier.stop
        const [, next] = halves(subject)
        yield* set(subject, next)
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, next)
        assert.isFalse(
          running.lookups.some((lookup) => isSet(lookup, all)),
          "the source must not emit the old set"
        )
      })
    },
    {
      name: "emits a change to every node that runs it",
      run: Effect.fnUntraced(function* (subject) {
        const nodes = [yield* run(subject, contextOf("a")), yield* run(subject, contextOf("b"))]
        for (const node of nodes) yield* awaitSet(subject, node, subject.capabilities.peers)
        const [first] = subject.capabilities.peers
        yield* set(subject, [first])
        for (const node of nodes) yield* awaitSet(subject, node, [first])
      })
    }
  ]
}

export const failing: DiscoverySection = {
  name: "failures",
  skip: (capabilities) => (capabilities.fails && capabilities.changes ? undefined : "its lookups cannot fail"),
  checks: [
    {
      name: "emits a failed look, never an empty set instead, and continues",
      run: Effect.fnUntraced(function* (subject) {
        const all = subject.capabilities.peers
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, all)
        for (let round = 0; round < 2; round++) {
          const before = running.lookups.length
          yield* subject.soon("changing the fixture", subject.world.fail!)
          yield* awaitFailure(subject, running, before)
          yield* aWhile
          const failed = running.lookups.length
          const sources = new Set<string>()
          for (const lookup of running.lookups.slice(before, failed)) {
            if (lookup._tag === "Unknown") sources.add(lookup.source)
            else assert.isFalse(sources.has(lookup.source), "a source that is failing must not emit a set")
          }
          yield* set(subject, all)
          yield* awaitSet(subject, running, all, failed)
        }
        for (const lookup of running.lookups) {
          assert.isTrue(
            isOneOf(subject, lookup, [all]),
            `the source emitted a set that never existed: ${JSON.stringify(lookup)}`
          )
        }
      })
    },
    {
      name: "emits a failed first look, and finds its peers later",
      run: Effect.fnUntraced(function* (subject) {
        yield* subject.soon("changing the fixture", subject.world.fail!)
        const running = yield* run(subject, contextOf("a"))
        yield* awaitFailure(subject, running)
        assert.isTrue(
          running.lookups.every((lookup) => lookup.set === undefined),
          "the source must not emit a set before a lookup succeeds"
        )
        yield* set(subject, subject.capabilities.peers)
        yield* awaitSet(subject, running, subject.capabilities.peers)
      })
    },
    {
      name: "can be created without a network, and finds its peers later",
      run: Effect.fnUntraced(function* (subject) {
        yield* subject.soon("changing the fixture", subject.world.fail!)
        const source = yield* subject.rebuilt
        const running = yield* run(subject, contextOf("a"), undefined, source)
        for (let failures = 0; failures < (subject.capabilities.polls ? 3 : 1); failures++) {
          yield* awaitFailure(subject, running, failures === 0 ? 0 : running.lookups.length)
        }
        assert.isTrue(
          running.lookups.every((lookup) => lookup.set === undefined),
          "the source must not emit a set before a lookup succeeds"
        )
        yield* set(subject, subject.capabilities.peers)
        yield* awaitSet(subject, running, subject.capabilities.peers)
      })
    },
    {
      name: "names the source in the error of a failed look",
      run: Effect.fnUntraced(function* (subject) {
        yield* subject.soon("changing the fixture", subject.world.fail!)
        const running = yield* run(subject, contextOf("a"))
        const lookup = yield* awaitFailure(subject, running)
        assert.strictEqual(lookup._tag === "Unknown" && lookup.error._tag, "DiscoveryError")
        if (lookup._tag === "Unknown") {
          // A source with a fallback is called "a|b", whereas its error only names the part that
          // failed.
          assert.include([lookup.source, ...lookup.source.split("|")], lookup.error.source)
          assert.isAbove(lookup.error.message.length, lookup.source.length)
        }
      })
    }
  ]
}
