/** Faults of processes that share a SQLite file. */
import { describe, it } from "@effect/vitest"
import { unavailable } from "@gc/harness/network"
import { isFull, sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { survives } from "./support/survives.ts"

describe("entities that are stored in SQLite", () => {
  it.live("never run twice when a process is killed, gets SIGTERM or joins", () =>
    survives({ database: "sqlite" }, "kill", "join", "term", ...sized([], ["join"]))
  )

  // The busy processes would starve the other tests, so this only runs at the full size.
  it.live.runIf(isFull)("never run twice on a busy machine when a process is killed, gets SIGTERM or joins", () =>
    survives({ database: "sqlite", busy: 4 }, "kill", "join", "term", "join")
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
