/**
 * Keeps the handlers of an app out of the requests of others.
 *
 * No runtime has a public function for an empty async context, and frameworks load modules inside requests. gc therefore keeps one
 * `AsyncResource`, which it creates as early as it can and empties through private parts of Node.js and Deno. Bun has none, so there the
 * resource keeps the context in which gc was loaded. `isIsolated` tries all this out, because private parts can change in any release.
 */
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks"

/**
 * The descriptions of the symbols under which a resource of Node.js keeps its stores: one frame, or one object with
 * `--no-async-context-frame`.
 */
const storeKeys: ReadonlySet<string | undefined> = new Set(["context_frame", "kAsyncLocalStorageContext"])

/** What gc reads from the global object. */
interface Globals {
  /**
   * An `AsyncResource` that the entry point of `@gc/node` creates at import time. It only loads this module during the
   * first `join()`, which may already be inside a request.
   */
  readonly [key: symbol]: AsyncResource | undefined
  readonly Deno?: {
    readonly internal: symbol
    readonly [key: symbol]: { readonly core?: { readonly setAsyncContext?: (context: undefined) => void } } | undefined
  }
}

const globals = globalThis as unknown as Globals

/** Creates a resource without the stores of `outer`, as far as the runtime allows. */
const emptied = (outer: AsyncResource): AsyncResource =>
  outer.runInAsyncScope(() => {
    const { Deno } = globals
    Deno?.[Deno.internal]?.core?.setAsyncContext?.(undefined)
    const resource = new AsyncResource("gc")
    for (const key of Object.getOwnPropertySymbols(resource)) {
      if (storeKeys.has(key.description)) Reflect.set(resource, key, undefined)
    }
    return resource
  })

/** Returns the result of `run`, or `fallback` if a private part of the runtime throws. */
const orElse = <A>(run: () => A, fallback: A): A => {
  try {
    return run()
  } catch {
    return fallback
  }
}

const loaded = globals[Symbol.for("@gc/node/loaded")] ?? new AsyncResource("gc")
const root = orElse(() => emptied(loaded), loaded)

/** The resources of Bun and Deno have private fields, which an object can't inherit. Neither keeps its stores in the resource. */
const needsCopies = !("bun" in process.versions || "deno" in process.versions)

const inherit = (resource: AsyncResource): AsyncResource => Object.create(resource) as AsyncResource

const isInheritable = needsCopies && orElse(() => inherit(root).runInAsyncScope(() => true), false)

/**
 * Returns a cheap copy of an `AsyncResource`, because with `--no-async-context-frame`, `enterWith` writes to the current one. Creating a new
 * resource makes each call a tenth more expensive, so that is only the fallback.
 */
const copyOf = (resource: AsyncResource): AsyncResource => {
  if (isInheritable) return inherit(resource)
  return needsCopies ? resource.runInAsyncScope(() => new AsyncResource("gc")) : resource
}

/**
 * Runs a function outside every `AsyncLocalStorage`. Use it for every callback of the app, because gc delivers the work of many requests
 * from one socket or timer, whose context belongs to the request that happened to come first.
 */
export const withoutContext = <Args extends ReadonlyArray<unknown>, R>(run: (...args: Args) => R, ...args: Args): R =>
  copyOf(root).runInAsyncScope(run as () => R, undefined, ...args)

const probe = (): boolean => {
  const storage = new AsyncLocalStorage<string>()
  const read = (): string | undefined => storage.getStore()
  try {
    return storage.run("a request", () => {
      const resource = "bun" in process.versions ? root : emptied(new AsyncResource("gc"))
      copyOf(resource).runInAsyncScope(() => storage.enterWith("a handler"))
      return copyOf(resource).runInAsyncScope(read) === undefined
    })
  } finally {
    // With `--no-async-context-frame`, an enabled storage slows down every promise.
    storage.disable()
  }
}

/** Whether `withoutContext` hides both the request that has loaded gc and the store that an earlier function has entered. */
export const isIsolated: boolean = orElse(probe, false)
