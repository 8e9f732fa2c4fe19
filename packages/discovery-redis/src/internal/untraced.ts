/** Hides the discovery from OpenTelemetry's automatic instrumentation, which would make a trace of each of its commands. */

/** The part of OpenTelemetry's context manager that this needs. */
interface Contexts {
  active(): { setValue(key: symbol, value: unknown): object }
  with<A>(context: object, run: () => A): A
}

/** All copies of `@opentelemetry/api` 1 share their state under this key, so gc doesn't have to depend on the package. */
const api = Symbol.for("opentelemetry.js.api.1")

/** The key that `suppressTracing` of `@opentelemetry/core` sets. */
const isSuppressed = Symbol.for("OpenTelemetry SDK Context Key SUPPRESS_TRACING")

/** Runs a function, and whatever it starts, without recording spans. */
export const untraced = <A>(run: () => A): A => {
  const contexts = (globalThis as { readonly [api]?: { readonly context?: Contexts } })[api]?.context
  return contexts === undefined ? run() : contexts.with(contexts.active().setValue(isSuppressed, true), run)
}
