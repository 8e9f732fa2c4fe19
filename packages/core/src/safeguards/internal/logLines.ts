/** What the log lines of all of gc's packages have in common. */
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { tame } from "./foreign.ts"
import { oneLine, printable } from "./printable.ts"

/**
 * The level at which a node logs that it has joined, and that its members have changed. A program that prints these
 * events itself lowers it, so that each appears only once.
 */
export const MemberLevel: Context.Reference<"Info" | "Debug"> = Context.Reference("@gc/core/LogLines/MemberLevel", {
  defaultValue: (): "Info" | "Debug" => "Info"
})

/**
 * Ends a line about a failed connection with its reason, as `gcluster doctor` prints it. The fields of the line contain
 * the codes of the protocol and of TLS instead, which are other names for the same fault.
 */
export const endingWith = (text: string, reason: string | undefined): string =>
  reason === undefined ? text : `${text} [${reason}]`

/** Replaces the errors and defects of the app that can't be formatted safely with copies. */
export const tamed = (cause: Cause.Cause<unknown>, limit?: number): Cause.Cause<unknown> =>
  Cause.fromReasons(
    cause.reasons.map((reason) => {
      if (Cause.isInterruptReason(reason)) return reason
      const given = Cause.isDieReason(reason) ? reason.defect : reason.error
      const safe = tame(given, limit)
      if (Object.is(safe, given)) return reason
      return Cause.isDieReason(reason) ? Cause.makeDieReason(safe) : Cause.makeFailReason(safe)
    })
  )

/** Logs a message as one escaped line, from a fiber that has to go on, even if the app's logger throws. */
export const logSafely = (level: "Info" | "Warn" | "Error", text: string): Effect.Effect<void> =>
  Effect.ignoreCause(Effect.logWithLevel(level)(oneLine(text)))

/**
 * Logs why code of the app has failed. It never fails itself, whatever the cause or the logger. Only `text` is escaped, because
 * loggers that report errors need the originals.
 */
export const logCause = (text: string, cause: Cause.Cause<unknown>): Effect.Effect<void> =>
  Effect.ignoreCause(Effect.suspend(() => Effect.logError(printable(text), tamed(cause))))
