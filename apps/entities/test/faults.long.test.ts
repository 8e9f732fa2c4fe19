/** Faults of processes that share a SQLite file. */
import { describe, it } from "@effect/vitest"
import { unavailable } from "@gc/harness/network"
import { sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { survives, survivesLoad } from "./support/survives.ts"

describe("entities that are stored in SQLite", () => {
  it.live("never run twice when a process is killed, gets SIGTERM or joins", () =>
    survives({ database: "sqlite" }, "kill", "join", "term", ...sized([], ["join"]))
  )

  it.live("never run twice on a busy machine when a process is killed, gets SIGTERM or joins", (context) =>
    survivesLoad(context, "sqlite")
  )

  it.live("never run twice when a process is suspended until others take over, and then resumes", () =>
    survives({ database: "sqlite" }, "freeze")
  )

  it.live("never run twice when a process is cut off from the others", (context) =>
    Effect.gen(function* () {
      const reason = yield* unavailable
      if (reason !== undefined) return context.skip(reason)
      yield* survives({ database: "sqlite", namespaces: true }, "cut")
    })
  )
})
