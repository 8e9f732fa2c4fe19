/** Faults of processes that share a SQLite file. */
import { describe, it } from "@effect/vitest"
import { unavailable } from "@gc/harness/network"
import * as Effect from "effect/Effect"
import { survives } from "./support/survives.ts"

describe("no entity runs twice", () => {
  it.live("when its process is killed or gets SIGTERM, or another one joins", () =>
    survives({ database: "sqlite" }, "kill", "join", "term", "join")
  )

  it.live("after the same faults on a busy machine", () =>
    survives({ database: "sqlite", busy: 4 }, "kill", "join", "term", "join")
  )

  it.live("when its process is stopped until others run its entities, and continues", () =>
    survives({ database: "sqlite" }, "freeze")
  )

  it.live("when its process is cut off from the others", (context) =>
    Effect.gen(function* () {
      const reason = yield* unavailable
      if (reason !== undefined) return context.skip(reason)
      yield* survives({ database: "sqlite", namespaces: true }, "cut")
    })
  )
})
