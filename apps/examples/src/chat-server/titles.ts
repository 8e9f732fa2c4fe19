import * as ClusterReactivity from "@gc/reactivity"
import { Cache, Context, Effect, Exit, Layer, Stream } from "effect"
import { Reactivity } from "effect/reactivity"
import { SqlClient } from "effect/sql"

export class Titles extends Context.Service<Titles>()("app/Titles", {
  make: Effect.gen(function* () {
    const sql = yield* SqlClient.SqlClient
    const cache = yield* Cache.makeWith(
      (room: string) => sql`SELECT title FROM rooms WHERE name = ${room}`,
      {
        capacity: 1_000,
        timeToLive: (exit) => (Exit.isSuccess(exit) ? "1 hour" : 0)
      }
    )
    yield* Effect.forkScoped(
      Stream.runDrain(Reactivity.stream(Cache.invalidateAll(cache), ["rooms"]))
    )
    return {
      get: (room: string) => Cache.get(cache, room),
      set: (room: string, title: string) =>
        Reactivity.mutation(
          sql`UPDATE rooms SET title = ${title} WHERE name = ${room}`,
          ["rooms"]
        )
    }
  })
}) {
  static readonly layer = Layer.effect(Titles, Titles.make).pipe(
    Layer.provideMerge(ClusterReactivity.layer())
  )
}
