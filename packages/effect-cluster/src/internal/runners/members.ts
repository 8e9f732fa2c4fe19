import type * as Cluster from "@gc/core/Cluster"
import type { Member } from "@gc/core/Member"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { formatRunnerAddress, runnerAddressOf } from "./runnerAddress.ts"

/** The live members of the cluster, and the runners that ended. */
export interface Members {
  readonly all: Effect.Effect<ReadonlyArray<Member>>
  /**
   * The runners that have ended but haven't been removed from the storage yet, by their formatted
   * address. `dead` means that the process has ended. `ended` means that it may still run and hold
   * its locks: it has left, or a new process has taken its name. A member that is down after a
   * timeout isn't listed, because it may only be unreachable.
   */
  readonly ends: Map<string, "dead" | "ended">
  /** Whether this node has left the cluster. Its program may still run. */
  readonly hasLeft: () => boolean
}

/** Follows the members until the scope closes, and calls `onChange` after each event. */
export const watchMembers = (
  cluster: Cluster.Service,
  onChange: () => void
): Effect.Effect<Members, never, Scope.Scope> =>
  Effect.gen(function* () {
    const ends: Members["ends"] = new Map()
    let hasLeft = false
    const follow = Stream.runForEach(cluster.events, (event) =>
      Effect.sync(() => {
        onChange()
        if (event._tag === "NameConflict") return
        const address = formatRunnerAddress(runnerAddressOf(event.member))
        if (event._tag === "Left") ends.set(address, "ended")
        if (event._tag !== "Down") return
        if (event.reason === "closed") ends.set(address, "dead")
        if (event.reason === "restarted") ends.set(address, "ended")
      })
    )
    const leave = Effect.sync(() => {
      hasLeft = true
      onChange()
    })
    yield* Effect.forkScoped(Effect.andThen(follow, leave))
    return { all: cluster.members, ends, hasLeft: () => hasLeft }
  })
