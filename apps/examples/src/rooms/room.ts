import * as Registry from "@gc/registry"
import { Effect, Schema, Stream, SubscriptionRef } from "effect"
import { SqlClient } from "effect/sql"

const Event = Schema.Struct({ number: Schema.Int, move: Schema.String })

export class Rooms extends Registry.Service<Rooms>()("app/Rooms", {
  name: "rooms",
  input: Schema.Union([
    Schema.Struct({ move: Schema.String }),
    Schema.Struct({ after: Schema.Int })
  ]),
  output: Schema.Int,
  yields: Event
}) {}

export const RoomsLive = Rooms.layerServer(
  Effect.fn(function* (room, { close }) {
    const sql = yield* SqlClient.SqlClient
    const load = sql<typeof Event.Type>`
      SELECT number, move FROM moves WHERE room = ${room} ORDER BY number`
    const events = [...(yield* Effect.orDie(load))]
    const latest = yield* SubscriptionRef.make(events.length)

    const play = Effect.fn(function* (move: string) {
      const number = events.length + 1
      // This fails if another copy of the room has taken the number.
      yield* sql`INSERT INTO moves VALUES (${room}, ${number}, ${move})`.pipe(
        Effect.timeout("5 seconds"),
        Effect.onError(() => close),
        Effect.orDie
      )
      events.push({ number, move })
      yield* SubscriptionRef.set(latest, number)
      return number
    }, Effect.uninterruptible)

    const watch = (after: number) =>
      Stream.mapAccum(
        SubscriptionRef.changes(latest),
        () => after,
        (seen, last) => [Math.max(seen, last), events.slice(seen, last)]
      )

    return {
      handle: (input) =>
        "move" in input ? play(input.move) : watch(input.after),
      stop: () => Effect.void
    }
  })
)
