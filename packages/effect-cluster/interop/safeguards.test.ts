/** Checks the files in `src/internal/postgres`. The nodes have real servers, and clients with default options. */
import * as PgClient from "@effect/sql-pg/PgClient"
import { assert, describe, it } from "@effect/vitest"
import { freePort } from "@gc/harness/ports"
import { clientOf, handOver, postgres, runProgram, serve, type Server } from "@gc/harness/postgres"
import { folder } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Cause from "effect/Cause"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Runner from "effect/cluster/Runner"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import * as ShardId from "effect/cluster/ShardId"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as SqlMessageStorage from "effect/cluster/SqlMessageStorage"
import * as SqlRunnerStorage from "effect/cluster/SqlRunnerStorage"
import * as Context from "effect/Context"
import * as Digest from "effect/crypto/Digest"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import { SqlClient } from "effect/sql/SqlClient"
import { rmSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as EffectCluster from "../src/index.ts"
import { areAllShardsFree } from "../src/internal/postgres/sessionLocks.ts"
import { makeNodes, type TestNode } from "../test/support/nodes.ts"

const Echo = Entity.make("Echo", [
  Rpc.make("Say", { payload: { text: Schema.String }, success: Schema.String }).annotate(ClusterSchema.Persisted, true)
])
const EchoLive = Echo.toLayer({ Say: ({ payload }) => Effect.succeed(payload.text) })

type Client = NonNullable<Parameters<TestNode["build"]>[1]>

/** Runs the entity on a node, and returns its client. */
const echoOn = (node: TestNode, sql: Client, shardingConfig: EffectCluster.Options["shardingConfig"] = {}) =>
  Effect.flatMap(
    node.build(Layer.provideMerge(EchoLive, EffectCluster.layer({ shardingConfig })), Layer.fresh(sql)),
    (context) => Effect.provideContext(Echo.client, context)
  )

/** Effect's storages without any of gc's changes, with the tables that they create. */
const plainStorage = (url: string, config: Partial<ShardingConfig.ShardingConfig["Service"]> = {}) =>
  Layer.merge(SqlRunnerStorage.layer, SqlMessageStorage.layer).pipe(
    Layer.provide([clientOf(url), ShardingConfig.layer(config), Digest.layerWebCrypto]),
    Layer.fresh,
    Layer.build,
    Effect.map(Context.get(RunnerStorage))
  )

/** A runner that is no member, and whose name wins every tie. */
const stranger = Runner.make({ address: RunnerAddress.make("a@a", 1), groups: ["default"], weight: 1 })
const shard = ShardId.make("default", 1)

describe.concurrent("after a switchover of PostgreSQL", () => {
  it.live("a runner and a client leave the standby to which the database's name has led them", () =>
    Effect.gen(function* () {
      const first = yield* postgres()
      const copy = yield* folder
      handOver(copy)
      yield* runProgram("pg_basebackup", "-d", first.url, "-D", copy, "-R", "-N", "-c", "fast")
      const second = yield* serve(copy, yield* Effect.promise(freePort))
      // A link stands for the name, because it only decides where new connections go.
      const path = join(yield* folder, "socket")
      const leadTo = ({ socket }: Server) => {
        rmSync(path, { force: true })
        symlinkSync(socket, path)
      }
      leadTo(first)

      const { a, b } = yield* makeNodes("a", "b")
      const sql = PgClient.layer({ path, username: "owner", database: "postgres" })
      const local = yield* echoOn(a, sql, { shardLockRefreshInterval: 1_000, entityMessagePollInterval: 1_000 })
      const context = yield* b.build(EffectCluster.layerClientOnly(), Layer.fresh(sql))
      const clients = [local, yield* Effect.provideContext(Echo.client, context)]
      const sayAll = Effect.forEach(
        clients.flatMap((client) => ["1", "2", "3", "4"].map((id) => client(id).Say({ text: id }))),
        (call) => Effect.exit(Effect.timeout(call, "3 seconds")),
        { concurrency: "unbounded" }
      )
      const areAllAnswered = Effect.map(sayAll, (exits) => exits.every(Exit.isSuccess))
      yield* until("the calls are answered", () => areAllAnswered)
      const hasTables = second.query("SELECT to_regclass('cluster_replies') IS NOT NULL AS has")
      yield* until("the tables have been copied", () => Effect.map(hasTables, ([row]) => row?.["has"] === true))

      yield* first.kill
      yield* second.query("SELECT pg_promote()")
      writeFileSync(join(first.data, "standby.signal"), "")
      yield* first.start
      const refusals = () => first.log().split("in a read-only transaction").length
      yield* until("the nodes write to the standby", () => Effect.map(sayAll, () => refusals() > 20))
      leadTo(second)
      yield* until("the calls are answered again", () => areAllAnswered, { timeout: "50 seconds" })
    })
  )
})

describe.concurrent("a database whose encoding lacks some characters", () => {
  const western = Effect.gen(function* () {
    const server = yield* postgres()
    yield* server.query("CREATE DATABASE western ENCODING 'WIN1252' TEMPLATE template0")
    return server.url.replace(/postgres$/, "western")
  })

  it.live("is rejected every time if it is new", () =>
    Effect.gen(function* () {
      const url = yield* western
      const { a } = yield* makeNodes("a")
      for (const layer of [EffectCluster.layer(), EffectCluster.layerClientOnly()]) {
        const { message } = yield* Effect.flip(a.build(layer, Layer.fresh(clientOf(url))))
        assert.match(message, /^the database's encoding cannot store every character; .*WIN1252/)
      }
    })
  )

  it.live("stores any payload and result if it has the tables, and ends a call whose ID it can't store", () =>
    Effect.gen(function* () {
      const url = yield* western
      yield* Effect.scoped(plainStorage(url))
      const { a } = yield* makeNodes("a")
      const echo = yield* echoOn(a, clientOf(url))
      const text = "merci \\é \u{1F600} \u4e16"
      assert.strictEqual(yield* echo("café").Say({ text }), text)
      const cause = yield* Effect.flip(Effect.sandbox(echo("\u{1F600}").Say({ text: "" })))
      assert.isTrue(Cause.hasDies(cause))
      assert.match(Cause.pretty(cause), /the database's encoding lacks a character/)
    })
  )
})

describe.concurrent("in the hour before the database's clocks go back", () => {
  /** A zone whose summer time ends in half an hour. Its days count from 0, and its times are local. */
  const endingZone = () => {
    const end = new Date(Date.now() + 30 * 60_000)
    const day = Math.floor((end.getTime() - Date.UTC(end.getUTCFullYear(), 0)) / 86_400_000)
    return `STD0DST,${(day + 181) % 365}/0,${day}/${end.getUTCHours() + 1}:${end.getUTCMinutes()}`
  }
  /** `NOW()` is fixed before a query takes its snapshot, so a heartbeat written in between would seem to lie ahead. */
  const countAhead = (server: Server) =>
    Effect.map(
      server.query(`SELECT FROM cluster_runners WHERE last_heartbeat > clock_timestamp()
        UNION ALL SELECT FROM cluster_locks WHERE acquired_at > clock_timestamp()`),
      (rows) => rows.length
    )

  it.live(
    "no heartbeat or lock lies ahead once nodes have started, not even those of a runner without the change",
    () =>
      Effect.gen(function* () {
        const server = yield* postgres({ timezone: endingZone() })
        const config = { shardLockDisableAdvisory: true }
        const plain = yield* plainStorage(server.url, config)
        yield* plain.register(stranger, true)
        yield* plain.acquire(stranger.address, [shard])
        yield* plain.refresh(stranger.address, [shard])
        assert.strictEqual(yield* countAhead(server), 2)

        const { a, b, c } = yield* makeNodes("a", "b", "c")
        yield* Effect.forEach([a, b, c], (node) => echoOn(node, clientOf(server.url), config), { concurrency: 3 })
        assert.strictEqual(yield* countAhead(server), 0)
        assert.notMatch([a, b, c].flatMap(({ log }) => log).join(), /timestamptz/)

        const afterRollback = yield* plainStorage(server.url, config)
        for (const storage of [plain, afterRollback]) {
          yield* storage.register(stranger, true)
          assert.lengthOf(yield* storage.refresh(stranger.address, [shard]), 1)
        }
        assert.strictEqual(yield* countAhead(server), 0)
      })
  )

  it.live("a node starts with a warning if a table is in use, and the next one changes it", () =>
    Effect.gen(function* () {
      const server = yield* postgres({ timezone: endingZone() })
      yield* Effect.scoped(plainStorage(server.url))
      const { a, b } = yield* makeNodes("a", "b")
      const backup = Context.get(yield* Layer.build(Layer.fresh(clientOf(server.url))), SqlClient)
      yield* backup.withTransaction(
        Effect.andThen(backup`SELECT FROM cluster_runners`, echoOn(a, clientOf(server.url)))
      )
      assert.match(a.log.join(), /cannot change cluster_runners.last_heartbeat to timestamptz/)
      yield* echoOn(b, clientOf(server.url))
      assert.notMatch(b.log.join(), /timestamptz/)
      assert.strictEqual(yield* countAhead(server), 0)
    })
  )
})

describe("a second app in another schema", () => {
  it.live("is rejected every time, unless its locks are rows", () =>
    Effect.gen(function* () {
      const server = yield* postgres()
      yield* server.query("CREATE SCHEMA second AUTHORIZATION node")
      yield* server.query("ALTER ROLE node SET search_path = second")
      const second = clientOf(server.url.replace("owner@", "node@"))
      const [{ a, b }, { c }] = [yield* makeNodes("a", "b"), yield* makeNodes("c")]
      const first = yield* echoOn(a, clientOf(server.url))
      yield* first("one").Say({ text: "" })

      for (const layer of [EffectCluster.layer(), EffectCluster.layerClientOnly()]) {
        const { message } = yield* Effect.flip(c.build(layer, Layer.fresh(second)))
        assert.match(message, /^another app runs entities in this PostgreSQL database.*the schema public/)
      }
      const echo = yield* echoOn(c, second, { shardLockDisableAdvisory: true })
      assert.strictEqual(yield* echo("one").Say({ text: "hello" }), "hello")
      yield* echoOn(b, clientOf(server.url))
    })
  )
})

describe.concurrent("apps whose URLs differ in ?schema=", () => {
  const connect = (node: TestNode, url: string) =>
    node.build(EffectCluster.layerClientOnly(), Layer.fresh(clientOf(url)))

  it.live("leave the tables to the first, with its messages, until the statement in the error frees them", () =>
    Effect.gen(function* () {
      const { query, url } = yield* postgres()
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const first = `${url}?schema=it's`
      const echo = yield* Effect.provideContext(Echo.client, yield* connect(a, first))
      yield* echo("one").Say({ text: "" }, { discard: true })
      yield* a.stop
      for (const other of [url, `${url}?schema=staging`])
        assert.match((yield* Effect.flip(connect(b, other))).message, /^another app uses gc's tables.*that app "it's"/)
      yield* echoOn(b, clientOf(first))
      yield* until("the message is answered", () =>
        Effect.map(query("SELECT FROM public.cluster_replies"), (rows) => rows.length === 1)
      )

      const { message } = yield* Effect.flip(connect(c, url))
      yield* query(/COMMENT .* NULL/.exec(message)![0])
      for (const same of [url, `${url}?schema=public`]) yield* connect(c, same)
    })
  )

  it.live("can't both start at the same time", () =>
    Effect.gen(function* () {
      const { url } = yield* postgres()
      yield* Effect.scoped(plainStorage(url))
      const { a, b } = yield* makeNodes("a", "b")
      const starts = [connect(a, `${url}?schema=a`), connect(b, `${url}?schema=b`)]
      assert.sameMembers(yield* Effect.forEach(starts, Effect.isSuccess, { concurrency: 2 }), [true, false])
    })
  )
})

describe.concurrent("if new tables are granted to the roles of a web API, as on Supabase,", () => {
  const published = Effect.gen(function* () {
    const server = yield* postgres()
    for (const statement of [
      "CREATE ROLE anon",
      "CREATE ROLE authenticated",
      "GRANT CREATE ON SCHEMA public TO node",
      "ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO anon, authenticated, node",
      "ALTER DEFAULT PRIVILEGES GRANT ALL ON SEQUENCES TO node",
      "CREATE TABLE products (name text)"
    ]) {
      yield* server.query(statement)
    }
    const granted = server.query(`SELECT DISTINCT table_name::text FROM information_schema.table_privileges
      WHERE grantee IN ('anon', 'authenticated') ORDER BY 1`)
    return {
      ...server,
      nodeUrl: server.url.replace("owner@", "node@"),
      granted: Effect.map(granted, (rows) => rows.map((row) => row["table_name"]))
    }
  })

  it.live("those roles lose gc's tables, and a node that doesn't own them still works", () =>
    Effect.gen(function* () {
      const { granted, nodeUrl, url } = yield* published
      const { a, b } = yield* makeNodes("a", "b")
      yield* a.build(EffectCluster.layerClientOnly(), Layer.fresh(clientOf(url)))
      assert.deepStrictEqual(yield* granted, ["products"])
      const echo = yield* echoOn(b, clientOf(nodeUrl))
      assert.strictEqual(yield* echo("one").Say({ text: "hello" }), "hello")
      assert.notMatch([...a.log, ...b.log].join(), /web API/)
    })
  )

  it.live("the owner's nodes protect existing tables that lack row-level security, and another node warns", () =>
    Effect.gen(function* () {
      const { granted, nodeUrl, query, url } = yield* published
      yield* Effect.scoped(plainStorage(url))
      yield* query("ALTER TABLE cluster_locks ENABLE ROW LEVEL SECURITY")
      const { a, b, c, d } = yield* makeNodes("a", "b", "c", "d")
      yield* a.build(EffectCluster.layerClientOnly(), Layer.fresh(clientOf(nodeUrl)))
      assert.match(a.log.join(), /may publish .*cluster_messages/)
      yield* Effect.forEach([b, c, d], (node) => echoOn(node, clientOf(url)), { concurrency: 3 })
      assert.deepStrictEqual(yield* granted, ["cluster_locks", "products"])
      assert.notMatch([b, c, d].flatMap(({ log }) => log).join(), /web API/)
    })
  )
})

describe.concurrent("a restricted user", () => {
  const restricted = Effect.gen(function* () {
    const server = yield* postgres()
    yield* server.query("REVOKE EXECUTE ON FUNCTION pg_terminate_backend FROM PUBLIC")
    yield* server.query("GRANT CREATE ON SCHEMA public TO node")
    return { ...server, sql: clientOf(server.url.replace("owner@", "node@")) }
  })

  it.live("runs entities without pg_terminate_backend", () =>
    Effect.gen(function* () {
      const { sql } = yield* restricted
      const { a } = yield* makeNodes("a")
      assert.strictEqual(yield* (yield* echoOn(a, sql))("one").Say({ text: "hello" }), "hello")
    })
  )

  it.live("is told the GRANT that it needs for cluster_deaths", () =>
    Effect.gen(function* () {
      const { query, sql } = yield* restricted
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const connect = (node: TestNode) => node.build(EffectCluster.layerClientOnly(), Layer.fresh(sql))
      yield* connect(a)
      yield* query("ALTER TABLE cluster_deaths OWNER TO owner")
      const { message } = yield* Effect.flip(connect(b))
      yield* query(/GRANT .* TO node/.exec(message)![0])
      yield* connect(b)
      assert.notMatch(b.log.join(), /cluster_deaths/)
      yield* query("REVOKE DELETE ON cluster_deaths FROM node")
      yield* connect(c)
      assert.match(c.log.join(), /run GRANT DELETE ON cluster_deaths TO node/)
    })
  )
})

describe("a runner that is registered but is no member", () => {
  it.live("keeps its shards while it has its session, and loses them with it", () =>
    Effect.gen(function* () {
      const { url } = yield* postgres()
      const session = yield* Scope.fork(yield* Effect.scope)
      const plain = yield* Scope.provide(plainStorage(url), session)
      const areFree = Effect.provide(SqlClient.use(areAllShardsFree), Layer.fresh(clientOf(url)))
      assert.isTrue(yield* areFree)
      yield* plain.register(stranger, true)
      yield* plain.acquire(stranger.address, [shard])
      assert.isFalse(yield* areFree)

      const { z } = yield* makeNodes("z")
      // The registration outlasts the test, so only the end of the session can remove it.
      const echo = yield* echoOn(z, clientOf(url), { shardLockExpiration: "1 hour" })
      yield* until("the node gives way", () => z.log.some((line) => line.includes("this node is not running entities")))
      assert.lengthOf(yield* plain.getRunners, 2)
      yield* Scope.close(session, Exit.void)
      assert.strictEqual(yield* echo("one").Say({ text: "hello" }), "hello")
    })
  )
})
