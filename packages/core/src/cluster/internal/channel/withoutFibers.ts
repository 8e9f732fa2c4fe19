/** Sends on a byte channel without a fiber, for `@gc/node`. */
import type { ByteSender } from "../types/channel.ts"
import { payloadSenderOf } from "./payload.ts"

/**
 * Sends a message to several members as `broadcast` does, but never waits or fails. Returns the members that didn't get
 * it, for which `send` can wait or report the reason. The bytes aren't copied, and must never change afterwards.
 */
export const offer = (sender: ByteSender, nodes: Iterable<string>, bytes: Uint8Array): Iterable<string> =>
  payloadSenderOf(sender)?.offer(nodes, bytes) ?? nodes
