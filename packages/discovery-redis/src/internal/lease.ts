import { monotonicMillis } from "@gc/core/LocalMachine"
import type { LocalNode } from "@gc/core/LocalNode"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import type { Connection } from "./connection.ts"
import { keyOf, valueOf } from "./entries.ts"
import type { Settings } from "./options.ts"

/** The key of this node, which expires unless it is renewed. */
export interface Lease {
  readonly key: string
  /** When the key was found to be lost, in monotonic milliseconds; `-Infinity` if it never was. */
  readonly lostAt: () => number
  /** Restores the key. Called if a lookup does not find it. */
  readonly restore: Effect.Effect<void>
}

/** The maximum delay before the next attempt, in milliseconds. */
const maxDelay = { renewal: 30_000, retry: 5_000 }

/** The maximum time for deleting the key when the node stops. A key that remains expires with its lease. */
const withdrawTimeout = Duration.seconds(2)

/** Writes the key of this node, renews it until the scope closes, and then deletes it. Failed attempts are repeated. */
export const keepLease = Effect.fnUntraced(function* (settings: Settings, connection: Connection, self: LocalNode) {
  const key = keyOf(settings.prefix, self)
  const millis = Math.ceil(Duration.toMillis(settings.lease))
  let hasAttempted = false
  let hasWritten = false
  let lostAt = -Infinity
  let problem = ""

  /** Logs a new problem, or that the last one is solved (`""`). */
  const report = (current: string) =>
    Effect.suspend(() => {
      if (problem === current) return Effect.void
      problem = current
      return current === ""
        ? Effect.logInfo("this node is now listed in Redis")
        : Effect.logWarning(`cannot list this node in Redis yet, and will keep trying: ${current}`)
    }).pipe(Effect.annotateLogs({ cluster: self.cluster, node: self.name }))

  const write = Effect.gen(function* () {
    // The addresses may have changed: a listener that was reopened can have another port.
    const value = valueOf(self)
    if (value === undefined) return yield* report("it has no address that other nodes can connect to")
    hasAttempted = true
    const options = { expiration: { type: "PX", value: millis }, GET: true } as const
    const previous = yield* connection.run((client) => client.set(key, value, options))
    if (previous === null && hasWritten) lostAt = yield* monotonicMillis
    hasWritten = true
    yield* report("")
  })

  /** Writes the key. Returns the delay until the next attempt in milliseconds, which is shorter after a failure. */
  const attempt = write.pipe(
    Effect.as(Math.min(millis / 3, maxDelay.renewal)),
    Effect.catch((error) => Effect.as(report(error.message), Math.min(millis / 10, maxDelay.retry)))
  )
  // A random delay, so that nodes that lost the same server do not return at the same moment.
  const wait = (delay: number) => Effect.flatMap(Random.next, (random) => Effect.sleep(delay * (0.8 + 0.2 * random)))

  yield* Effect.addFinalizer(() =>
    connection
      .run((client) => client.del(key))
      .pipe(
        Effect.retry({ times: 1, while: (error) => error._tag === "LookTimeout" }),
        Effect.timeout(withdrawTimeout),
        Effect.catch(() =>
          Effect.logDebug(
            `cannot delete this node's key, so it stays listed in Redis for ${Duration.format(settings.lease)}`
          )
        ),
        Effect.when(Effect.sync(() => hasAttempted))
      )
  )
  // The first write precedes the first lookup. If two nodes start at the same time, the one that writes last then finds the other.
  const firstDelay = yield* attempt
  yield* wait(firstDelay).pipe(
    Effect.andThen(Effect.forever(Effect.flatMap(attempt, wait))),
    Effect.ignoreCause({
      log: "Unhandled",
      message: "this node stopped renewing its key in Redis because of an unexpected error; please report this as a bug"
    }),
    Effect.annotateLogs({ cluster: self.cluster, node: self.name }),
    Effect.forkScoped
  )
  const lease: Lease = {
    key,
    lostAt: () => lostAt,
    restore: Effect.suspend(() => (hasWritten ? Effect.ignore(write) : Effect.void))
  }
  return lease
})
