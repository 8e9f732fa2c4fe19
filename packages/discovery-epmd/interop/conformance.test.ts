import { assert, describe, it } from "@effect/vitest"
import { Daemon } from "@gc/discovery-epmd"
import * as Effect from "effect/Effect"
import { registerNames, observe, rows } from "../test/behaviour.ts"
import { freePort } from "../test/processes.ts"
import { startEpmd } from "./programs.ts"

describe("Erlang's epmd and gc's daemon", () => {
  it.live(`behave alike for each of ${rows.length} requests, as recorded`, () =>
    Effect.gen(function* () {
      const port = yield* freePort
      yield* startEpmd(port)
      const daemon = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
      yield* registerNames(port)
      yield* registerNames(daemon.port)
      const differences: Array<string> = []
      for (const row of rows) {
        const [real, own] = yield* Effect.all([observe(port, row), observe(daemon.port, row)], { concurrency: 2 })
        if (real !== own || real !== row.expected)
          differences.push(`${row.name}\n  epmd ${real}\n  gc   ${own}\n  recorded ${row.expected}`)
      }
      assert.deepStrictEqual(differences, [])
    })
  )
})
