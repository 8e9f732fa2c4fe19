import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import { SimulatedNetwork } from "@gc/testkit"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import * as SqlClient from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import * as Stream from "effect/Stream"

/** The cookie is a raw key, because deriving one from a passphrase is slow. */
const cookie = `hex:${"0123456789abcdef".repeat(4)}`

/** A node in a test, from its start until it stops. */
export interface TestNode {
  readonly name: string
  readonly cluster: Cluster.Service
  /** The lines that the layers built on this node have logged. */
  readonly log: ReadonlyArray<string>
  /** Builds a layer on this node until the node stops. `sql` replaces the database that all nodes share. */
  readonly build: <A, E>(
    layer: Layer.Layer<A, E, Cluster.Cluster | SqlClient.SqlClient>,
    sql?: Layer.Layer<SqlClient.SqlClient, SqlError>
  ) => Effect.Effect<Context.Context<A>, E>
  /** Closes its layers, and leaves the cluster. */
  readonly stop: Effect.Effect<void>
}

/**
 * Creates a client for an in-memory SQLite database. All nodes in the test share it, because
 * separate clients in one process would block each other.
 */
export const database = Effect.map(Layer.build(Layer.fresh(SqliteClient.layer({ filename: ":memory:" }))), (context) =>
  Context.get(context, SqlClient.SqlClient)
)

/** Starts nodes in this process, with a simulated network and the real clock. Each lists all others. */
export const makeNodes = Effect.fnUntraced(function* (...names: ReadonlyArray<string>) {
  const network = yield* SimulatedNetwork.make({ latency: "1 millis" })
  const sql = yield* database
  const peers = names.map((name) => Peer.fromAddress(Address.make("memory", name, 4370)))
  const source: Discovery.Source = {
    name: "list",
    looks: () => Stream.concat(Stream.make({ _tag: "Peers", source: "list", peers }), Stream.never)
  }
  const start = Effect.fnUntraced(function* (name: string) {
    const scope = yield* Scope.fork(yield* Effect.scope)
    const cluster = yield* Cluster.make({ cluster: "shop", node: `${name}@${name}`, cookie, detector: "test" }).pipe(
      Effect.provideService(Transport, network.transport(name, { port: 4370 })),
      Effect.provideService(Discovery.Discovery, source),
      Effect.provideService(References.MinimumLogLevel, "Error"),
      Scope.provide(scope)
    )
    const log: Array<string> = []
    const logger = Logger.layer([
      Logger.make(({ logLevel, message }) => void log.push(`${logLevel} ${String(message)}`))
    ])
    const node: TestNode = {
      name: `${name}@${name}`,
      cluster,
      log,
      build: (layer, own = Layer.succeed(SqlClient.SqlClient, sql)) =>
        layer.pipe(
          Layer.provide([Layer.succeed(Cluster.Cluster, cluster), Layer.orDie(own)]),
          Layer.provide(logger),
          Layer.buildWithScope(scope)
        ),
      stop: Scope.close(scope, Exit.void)
    }
    return node
  })
  const nodes = yield* Effect.forEach(names, start)
  for (const { cluster } of nodes) yield* cluster.awaitMembers(names.length)
  return { network, nodes, sql, start }
})
