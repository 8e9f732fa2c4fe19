/** The work for one member at a time: a job, a schedule, and entities. */
import * as Leader from "@gc/core/Leader"
import { Entity } from "effect/cluster"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schedule from "effect/Schedule"
import { SqlClient } from "effect/sql/SqlClient"
import { carts, runInterval } from "../history.ts"
import { repeat } from "./member.ts"
import { by, trueTime, write } from "./self.ts"

const recordRun = (what: string) =>
  Effect.acquireRelease(
    Effect.sync(() => write({ is: "runs", by, what, runs: true })),
    () => Effect.sync(() => write({ is: "runs", by, what, runs: false }))
  )

export const job = Leader.run("job", Effect.scoped(Effect.andThen(recordRun("job"), Effect.never)))

export const schedule = Effect.flatMap(SqlClient, (sql) => {
  const again = Schedule.spaced("1 second")
  const lastRun = sql<{ readonly due: number }>`SELECT max(due) AS due FROM runs`.pipe(
    Effect.map(([row]) => row?.due),
    Effect.retry(again)
  )
  const ScheduleLive = Leader.layerSchedule("report", { cron: `*/${runInterval / 1_000} * * * * *`, lastRun }, (date) =>
    Effect.gen(function* () {
      const due = date.getTime()
      // A leader whose clock is ahead would do the runs of the next hours, and leave none to check.
      yield* Effect.sleep(Math.max(0, due - trueTime()))
      write({ is: "due", by, due })
      yield* Effect.retry(sql`INSERT INTO runs VALUES (${due}) ON CONFLICT DO NOTHING`, again)
    })
  )
  return Layer.launch(ScheduleLive)
})

const Cart = Entity.make("Cart", [Rpc.make("Add")])

export const CartsLive = Cart.toLayer(
  Effect.gen(function* () {
    yield* recordRun((yield* Entity.CurrentAddress).entityId)
    return Cart.of({ Add: () => Effect.void })
  })
)

export const callCarts = Effect.flatMap(Cart.client, (client) =>
  repeat(700, (n) => {
    // Each process begins at another cart.
    const cart = carts[(process.pid * 5 + n) % carts.length] as string
    return client(cart)
      .Add()
      .pipe(
        Effect.map(() => write({ is: "answered", by, cart })),
        Effect.timeout("5 seconds"),
        Effect.exit
      )
  })
)
