import * as Discovery from "@gc/core/Discovery"
import type { LocalNode } from "@gc/core/LocalNode"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Semaphore from "effect/Semaphore"
import type { SqlClient } from "effect/sql/SqlClient"
import { abandonable } from "./abandonable.ts"
import { failureOf, isMissing, isReadOnly } from "./failures.ts"
import type { Settings } from "./options.ts"
import { reconnect } from "./ownSockets.ts"
import { addressesOf } from "./rows.ts"
import type { Row, Statements } from "./statements.ts"
import { migrate } from "./table.ts"

/** The maximum time for deleting the row when the node stops. A row that remains expires with its lease. */
const withdrawTimeout = Duration.seconds(2)

/**
 * Keeps a row for this node until the scope closes. The returned effect renews the row and reads those of the cluster.
 * If the database accepts no writes, it only reads.
 */
export const keepRegistered = Effect.fnUntraced(function* (
  sql: SqlClient,
  { table, timeout }: Settings,
  statements: Statements,
  self: LocalNode
) {
  // Each write holds this until the database has responded, or the client has given up.
  const writing = Semaphore.makeUnsafe(1)
  let hasWritten = false
  let problem = ""

  /** Logs a new problem, or that the last one is solved (`""`). */
  const report = (current: string) =>
    Effect.suspend(() => {
      if (problem === current) return Effect.void
      problem = current
      return current === ""
        ? Effect.logInfo(`this node is now listed in ${table}`)
        : Effect.logWarning(`cannot list this node in ${table} yet, and will keep trying: ${current}`)
    }).pipe(Effect.annotateLogs({ cluster: self.cluster, node: self.name }))

  // The first write is a statement before the one that also reads. If two nodes start at the same time, the one that
  // writes last then finds the other.
  const writeAndRead = (addresses: string) =>
    Effect.suspend(() => {
      const both = statements.writeAndRead(addresses)
      if (hasWritten) return both
      const first = Effect.tap(statements.write(addresses), () => Effect.sync(() => (hasWritten = true)))
      return Effect.andThen(first, both)
    })
  const migrateIfMissing = (addresses: string) =>
    Effect.catchIf(writeAndRead(addresses), isMissing, () =>
      Effect.andThen(migrate(sql, table), writeAndRead(addresses))
    )

  yield* Effect.addFinalizer(() =>
    statements.withdraw.pipe(writing.withPermit, abandonable, Effect.timeout(withdrawTimeout), Effect.ignore)
  )

  /** Reads the rows. If the table is missing, the failure of the write says why it was not created. */
  const read = (writeFailure?: string) =>
    Effect.mapError(abandonable(statements.read), (error) =>
      writeFailure !== undefined && isMissing(error)
        ? new Discovery.LookupFailed({ detail: `cannot create or upgrade ${table}: ${writeFailure}`, cause: error })
        : failureOf(table, error)
    )
  const rows: Effect.Effect<ReadonlyArray<Row>, Discovery.LookupFailed> = Effect.suspend(() => {
    const addresses = addressesOf(self)
    if (addresses === "") return Effect.tap(read(), () => report("it has no address that other nodes can connect to"))
    let isStandby = false
    return migrateIfMissing(addresses).pipe(
      writing.withPermit,
      abandonable,
      Effect.tapError((error) => Effect.sync(() => (isStandby = isReadOnly(error)))),
      Effect.mapError((error) => failureOf(table, error).detail),
      // A commit may wait for a missing standby, while reading still works.
      Effect.timeoutOrElse({
        duration: Duration.times(timeout, 0.5),
        orElse: () => Effect.fail(`no response within ${Duration.toMillis(timeout) / 2} ms`)
      }),
      Effect.tap(() => report("")),
      Effect.catch((detail) => Effect.tap(read(detail), () => report(detail))),
      // After a failover, a new connection may lead to the primary.
      Effect.ensuring(Effect.sync(() => isStandby && reconnect(sql)))
    )
  })
  return rows
})
