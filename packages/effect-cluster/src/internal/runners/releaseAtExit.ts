/**
 * Frees a runner's shards if its process exits with code 0 and runs no finalizers, as it does when nodemon restarts it.
 *
 * The members see such a node leave, so none of them removes its locks, and the next process would have to wait until those expire.
 * Nothing can wait during an exit, so this only works with SQLite, whose queries are synchronous.
 */
import type { RunnerAddress } from "effect/cluster/RunnerAddress"
import type { RunnerStorage } from "effect/cluster/RunnerStorage"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

/** All runners of a process share one listener, because Node.js warns of more than ten. */
const releases = new Set<() => void>()

const onExit = (code: number): void => {
  if (Number(code) === 0) for (const release of releases) release()
}

/** Does that until the scope closes. */
export const releaseAtExit = Effect.fnUntraced(function* (
  storage: RunnerStorage["Service"],
  address: RunnerAddress
): Effect.fn.Return<void, never, Scope.Scope> {
  const run = Effect.runForkWith(yield* Effect.context<never>())
  const release = (): void =>
    void run(Effect.ignore(Effect.andThen(storage.releaseAll(address), storage.unregister(address))))
  yield* Effect.acquireRelease(
    Effect.sync(() => releases.add(release).size === 1 && process.on("exit", onExit)),
    () => Effect.sync(() => releases.delete(release) && releases.size === 0 && process.off("exit", onExit))
  )
})
