/**
 * Keeps the promises that zod abandons from ending the process.
 *
 * zod first tries a schema synchronously. If a refinement or a transformation returns a promise, it drops that promise and starts again.
 * Its public `safeParseAsync` avoids that, but can't serve topics and presences, is several times slower, and still drops the promise of
 * a second refinement once the first has rejected. We therefore mark those promises as handled where they arise. Whoever awaits one
 * still gets its rejection.
 */
import * as AppValues from "@gc/core/unstable/AppValues"

type Part = Record<string, unknown>

/** The maximum number of parts to visit. A recursive schema can create new ones without end. */
const maxParts = 20_000

const guarded = new WeakSet<object>()

const ignore = (): void => {}

/** Wraps a method that takes at most two arguments, and tells `onPromise` the second if the method returns a promise. */
const guard = (holder: unknown, name: string, onPromise: (context: unknown) => void = ignore): void => {
  const run = AppValues.peek(holder, name)
  if (typeof run !== "function") return
  const wrapper = (value: unknown, context: unknown): unknown => {
    const result: unknown = run.call(holder, value, context)
    if (result instanceof Promise) {
      result.catch(ignore)
      onPromise(context)
    }
    return result
  }
  ;(holder as Part)[name] = Object.assign(wrapper, run)
}

/** After a transformation, zod 4 would derive further promises before it gives up. */
const stopIfSynchronous = (context: unknown): void => {
  if (AppValues.peek(context, "async") === false)
    throw new Error("Encountered Promise during synchronous parse. Use .parseAsync() instead.")
}

/** Guards the functions of one schema or check, and returns what its definition contains. */
const visit = (part: object): ReadonlyArray<unknown> => {
  const internals = AppValues.peek(part, "_zod") as Part | undefined
  const definition = (internals?.["def"] ?? AppValues.peek(part, "_def")) as Part | undefined
  if (definition === undefined) return Object.values(part)
  if (definition["check"] === "custom") guard(internals, "check")
  if (definition["transform"] !== undefined) guard(internals, "run", stopIfSynchronous)
  for (const name of ["refinement", "transform"]) guard(definition["effect"], name)
  const { getter, shape } = definition
  const inner: unknown = typeof getter === "function" ? (internals?.["innerType"] ?? getter()) : undefined
  // Reading a default would call the app's function.
  const names = Object.keys(definition).filter((name) => name !== "defaultValue")
  return [inner, typeof shape === "function" ? shape() : shape, ...names.map((name) => definition[name])]
}

/** Prepares a schema of zod, once. */
export const guardZod = (schema: object): void => {
  if (guarded.has(schema)) return
  const parts = new Set([schema])
  for (const part of parts) {
    if (guarded.has(part) || parts.size > maxParts) continue
    guarded.add(part)
    AppValues.attempt(() => {
      for (const inner of visit(part)) if (typeof inner === "object" && inner !== null) parts.add(inner)
    })
  }
}
