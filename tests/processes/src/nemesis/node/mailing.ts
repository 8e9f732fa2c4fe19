/** A schedule whose runs can fail or be slow. It uses `@gc/node`, where a run that throws counts as ended. */
import type { Cluster } from "@gc/node"
import * as Effect from "effect/Effect"
import { SqlClient } from "effect/sql/SqlClient"
import { setTimeout as sleep } from "node:timers/promises"
import { runInterval, stopTimeout } from "../history.ts"
import { by, trueTime, write } from "./self.ts"

/** The duration of a slow run, in milliseconds. It is longer than the interval, and shorter than `stopTimeout`. */
const slow = 2_500

/** The runs take turns. Most of them fail, so that a new leader often cannot tell from the store where to go on. */
const turns = [
  { millis: 0, fails: false },
  { millis: 0, fails: true },
  { millis: 0, fails: true },
  { millis: slow, fails: false },
  { millis: 0, fails: true },
  { millis: slow, fails: true },
  { millis: 0, fails: true }
] as const

export const mail = Effect.fnUntraced(function* (cluster: Cluster) {
  const sql = yield* SqlClient
  const lastRun = async () =>
    (await Effect.runPromise(sql<{ readonly due: number }>`SELECT max(due) AS due FROM mailings`))[0]?.due
  const cron = `*/${runInterval / 1_000} * * * * *`
  cluster.schedule("mailing", { cron, lastRun, stopTimeout }, async (date, { signal }) => {
    const due = date.getTime()
    // A leader whose clock is ahead would do the runs of the next hours, and leave none to check.
    while (due > trueTime()) await sleep(due - trueTime(), undefined, { signal })
    const { fails, millis } = turns[(due / runInterval) % turns.length] ?? turns[0]
    write({ is: "mailing", by, due, late: trueTime() - due })
    try {
      // A slow run ignores the signal, so that a node that is leaving has to wait for it.
      await sleep(millis)
      if (fails) throw new Error("this run fails on purpose")
      await Effect.runPromise(sql`INSERT INTO mailings VALUES (${due}) ON CONFLICT DO NOTHING`)
      write({ is: "mailed", by, due, outcome: "stored" })
    } catch (error) {
      write({ is: "mailed", by, due, outcome: signal.aborted ? "cut short" : "failed" })
      throw error
    }
  })
})
