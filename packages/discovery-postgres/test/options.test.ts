import { assert, describe, it } from "@effect/vitest"
import { Discovery } from "@gc/core/Discovery"
import * as Postgres from "@gc/discovery-postgres"
import { TestConfiguration } from "@gc/testkit"
import * as Config from "effect/Config"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Reactivity from "effect/reactivity/Reactivity"
import * as SqlClient from "effect/sql/SqlClient"
import * as Statement from "effect/sql/Statement"

/** A client that is never used. */
const clientOf = (driver: string, compiler: Statement.Compiler) =>
  Layer.effect(
    SqlClient.SqlClient,
    SqlClient.make({ acquirer: Effect.never, compiler, driver, spanAttributes: [] })
  ).pipe(Layer.provide(Reactivity.layer))

const postgres = clientOf(
  "pg",
  Statement.makeCompiler({
    dialect: "pg",
    placeholder: (index) => `$${index}`,
    onIdentifier: Statement.defaultEscape('"'),
    onCustom: () => ["", []],
    onRecordUpdate: () => ["", []]
  })
)

const plugins = { discovery: [Postgres.plugin] }

const problemsOf = (given: object) =>
  TestConfiguration.problems(TestConfiguration.fromFile(plugins, { discovery: { postgres: given } }))

describe("a wrong option", () => {
  it.effect.each<readonly [options: object, says: string]>([
    [{ tabel: "nodes" }, 'option "tabel" is unknown: expected one of table, lease'],
    [{ table: "gc nodes" }, 'option "table" is "gc nodes": expected the name of a table, such as "gc_nodes"'],
    [{ table: 'x"; DROP TABLE x; --' }, 'expected the name of a table, such as "gc_nodes"'],
    [{ table: "a.b.c" }, 'option "table" is "a.b.c"'],
    [{ table: "x".repeat(64) }, "expected the name of a table"],
    [{ lease: "900 millis" }, 'option "lease" is "900 millis": expected a duration from 1 second to 1 day'],
    [{ lease: "2 days" }, 'option "lease" is "2 days"'],
    [{ interval: "soon" }, 'option "interval" is "soon": expected a positive duration'],
    [{ timeout: 0 }, 'option "timeout" is 0: expected a positive duration']
  ])("is reported with its name and value: %j", ([options, says]) =>
    Effect.gen(function* () {
      const { message } = yield* Effect.flip(Effect.provide(Postgres.make(options), postgres))
      assert.include(message, says)
    })
  )

  it.effect("is reported if the client is not for PostgreSQL", () =>
    Effect.gen(function* () {
      const sqlite = clientOf("sqlite-node", Statement.makeCompilerSqlite())
      const { message } = yield* Effect.flip(Effect.provide(Postgres.make(), sqlite))
      assert.include(
        message,
        "the SqlClient uses sqlite-node; provide a PostgreSQL client instead, such as the one from @effect/sql-pg"
      )
    })
  )

  it.effect("is reported by its key in a file, without the password", () =>
    Effect.gen(function* () {
      const said = yield* problemsOf({ url: "mysql://u:hidden@rosa/x", table: "", lease: 1, interval: 0 })
      assert.lengthOf(said, 4)
      const text = said.join("\n")
      assert.include(text, "discovery.postgres.url")
      assert.include(text, "expected a URL such as postgres://user:password@web-1:5432/orders")
      assert.include(text, 'discovery.postgres.table is "": expected the name of a table')
      assert.include(text, "discovery.postgres.lease is 1: expected a duration from 1 second to 1 day")
      assert.include(text, "discovery.postgres.interval is 0: expected a positive duration")
      assert.notInclude(text, "hidden")
    })
  )
})

const sourceOf = (env: Record<string, string>, plugin = Postgres.plugin) =>
  Effect.gen(function* () {
    const configuration = yield* TestConfiguration.fromEnvironment({ discovery: [plugin] }, env)
    assert.notInclude(JSON.stringify(configuration), "hidden")
    const layer = Layer.provide(
      TestConfiguration.discovery(configuration),
      ConfigProvider.layer(ConfigProvider.fromEnv({ env }))
    )
    return yield* Effect.provide(Discovery, layer)
  })

describe("a configuration file", () => {
  it.effect("can be the example of the README", () =>
    Effect.gen(function* () {
      const readme = new URL("../README.md", import.meta.url)
      const { discoveries } = yield* TestConfiguration.fromFile(plugins, TestConfiguration.sample(readme))
      assert.deepStrictEqual(
        discoveries.map(({ key }) => key),
        ["postgres"]
      )
    })
  )

  it.effect("takes the URL of the database from its entry or from the environment", () =>
    Effect.gen(function* () {
      const url = "postgres://u:hidden@rosa/orders"
      assert.strictEqual((yield* sourceOf({ GC_DISCOVERY_POSTGRES_URL: url })).name, "postgres")
      assert.strictEqual((yield* sourceOf({ GC_DISCOVERY_POSTGRES: "{}", DATABASE_URL: url })).name, "postgres")
      const { message } = yield* Effect.flip(sourceOf({ GC_DISCOVERY_POSTGRES: "{}" }))
      assert.include(message, 'option "url" is missing: expected a URL such as postgres://')
      const wrong = yield* Effect.flip(
        sourceOf({ GC_DISCOVERY_POSTGRES: "{}", DATABASE_URL: "mysql://u:hidden@rosa/x" })
      )
      assert.include(wrong.message, 'option "DATABASE_URL" is wrong: expected a URL such as postgres://')
      assert.notInclude(wrong.message, "hidden")
    })
  )

  it.effect.each([
    "postgres://u:hidden@rosa:5432,hugo:5432/orders",
    "postgres://u:hidden@rosa,hugo/orders",
    "postgres://u:hidden/1@web-1/orders",
    "postgres:///orders?host=rosa,hugo&password=hidden",
    "postgres://u:hidden@/orders?host=/var/run/postgresql"
  ])("refuses %s with the reason, also in DATABASE_URL", (url) =>
    Effect.gen(function* () {
      const { message } = yield* Effect.flip(sourceOf({ GC_DISCOVERY_POSTGRES: "{}", DATABASE_URL: url }))
      for (const text of [message, (yield* problemsOf({ url })).join()]) {
        assert.include(
          text,
          "percent-encoded password and exactly one host; for a Unix socket, use postgres://user@localhost/"
        )
        assert.notInclude(text, "hidden")
      }
    })
  )

  it.effect.each([
    "postgres://u:hidden,too@rosa/orders?options=-csearch_path=a,b",
    "postgres://u@localhost/orders?host=/var/run/postgresql",
    "postgres:///orders?host=/var/run/postgresql&user=u",
    "postgres://u@%2Fvar%2Frun%2Fpostgresql/orders"
  ])("accepts %s", (url) =>
    Effect.map(sourceOf({ GC_DISCOVERY_POSTGRES_URL: url }), ({ name }) => assert.strictEqual(name, "postgres"))
  )

  it.effect("has no url if the program provides the client", () =>
    Effect.gen(function* () {
      const plugin = Postgres.pluginWith(postgres)
      assert.strictEqual((yield* sourceOf({ GC_DISCOVERY_POSTGRES_LEASE: "10 seconds" }, plugin)).name, "postgres")
      const failing = Postgres.pluginWith(Layer.effect(SqlClient.SqlClient, Effect.fail("no certificate")))
      const { message } = yield* Effect.flip(sourceOf({ GC_DISCOVERY_POSTGRES: "{}" }, failing))
      assert.include(message, "cannot create the PostgreSQL client: no certificate")
    })
  )

  it.effect("is not needed for layerConfig, which reads Effect's Config", () =>
    Effect.gen(function* () {
      const layer = Layer.provide(Postgres.layerConfig({ lease: Config.Duration("LEASE") }), postgres)
      const source = (env: Record<string, string>) =>
        Effect.provide(Discovery, Layer.provide(layer, ConfigProvider.layer(ConfigProvider.fromEnv({ env }))))
      assert.strictEqual((yield* source({ LEASE: "1 minute" })).name, "postgres")
      assert.include((yield* Effect.flip(source({ LEASE: "1 milli" }))).message, 'option "lease"')
      assert.include((yield* Effect.flip(source({}))).message, "LEASE")
    })
  )
})
