import type { Member } from "@gc/core/Member"
import type * as Cluster from "@gc/core/Cluster"
import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import type { MachineId } from "effect/cluster/MachineId"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"

/** Whether a member has announced that it is registered as a runner. */
export const isAnnounced = ({ metadata }: Member): boolean =>
  OwnEntries.ownValue(metadata, OwnEntries.ownKeys.runner) !== undefined

/** Announces a machine ID to all members, in one entry of this node's metadata. */
export interface Announcement {
  readonly announce: (machine: MachineId) => Effect.Effect<void>
  readonly withdraw: Effect.Effect<void>
}

export const makeAnnouncement = (
  cluster: Cluster.Service,
  key: string
): Effect.Effect<Announcement, never, Scope.Scope> =>
  Effect.gen(function* () {
    const scope = yield* Effect.scope
    let current: Scope.Closeable | undefined
    const withdraw = Effect.suspend(() => {
      const last = current
      current = undefined
      return last === undefined ? Effect.void : Scope.close(last, Exit.void)
    })
    return {
      withdraw,
      announce: (machine) =>
        Effect.gen(function* () {
          yield* withdraw
          current = yield* Scope.fork(scope)
          // A failure is only logged: without the announcement, the other nodes just find a
          // runner a little later, and this node still avoids their machine IDs.
          yield* cluster.annotate(key, `${machine}`).pipe(Scope.provide(current), Effect.ignore({ log: "Warn" }))
        })
    }
  })
