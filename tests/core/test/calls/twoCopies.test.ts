import { assert, it } from "@effect/vitest"
import { callsOf } from "@gc/core/unstable/Calls"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"

/** The query makes Node.js load the module a second time, with state of its own. */
const copy = `${new URL("../calls/internal/calls.ts", import.meta.resolve("@gc/core/unstable/Calls")).href}?copy`

it.effect("a second copy of core names itself as the cause if a node already has an engine of calls", () =>
  Effect.gen(function* () {
    const other: { readonly callsOf: typeof callsOf } = yield* Effect.promise(() => import(copy))
    const { nodes } = yield* TestNodes.make(["a"])
    yield* callsOf(nodes.a.cluster)
    assert.throws(() => Effect.runSync(other.callsOf(nodes.a.cluster)), /only one copy is installed/)
  })
)
