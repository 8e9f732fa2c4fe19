/** Sends and receives on a byte channel without a fiber, for `@gc/node`. */
import type { ByteSender, Message } from "../types/channel.ts"
import type { OpenChannel } from "./mailboxes.ts"
import { payloadSenderOf } from "./payload.ts"

/**
 * Sends a message to several members as `broadcast` does, but never waits or fails. Returns the members that didn't get
 * it, for which `send` can wait or report the reason. The bytes aren't copied, and must never change afterwards.
 */
export const offer = (sender: ByteSender, nodes: Iterable<string>, bytes: Uint8Array): Iterable<string> =>
  payloadSenderOf(sender)?.offer(nodes, bytes) ?? nodes

/**
 * Does what `channel.receive` does, but with a callback, which saves a fiber for each batch. If messages are waiting,
 * the callback runs before this returns. Returns a function that cancels the wait.
 */
export const receive = (
  { mailbox }: OpenChannel,
  onMessages: (messages: ReadonlyArray<Message<Uint8Array>>) => void
): (() => void) => {
  const cancel = (): void => {
    if (mailbox.listener === check) mailbox.listener = undefined
  }
  const check = (): void => {
    const messages = mailbox.takeNow()
    if (messages === undefined) return
    cancel()
    onMessages(messages)
  }
  mailbox.listener = check
  check()
  return cancel
}
