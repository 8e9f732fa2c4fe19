import { ChannelError, ChannelUnavailable } from "@gc/core/ChannelError"
import * as AppValues from "@gc/core/unstable/AppValues"
import { quoted } from "@gc/core/unstable/Safeguards"
import * as ServedNames from "@gc/core/unstable/ServedNames"
import * as Effect from "effect/Effect"

/**
 * The valid names of a group. With its prefix, a name has to fit into a metadata key of 64
 * characters.
 */
const syntax = /^[A-Za-z0-9_.-]{1,60}$/

const invalid = (what: string, name: string, expected: string): Effect.Effect<never, ChannelError> => {
  const detail = `${what} is ${typeof name === "string" ? quoted(name) : `of type ${typeof name}`}: expected ${expected}`
  return Effect.fail(
    new ChannelError({ channel: AppValues.textOf(name), node: "", reason: new ChannelUnavailable({ detail }) })
  )
}

/** Returns the key of a group in the metadata of its servers. */
export const groupKeyOf = (served: string): Effect.Effect<string, ChannelError> =>
  syntax.test(AppValues.textOf(served))
    ? Effect.succeed(ServedNames.groupPrefix + served)
    : invalid("the name of an RPC group", served, '1 to 60 letters, digits, "_", "." or "-"')

/** Returns the key of a procedure in the metadata of its servers. */
export const procedureKeyOf = (tag: string): Effect.Effect<string, ChannelError> =>
  ServedNames.isProcedureName(tag)
    ? Effect.succeed(ServedNames.prefix + tag)
    : invalid("the tag of a procedure", tag, ServedNames.aProcedureName)

/** Strips the prefix from the metadata key of a group or a procedure, and returns its name. */
export const servedOf = (key: string): string => key.slice(key.indexOf(".") + 1)
