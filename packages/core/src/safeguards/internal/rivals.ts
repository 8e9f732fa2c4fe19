/**
 * Notices two discoveries or transports that an app has provided side by side, of which Effect keeps only the last.
 *
 * Each layer also provides a record under a key of its own, which merging keeps. A layer that is built inside another one, as in a
 * chain of `Layer.provide`, sees the record of that one, and replaces its service on purpose. Any other record belongs to a **rival**.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"

interface Provided<S> {
  readonly service: S
  /** The keys of the records that were there when the layer was built. */
  readonly replaces: ReadonlyArray<string>
}

let nextNumber = 0

const prefixOf = (key: { readonly key: string }): string => `${key.key}/#`

const recordsIn = <I, S>(context: Context.Context<never>, key: Context.Key<I, S>) =>
  [...context.mapUnsafe].filter(([name]) => name.startsWith(prefixOf(key))) as Array<[string, Provided<S>]>

/** Adds the record to a layer. The service is still built only once, but each use of the layer has its own record. */
export const recorded = <I, S, E, R>(key: Context.Key<I, S>, layer: Layer.Layer<I, E, R>): Layer.Layer<I, E, R> =>
  Layer.fromBuild((memoMap, scope) =>
    Effect.zipWith(Layer.buildWithMemoMap(layer, memoMap, scope), Effect.context<never>(), (built, outer) => {
      const service = Context.get(built, key)
      const replaces = recordsIn(outer, key).map(([name]) => name)
      const recordKey = Context.Service<Provided<S>>(`${prefixOf(key)}${nextNumber++}`)
      return Context.add(Context.make(key, service), recordKey, { service, replaces })
    })
  )

/** Returns the services that were provided beside the one in a context, and have lost against it. */
export const rivalsOf = <I, S>(context: Context.Context<I>, key: Context.Key<I, S>): ReadonlyArray<S> => {
  const all = recordsIn(context, key)
  const winner = Context.get(context, key)
  const own = all.filter(([, { service }]) => service === winner)
  // A service without a record may have been provided nearer, as `Effect.provideService` does.
  if (own.length === 0) return []
  const replaced = new Set(own.flatMap(([, { replaces }]) => replaces))
  return all.flatMap(([name, { service }]) => (service === winner || replaced.has(name) ? [] : [service]))
}
