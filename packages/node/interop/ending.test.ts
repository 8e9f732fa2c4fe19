import { assert, describe, it } from "@effect/vitest"
import { Child, node } from "@gc/harness/Child"
import { postgres } from "@gc/harness/postgres"
import { redis } from "@gc/harness/redis"
import { runningTime } from "@gc/harness/pause"
import * as Effect from "effect/Effect"

/**
 * Starts a server that handles SIGTERM itself, sends it the signal, and returns its exit code, its
 * output and the time it took.
 */
const end = (discovery: object) =>
  Effect.acquireRelease(
    Effect.sync(() => {
      const program = new URL("../test/programs/serves.mjs", import.meta.url)
      return new Child(node(program, "orders"), { env: { HTTP: "1", DISCOVERY: JSON.stringify(discovery) } })
    }),
    (child) => Effect.promise(() => child.kill())
  ).pipe(
    Effect.flatMap((child) =>
      Effect.promise(async () => {
        await child.matched(/^at /m)
        const signalledAt = runningTime()
        child.signal("SIGTERM")
        const { code, stderr, stdout } = await child.ended
        return { code, stderr, stdout, seconds: (runningTime() - signalledAt) / 1_000 }
      })
    )
  )

const assertLeft = ({ code, seconds, stderr, stdout }: Effect.Success<ReturnType<typeof end>>) => {
  assert.deepStrictEqual({ code, stderr }, { code: 0, stderr: "" })
  assert.match(stdout, /^served\nclosed$/m)
  assert.isBelow(seconds, 5)
}

describe("a program that handles SIGTERM itself ends by itself", () => {
  it.live("exits cleanly within 5 seconds when it uses the PostgreSQL discovery", () =>
    Effect.gen(function* () {
      const { url } = yield* postgres()
      assertLeft(yield* end({ postgres: { url } }))
    })
  )

  it.live("exits cleanly within 5 seconds when it uses the Redis discovery", () =>
    Effect.gen(function* () {
      const { url } = yield* redis()
      assertLeft(yield* end({ redis: { url } }))
    })
  )
})
