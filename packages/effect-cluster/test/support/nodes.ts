import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import type * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import { MinimumLogLevel } from "effect/References"
import { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"

/**
 * Creates a client for an in-memory SQLite database. All nodes in the test share it, because
 * separate clients in one process would block each other.
 */
export const database = Effect.map(
  Layer.build(Layer.fresh(SqliteClient.layer({ filename: ":memory:" }))),
  Context.get(SqlClient)
)

const withDatabase = (node: TestNodes.TestNode, sql: SqlClient) => {
  const log: Array<string> = []
  const logger = Logger.layer([Logger.make(({ logLevel, message }) => void log.push(`${logLevel} ${String(message)}`))])
  return {
    ...node,
    name: node.cluster.self.name,
    /** The lines that the layers built on this node have logged. */
    log,
    /** Builds a layer on this node until the node stops. `own` replaces the database that all nodes share. */
    build: <A, E>(
      layer: Layer.Layer<A, E, Cluster.Cluster | SqlClient>,
      own: Layer.Layer<SqlClient, SqlError> = Layer.succeed(SqlClient, sql)
    ) => node.build(layer.pipe(Layer.provide(Layer.orDie(own)), Layer.provide(logger)))
  }
}

export type TestNode = ReturnType<typeof withDatabase>

const quietly = Effect.provideService(MinimumLogLevel, "Error")

/** Starts the testkit's nodes, and gives them a database and a log each. */
export const makeNodes = <const Host extends string>(...hosts: ReadonlyArray<Host>) =>
  Effect.gen(function* () {
    const sql = yield* database
    const { network, nodes, start } = yield* quietly(TestNodes.make(hosts, { cluster: { detector: "test" } }))
    const all = Object.fromEntries(hosts.map((host) => [host, withDatabase(nodes[host], sql)]))
    const startMore = (host: string) => Effect.map(quietly(start(host)), (node) => withDatabase(node, sql))
    return Object.assign(all as Record<Host, TestNode>, { network, sql, start: startMore })
  })
