/** A node of each API, which find each other in PostgreSQL and then in Redis: `node withRegistries.ts POSTGRES_URL REDIS_URL`. */
import * as PgClient from "@effect/sql-pg/PgClient"
import type { Discovery } from "@gc/core"
import * as Postgres from "@gc/discovery-postgres"
import * as Redis from "@gc/discovery-redis"
import type { Configuration } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Redacted } from "effect"
import { reportSuccess } from "./support/checks.ts"
import { joinAs, onLoopback, runQuietly, startAs } from "./support/nodes.ts"

const [postgres = "", redis = ""] = process.argv.slice(2)

const meet = async <E>(configuration: Partial<Configuration>, layer: Layer.Layer<Discovery.Discovery, E>) => {
  const a = await joinAs("a", configuration)
  await runQuietly(Effect.flatMap(startAs("b", Layer.merge(layer, Tcp.layer(onLoopback))), (b) => b.awaitMembers(2)))
  await a.leave()
}

await meet(
  { discovery: { postgres: { url: postgres } } },
  Layer.provide(Postgres.layer(), PgClient.layer({ url: Redacted.make(postgres) }))
)
await meet({ discovery: { redis: { url: redis } } }, Redis.layer({ url: Redacted.make(redis) }))
reportSuccess()
