import { assert } from "@effect/vitest"
import * as Effect from "effect/Effect"
import {
  aWhile,
  awaitLookup,
  awaitSet,
  awaitClosed,
  contextOf,
  type DiscoverySection,
  isOneOf,
  openNow,
  run
} from "./subject.ts"

export const hanging: DiscoverySection = {
  name: "a silent server",
  skip: ({ changes, hangs }) => (hangs === true && changes ? undefined : "it has no server that can be silent"),
  checks: [
    {
      name: "emits a failed look, not an empty set, after a timeout",
      run: Effect.fnUntraced(function* (subject) {
        const all = subject.capabilities.peers
        const running = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, running, all)
        const before = running.lookups.length
        yield* subject.soon("changing the fixture", subject.world.hang!)
        yield* awaitLookup(subject, running, "a failed lookup", (lookup) => lookup._tag === "Unknown", before)
        const failed = running.lookups.length
        yield* subject.soon("changing the fixture", subject.world.set!(all))
        yield* awaitSet(subject, running, all, failed)
        for (const lookup of running.lookups) {
          assert.isTrue(
            isOneOf(subject, lookup, [all]),
            `the source emitted a set that never existed: ${JSON.stringify(lookup)}`
          )
        }
      })
    },
    {
      name: "can be interrupted while it waits for a reply, and leaves nothing open",
      run: Effect.fnUntraced(function* (subject) {
        const first = yield* run(subject, contextOf("a"))
        yield* awaitSet(subject, first, subject.capabilities.peers)
        yield* first.stop
        yield* aWhile
        const before = yield* openNow(subject)
        yield* subject.soon("changing the fixture", subject.world.hang!)
        for (let round = 0; round < 3; round++) {
          const running = yield* run(subject, contextOf("a"))
          yield* aWhile
          yield* running.stop
        }
        yield* awaitClosed(subject, before)
      })
    }
  ]
}
