/**
 * The names of the nodes of `gcluster try`. The epmd of this machine lists those that are in use.
 */
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Schedule from "effect/Schedule"
import type * as Scope from "effect/Scope"
import { randomBytes } from "node:crypto"

/** The names that are registered with the epmd of this machine. */
export type Names = Effect.Effect<
  ReadonlyArray<{ readonly name: string; readonly port: number }>,
  { readonly reason: { readonly _tag: string; readonly code?: string } }
>

/** The exports of `@gc/discovery-epmd` that are used here. The package is loaded by its name. */
export interface EpmdPackage {
  readonly unstableNames: (host: string, options: { readonly port: number | undefined }) => Names
  readonly ensureDaemon: (options: { readonly port: number | undefined }) => Effect.Effect<void, unknown, Scope.Scope>
}

const letters = Array.from("abcdefghijklmnopqrstuvwxyz")

/**
 * Returns the names that are registered with epmd, or none if another program has its port. If no epmd is running,
 * `ensured` starts one. That epmd keeps running if this node restarts under another name, so other nodes stay
 * registered.
 */
export const namesInUse = <R>(
  names: Names,
  ensured: Effect.Effect<void, unknown, R>
): Effect.Effect<ReadonlySet<string>, never, R> =>
  names.pipe(
    Effect.catchIf(
      ({ reason }) => reason.code === "ECONNREFUSED",
      () => Effect.andThen(ensured, names)
    ),
    Effect.orElseSucceed(() => []),
    Effect.map((listed) => new Set(listed.map(({ name }) => name)))
  )

/** The first free letter, or `node-` and 8 hexadecimal digits. */
export const freeName = (used: ReadonlySet<string>): string =>
  letters.find((letter) => !used.has(letter)) ?? `node-${randomBytes(4).toString("hex")}`

/** The time to wait for the registration. After that, the node runs on without it. */
const registrationTimeout = "5 seconds"

/**
 * Waits for the registration of this node. Returns false if another program has registered the name in the meantime. Returns true if nothing
 * is registered in time, because discovery logs the reason.
 */
export const isRegistered = (name: string, port: number, names: Names): Effect.Effect<boolean> =>
  names.pipe(
    Effect.flatMap((listed) => Effect.fromOption(Option.fromUndefinedOr(listed.find((each) => each.name === name)))),
    Effect.retry(Schedule.spaced("50 millis")),
    Effect.map((found) => found.port === port),
    Effect.timeoutOption(registrationTimeout),
    Effect.map(Option.getOrElse(() => true)),
    Effect.orElseSucceed(() => true)
  )
