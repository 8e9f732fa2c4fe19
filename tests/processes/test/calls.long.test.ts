import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { callers, nodeCount, failed, killCaller, killServer, terminateServer } from "../src/scenarios/calls.ts"
import { loopbackFleet } from "../src/scenarios/scenario.ts"

const formed = Effect.tap(loopbackFleet(nodeCount), (fleet) => fleet.form)

describe(`calls between processes, made by ${callers} callers,`, () => {
  it.live("fail with `down` when their server is killed", () =>
    Effect.gen(function* () {
      const { calls, repeated } = yield* killServer(yield* formed, false)
      const failures = failed(calls)
      assert.isNotEmpty(failures)
      assert.deepStrictEqual([...new Set(failures.map(({ failure }) => failure))], ["down"])
      assert.isEmpty(repeated)
    })
  )

  it.live("are answered by another server if they are repeatable", () =>
    Effect.gen(function* () {
      const { calls, repeated } = yield* killServer(yield* formed, true)
      assert.isNotEmpty(repeated)
      assert.isEmpty(failed(calls))
    })
  )

  it.live("are all answered while a server ends by SIGTERM", () =>
    Effect.gen(function* () {
      assert.isEmpty(failed((yield* terminateServer(yield* formed)).calls))
    })
  )

  it.live("have their handlers interrupted when the calling node is killed", () =>
    Effect.gen(function* () {
      assert.lengthOf(yield* killCaller(yield* formed), callers)
    })
  )
})
