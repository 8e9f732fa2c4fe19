/**
 * What the log lines of all of gc's packages have in common. Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
import * as Context from "effect/Context"

/**
 * The level at which a node logs that it has joined, and that its members have changed. A program that prints these
 * events itself lowers it, so that each appears only once.
 *
 * @category references
 * @since 0.2.0
 */
export const MemberLevel: Context.Reference<"Info" | "Debug"> = Context.Reference("@gc/core/LogLines/MemberLevel", {
  defaultValue: (): "Info" | "Debug" => "Info"
})

/**
 * Ends a line about a failed connection with its reason, as `gcluster doctor` prints it. The fields of the line contain
 * the codes of the protocol and of TLS instead, which are other names for the same fault.
 *
 * @category conversions
 * @since 0.2.0
 */
export const endingWith = (text: string, reason: string | undefined): string =>
  reason === undefined ? text : `${text} [${reason}]`
