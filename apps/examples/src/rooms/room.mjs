import { EventEmitter, once } from "node:events"
import pg from "pg"

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 5_000,
  query_timeout: 5_000
})
pool.on("error", (error) => console.error(error))

export async function startRoom(room, { close }) {
  const { rows: events } = await pool.query(
    "SELECT number, move FROM moves WHERE room = $1 ORDER BY number",
    [room]
  )
  const changes = new EventEmitter().setMaxListeners(0)

  async function play(move) {
    const number = events.length + 1
    try {
      // This fails if another copy of the room has taken the number.
      const values = [room, number, move]
      await pool.query("INSERT INTO moves VALUES ($1, $2, $3)", values)
    } catch (error) {
      close()
      throw error
    }
    events.push({ number, move })
    changes.emit("move")
    return number
  }

  async function* watch(seen, signal) {
    while (true) {
      if (seen < events.length) yield events[seen++]
      else await once(changes, "move", { signal })
    }
  }

  return {
    handle: (input, { signal }) =>
      "move" in input ? play(input.move) : watch(input.after, signal),
    stop() {}
  }
}
