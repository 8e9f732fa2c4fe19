import { ChannelError, ChannelUnavailable } from "@gc/core/ChannelError"
import * as Effect from "effect/Effect"

/** A key of metadata has 64 characters at most. */
const syntax = /^[A-Za-z0-9_.-]{1,60}$/

const prefix = "rpc."

/** Returns the key of a served name in the metadata of its servers. */
export const keyOf = (served: string): Effect.Effect<string, ChannelError> => {
  if (syntax.test(served)) return Effect.succeed(prefix + served)
  const detail = `the name of an RPC group is ${JSON.stringify(served)}: expected 1 to 60 letters, digits, "_", "." or "-"`
  return Effect.fail(
    new ChannelError({ channel: String(served), node: "", reason: new ChannelUnavailable({ detail }) })
  )
}

export const servedOf = (key: string): string => key.slice(prefix.length)
