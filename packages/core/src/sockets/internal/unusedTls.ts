import * as Effect from "effect/Effect"
import type { SecurityMode } from "../../transport/Transport.ts"
import type { TlsMaterial } from "./tlsModes.ts"

export const unusedWarning = (key: string, security: SecurityMode): string =>
  `${key} has no effect, because security is "${security}"; remove it, or set security to "mtls"`

/** The certificates that come from a configuration, for which `checkTls` reports whether they are used. */
export const configured = new WeakSet<TlsMaterial>()

/** Warns that a listener ignores the certificates that an app has passed in code, and so accepts peers without one. */
export const warnOfUnusedTls = (
  transport: string,
  tls: TlsMaterial | undefined,
  security: SecurityMode
): Effect.Effect<void> =>
  tls === undefined || configured.has(tls)
    ? Effect.void
    : Effect.logWarning(unusedWarning(`option "tls" of the ${transport} transport`, security))
