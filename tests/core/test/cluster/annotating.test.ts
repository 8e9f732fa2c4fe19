import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { nameOf, pair, settle } from "../support/channels.ts"
import type { TestNode } from "../support/world.ts"

/** The metadata of `of` as `node` sees it. */
const metadata = (node: TestNode, of: TestNode) =>
  Effect.map(node.cluster.members, (members) => ({
    ...members.find((member) => member.name === nameOf(of))?.metadata
  }))

/** Annotates, and returns an effect that ends the annotation. */
const annotate = Effect.fnUntraced(function* (node: TestNode, key: string, value: string) {
  const scope = yield* Scope.fork(yield* Effect.scope)
  yield* Scope.provide(node.cluster.annotate(key, value), scope)
  return Scope.close(scope, Exit.void)
})

describe("annotate", () => {
  it.effect("sets a metadata entry that all members see until its scope closes", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair({ metadata: { role: "api" } })
      const end = yield* annotate(a, "queue", "mail")
      yield* settle
      for (const node of [a, b]) assert.deepStrictEqual(yield* metadata(node, a), { role: "api", queue: "mail" })
      yield* end
      yield* settle
      for (const node of [a, b]) assert.deepStrictEqual(yield* metadata(node, a), { role: "api" })
      assert.lengthOf(
        b.events.filter((event) => event._tag === "Updated"),
        2
      )
    })
  )

  it.effect("takes precedence over updateMetadata until its scope closes", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const end = yield* annotate(a, "role", "job")
      yield* a.cluster.updateMetadata({ role: "api", zone: "eu" })
      assert.deepStrictEqual(yield* metadata(a, a), { role: "job", zone: "eu" })
      yield* end
      assert.deepStrictEqual(yield* metadata(a, a), { role: "api", zone: "eu" })
    })
  )

  it.effect("uses the latest value of a key, in whatever order the scopes close", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const first = yield* annotate(a, "key", "1")
      const second = yield* annotate(a, "key", "2")
      const third = yield* annotate(a, "key", "3")
      yield* second
      assert.deepStrictEqual(yield* metadata(a, a), { key: "3" })
      yield* third
      assert.deepStrictEqual(yield* metadata(a, a), { key: "1" })
      yield* first
      assert.deepStrictEqual(yield* metadata(a, a), {})
    })
  )

  it.effect("rejects a value that does not fit, now or after another scope closes", () =>
    Effect.gen(function* () {
      const { a } = yield* pair({ metadata: { text: "x".repeat(3_000) } })
      const key = yield* Effect.flip(a.cluster.annotate("a key", "1"))
      assert.include(key.message, "a key")
      const short = yield* annotate(a, "text", "short")
      const long = yield* Effect.flip(a.cluster.annotate("more", "x".repeat(3_000)))
      assert.include(long.message, "4096")
      assert.deepStrictEqual(yield* metadata(a, a), { text: "short" }, "what is refused changes nothing")
      yield* short
      assert.deepStrictEqual(yield* metadata(a, a), { text: "x".repeat(3_000) })
    })
  )

  it.effect("can end after the node has left", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const end = yield* annotate(a, "key", "1")
      yield* a.cluster.leave
      yield* end
      yield* TestClock.adjust("1 second")
      assert.lengthOf(yield* b.cluster.members, 1)
    })
  )
})
