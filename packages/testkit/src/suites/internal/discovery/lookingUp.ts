import * as Address from "@gc/core/Address"
import type { Peer } from "@gc/core/Peer"
import { assert } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { until } from "../check.ts"
import {
  aWhile,
  awaitLookup,
  awaitSet,
  awaitClosed,
  contextOf,
  type DiscoverySection,
  interruptAtAnyMoment,
  isSet,
  mustStayOpen,
  openNow,
  run,
  unannounced
} from "./subject.ts"

const addressesOf = (peers: ReadonlyArray<Peer>) =>
  peers.flatMap((peer) => (peer.address === undefined ? [] : [peer.address]))

export const lookingUp: DiscoverySection = {
  name: "looks",
  checks: [
    {
      name: "emits the complete set first, with the name of the source",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        const first = running.lookups.findIndex(({ set }) => set !== undefined)
        assert.isTrue(
          isSet(running.lookups[first], subject.capabilities.peers),
          "the first set must be the complete one"
        )
        assert.isBelow(first, subject.parts, "the source must not emit anything before the complete set")
        const names = new Set((subject.source.sources ?? [subject.source]).map((source) => source.name))
        for (const lookup of running.lookups) {
          assert.isTrue(names.has(lookup.source), `"${lookup.source}" must be the name of the source`)
          if (lookup._tag === "Peers") {
            for (const peer of lookup.peers) assert.isTrue(peer.source !== undefined && names.has(peer.source))
          }
        }
      })
    },
    {
      name: "gives every peer a dialable address or a name",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        for (const lookup of running.lookups) {
          assert.strictEqual(lookup._tag, "Peers")
          if (lookup._tag !== "Peers") continue
          for (const peer of lookup.peers) {
            assert.isTrue(peer.address !== undefined || peer.name !== undefined)
            if (peer.address === undefined) continue
            assert.isTrue(Address.isDialable(peer.address), `${Address.format(peer.address)} must be dialable`)
            assert.deepStrictEqual(Address.parseUnsafe(Address.format(peer.address)), { ...peer.address })
          }
        }
      })
    },
    {
      name: "finds the other nodes if the list includes this one",
      run: Effect.fnUntraced(function* (subject) {
        const [self] = subject.capabilities.peers
        const context = contextOf("a", addressesOf([self]))
        const named = self.name === undefined ? context : { ...context, self: { ...context.self, name: self.name } }
        const running = yield* run(subject, named)
        const others = subject.capabilities.peers.slice(1)
        yield* awaitLookup(
          subject,
          running,
          "a lookup that finds the other nodes",
          (lookup) => isSet(lookup, subject.capabilities.peers) || isSet(lookup, others)
        )
      })
    },
    {
      name: "finds the other nodes with announce: false",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, unannounced("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
      })
    },
    {
      name: "can be interrupted at any moment, and leaves nothing open",
      run: Effect.fnUntraced(function* (subject) {
        // Run the source once before counting, so that resources which all runs share aren't taken
        // for leaks.
        const first = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, first, subject.capabilities.peers)
        yield* first.stop
        yield* aWhile
        const before = yield* openNow(subject)
        yield* interruptAtAnyMoment(subject)
        yield* awaitClosed(subject, before)
        yield* awaitSet(subject, yield* run(subject, contextOf("a")), subject.capabilities.peers)
      })
    },
    {
      name: "stops at once when it is interrupted, and can run again",
      run: Effect.fnUntraced(function* (subject) {
        for (let round = 0; round < 4; round++) {
          const running = yield* run(subject, contextOf("a"))
          if (round % 2 === 1) yield* awaitSet(subject, running, subject.capabilities.peers)
          yield* running.stop
          const before = running.lookups.length
          yield* aWhile
          assert.strictEqual(running.lookups.length, before, "an interrupted source must not emit more lookups")
        }
        yield* awaitSet(subject, yield* run(subject, contextOf("a")), subject.capabilities.peers)
      })
    },
    {
      name: "can run for two nodes at once, which end separately",
      run: Effect.fnUntraced(function* (subject) {
        const first = yield* run(subject, contextOf("a"))
        const second = yield* run(subject, contextOf("b"))
        yield* awaitSet(subject, first, subject.capabilities.peers)
        yield* awaitSet(subject, second, subject.capabilities.peers)
        yield* first.stop
        yield* aWhile
        if (!subject.capabilities.ends) assert.isUndefined(second.exit(), "the other node's source must keep running")
        yield* awaitSet(subject, yield* run(subject, contextOf("c")), subject.capabilities.peers)
      })
    }
  ]
}

export const finalSet: DiscoverySection = {
  name: "a final set",
  skip: (capabilities) => (capabilities.ends ? undefined : "its set is not final"),
  checks: [
    {
      name: "ends after the final set",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* subject.soon(
          "the end of the lookups",
          until(() => running.exit() !== undefined)
        )
        assert.strictEqual(running.exit()?._tag, "Success")
        assert.isTrue(isSet(running.lookups.at(-1), subject.capabilities.peers))
      })
    }
  ]
}

export const openSet: DiscoverySection = {
  name: "a set that is not final",
  skip: (capabilities) => (capabilities.ends ? "its set is final" : undefined),
  checks: [
    {
      name: "does not end",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        yield* aWhile
        assert.isUndefined(running.exit())
      })
    }
  ]
}

export const polling: DiscoverySection = {
  name: "the refresh interval",
  skip: (capabilities) => (capabilities.polls ? undefined : "it does not poll"),
  checks: [
    {
      name: "looks again after the interval",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"))
        yield* subject.soon(
          "four lookups",
          until(() => running.lookups.length >= subject.parts + 3)
        )
      })
    },
    {
      name: "does not look again earlier",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"), Duration.hours(1))
        yield* awaitSet(subject, running, subject.capabilities.peers)
        yield* aWhile
        assert.lengthOf(running.lookups, subject.parts)
      })
    },
    {
      name: "looks once with an infinite interval, and ends unless it announces",
      run: Effect.fnUntraced(function* (subject) {
        const running = yield* run(subject, contextOf("a"), Duration.infinity)
        yield* awaitSet(subject, running, subject.capabilities.peers)
        if (subject.capabilities.announces) {
          yield* aWhile
          assert.isUndefined(running.exit(), mustStayOpen)
        } else {
          yield* subject.soon(
            "the end of the lookups",
            until(() => running.exit() !== undefined)
          )
          assert.strictEqual(running.exit()?._tag, "Success")
        }
        assert.lengthOf(running.lookups, subject.parts)
      })
    }
  ]
}
