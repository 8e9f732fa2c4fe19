/** Three processes of the auction house in `apps/examples`, behind a balancer. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { type Child, node } from "@gc/harness/Child"
import { clientOf, postgres } from "@gc/harness/postgres"
import { folder, start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { join } from "node:path"
import { makeBalancer } from "./balancer.ts"

const program = new URL("../../../examples/src/auctions/main.ts", import.meta.url)

export interface Server {
  readonly child: Child
  /** The address of its node. */
  readonly address: string
}

/** Starts the servers. They end with the scope. */
export const deploy = Effect.fnUntraced(function* (database: "sqlite" | "postgres") {
  const cwd = yield* folder
  const url = database === "postgres" ? (yield* postgres()).url : undefined
  const balancer = yield* makeBalancer
  const servers = new Set<Server>()
  let started = 0

  /** Starts a server with the addresses of the running ones, and waits until the balancer uses it. */
  const add = Effect.gen(function* () {
    const name = `server-${++started}`
    const seeds = Array.from(servers, ({ address }) => address)
    const env = {
      PORT: "0",
      DATABASE_URL: url,
      GC_CLUSTER: "auctions",
      GC_NODE_NAME: `${name}@127.0.0.1`,
      GC_COOKIE: `hex:${"0123456789abcdef".repeat(4)}`,
      GC_DISCOVERY_STATIC_NODES: seeds.length > 0 ? seeds.join() : undefined,
      GC_TRANSPORT_TCP_HOST: "127.0.0.1",
      GC_TRANSPORT_TCP_PORT: "0"
    }
    const running = yield* start(node(program), { name, cwd, env })
    const [address] = yield* running.matched(/tls:\/\/127\.0\.0\.1:\d+(?=\D)/)
    const port = Number((yield* running.matched(/Listening on http:\S+:(\d+)\n/))[1])
    const server = { child: running.child, address }
    const remove = balancer.add(port)
    servers.add(server)
    void running.child.ended.then(() => {
      servers.delete(server)
      remove()
    })
    yield* until(`${name} is ready`, () => balancer.ready.has(port))
    return server
  })

  const client: Layer.Layer<SqlClient, SqlError> =
    url === undefined ? SqliteClient.layer({ filename: join(cwd, "auctions.sqlite") }) : clientOf(url)
  /** The number of rows of each auction in the table of bids. */
  const stored = SqlClient.use(
    (sql) =>
      sql<{
        auction: string
        bids: number
      }>`SELECT auction, CAST(count(*) AS INT) AS bids FROM bids GROUP BY auction`
  ).pipe(
    Effect.map((rows) => new Map(rows.map(({ auction, bids }) => [auction, bids]))),
    Effect.provide(client),
    Effect.orDie
  )

  const first = [yield* add, ...(yield* Effect.all([add, add], { concurrency: 2 }))] as const
  return { add, balancer, first, stored }
})

export type Deployment = Effect.Success<ReturnType<typeof deploy>>
