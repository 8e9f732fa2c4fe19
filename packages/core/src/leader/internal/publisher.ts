import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import type { Service } from "../../cluster/Cluster.ts"
import type { OptionInvalid } from "../../errors/ClusterError.ts"

/** Sets the value of a metadata key, or removes the entry. It fails if the metadata is full. */
export type Publish = (entry: string | undefined) => Effect.Effect<void, OptionInvalid>

/** Returns a function that replaces the value of a metadata key without a gap. The entry goes when the scope closes. */
export const publisher = (cluster: Service, key: string, scope: Scope.Scope): Publish => {
  let published: { readonly entry: string; readonly scope: Scope.Closeable } | undefined
  return Effect.fnUntraced(function* (entry: string | undefined) {
    const before = published
    if (entry === before?.entry) return
    const next = entry === undefined ? undefined : { entry, scope: Scope.forkUnsafe(scope) }
    published = next
    if (next !== undefined) {
      const undo = Effect.suspend(() => {
        published = before
        return Scope.close(next.scope, Exit.void)
      })
      yield* Effect.onError(Scope.provide(cluster.annotate(key, next.entry), next.scope), () => undo)
    }
    if (before !== undefined) yield* Scope.close(before.scope, Exit.void)
  }, Effect.uninterruptible)
}
