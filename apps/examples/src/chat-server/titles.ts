import * as ClusterCache from "@gc/cache"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export class Titles extends ClusterCache.Service<Titles>()("app/Titles", {
  name: "titles",
  lookup: (room) =>
    SqlClient.SqlClient.use(
      (sql) => sql`SELECT title FROM rooms WHERE name = ${room}`
    )
}) {}

export const setTitle = Effect.fn(function* (room: string, title: string) {
  const sql = yield* SqlClient.SqlClient
  const titles = yield* Titles
  const update = sql`UPDATE rooms SET title = ${title} WHERE name = ${room}`
  yield* titles.change(room, sql.withTransaction(update))
})
