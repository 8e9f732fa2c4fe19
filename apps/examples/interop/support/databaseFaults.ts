import type { Database } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"
import pg from "pg"

/** The length and code with which a client starts its request to cancel a statement. */
const cancelRequest = Buffer.from("0000001004d2162e", "hex")

/**
 * Starts a proxy in front of a database. After `holdAnswer`, it holds back the next answer that contains the text, so that
 * a write has committed without its client knowing. The answer arrives if the client cancels the statement, and `loseAnswer`
 * breaks its connection instead.
 */
export const proxyTo = Effect.fnUntraced(function* (database: Database) {
  const url = new URL(database.url)
  const target = Number(url.port)
  const sockets = new Set<Socket>()
  let awaited: string | undefined
  let held: Socket | undefined
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ host: "127.0.0.1", port: target, noDelay: true })
    for (const socket of [client, upstream]) sockets.add(socket.on("error", () => {}))
    client.on("close", () => upstream.destroy())
    client.once("data", (data: Buffer) => {
      if (data.includes(cancelRequest)) held?.uncork()
    })
    upstream.on("data", (data: Buffer) => {
      if (awaited === undefined || !data.includes(awaited)) return
      awaited = undefined
      held = client
      client.cork()
    })
    client.pipe(upstream).pipe(client)
  })
  yield* Effect.acquireRelease(
    Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening")),
    () =>
      Effect.sync(() => {
        server.close()
        for (const socket of sockets) socket.destroy()
      })
  )
  url.port = String((server.address() as AddressInfo).port)
  return {
    url: url.href,
    holdAnswer: (text: string) => Effect.sync(() => void (awaited = text)),
    answerHeld: until("the database has answered", () => awaited === undefined),
    loseAnswer: Effect.sync(() => void held?.destroy())
  }
})

/** Runs a statement in a transaction that keeps its locks until the scope closes. */
export const holdLocks = Effect.fnUntraced(function* ({ url }: Database, statement: string) {
  const client = new pg.Client(url).on("error", () => {})
  yield* Effect.acquireRelease(
    Effect.promise(() => client.connect()),
    () => Effect.promise(() => client.end())
  )
  yield* Effect.promise(() => client.query(`BEGIN; ${statement}`))
})

/** Waits until a statement is waiting for a lock, and returns the ID of its server process. */
export const blockedProcess = Effect.fnUntraced(function* ({ query }: Database) {
  const blocked = query(
    "SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND datname = current_database()"
  )
  yield* until("a statement waits for a lock", () => Effect.map(blocked, ({ length }) => length > 0), {
    interval: "50 millis"
  })
  return Number((yield* blocked)[0]?.["pid"])
})
