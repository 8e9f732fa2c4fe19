import { assert, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { folder, start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"

it.live("a runner on SQLite leaves no locks behind when nodemon restarts its process", () =>
  Effect.gen(function* () {
    const shop = yield* folder
    const port = String((yield* Effect.promise(() => freePorts(1)))[0])
    const program = new URL("support/shopProcess.ts", import.meta.url)
    const { child } = yield* start(node(program, "a", port, shop, port), { env: { WORK: "none" } })
    const journal = join(shop, "journal")
    yield* until("the singleton runs", () => existsSync(journal) && readFileSync(journal, "utf8").includes(" opens\n"))
    child.signal("SIGUSR2")
    assert.strictEqual((yield* Effect.promise(() => child.ended)).signal, "SIGUSR2")
    using database = new DatabaseSync(join(shop, "shop.sqlite"))
    for (const table of ["cluster_locks", "cluster_runners"])
      assert.isEmpty(database.prepare(`SELECT * FROM ${table}`).all(), table)
  })
)
