/** Faults of processes that share a PostgreSQL server. */
import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { start } from "@gc/harness/start"
import { sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { survives, survivesLoad } from "../test/support/survives.ts"

/** Processes start slowly on a busy machine. */
const timeout = 180_000

describe("entities that are stored in PostgreSQL", () => {
  it.live(
    "never run twice when a process is killed, gets SIGTERM or joins, or the database is stopped",
    () => survives({ database: "postgres" }, "kill", "join", "term", ...sized([], ["join"]), "outage"),
    timeout
  )

  it.live(
    "never run twice on a busy machine when a process is killed, gets SIGTERM or joins",
    (context) => survivesLoad(context, "postgres"),
    timeout
  )

  it.live(
    "never run twice when a process is suspended until others take over, or is cut off from them",
    () => survives({ database: "postgres", namespaces: true }, "freeze", "cut"),
    timeout
  )
})

describe("npm run entities -- --postgres", () => {
  it.live(
    "completes all steps of the demo, and exits with 0",
    () =>
      Effect.gen(function* () {
        const { ended } = yield* start(node(new URL("../src/main.ts", import.meta.url), "--postgres"))
        const { code, stdout } = yield* ended
        assert.strictEqual(code, 0, stdout)
      }),
    timeout
  )

  it.live("names the package to install if PostgreSQL is missing", () =>
    Effect.gen(function* () {
      const program = node(new URL("../src/main.ts", import.meta.url), "--postgres")
      const { ended } = yield* start(program, { env: { PATH: "/nowhere" } })
      const { code, stdout } = yield* ended
      assert.strictEqual(code, 1)
      assert.include(stdout, "PostgreSQL is not installed: install Debian's package postgresql")
    })
  )
})
