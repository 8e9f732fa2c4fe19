import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { run } from "./support/run.ts"

describe.concurrent("the introductory examples", () => {
  it.live("run two nodes as layers of Effect programs, which greet each other", () =>
    Effect.gen(function* () {
      const a = yield* run("layer", ["a"])
      const [, address = ""] = yield* a.matched(/listening on (tls:\S+)/)
      const b = yield* run("layer", ["b", address])
      yield* a.matched(/b@127\.0\.0\.1 says: hello from b@127\.0\.0\.1/)
      yield* b.matched(/a@127\.0\.0\.1 says: hello from a@127\.0\.0\.1/)
      assert.deepStrictEqual([(yield* a.ended).code, (yield* b.ended).code], [0, 0])
    })
  )

  it.live("run a node with a ManagedRuntime, which leaves at SIGTERM", () =>
    Effect.gen(function* () {
      const node = yield* run("managed-runtime")
      yield* node.matched(/members: plain@127\.0\.0\.1\n/)
      yield* node.matched(/Up plain@127\.0\.0\.1\n/)
      node.child.signal("SIGTERM")
      assert.strictEqual((yield* node.ended).code, 0)
      assert.include(node.child.stdout, "left\n")
    })
  )

  it.live("run two clusters in one program", () =>
    Effect.gen(function* () {
      const both = yield* run("two-clusters")
      assert.strictEqual((yield* both.ended).code, 0)
      assert.include(both.child.stdout, "orders: both@127.0.0.1\nbilling: both@127.0.0.1\n")
    })
  )
})
