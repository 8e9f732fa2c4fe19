/** The types of channels, which `Channel` exports. */
import type { NonEmptyReadonlyArray } from "effect/Array"
import type * as Effect from "effect/Effect"
import type * as Stream from "effect/Stream"
import type { ChannelError } from "../../ChannelError.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"

/**
 * A message that you have received, along with the name of the node that sent it.
 *
 * @category models
 * @since 0.1.0
 */
export interface Message<A> {
  readonly from: NodeName
  readonly message: A
  /**
   * The span in which the message was sent. It is only set if the sender has a tracer. `traceId` has 32 hexadecimal
   * digits, and `spanId` has 16.
   */
  readonly span?: { readonly traceId: string; readonly spanId: string } | undefined
}

/**
 * A channel that carries typed messages between the nodes that open it under the same name.
 *
 * **Details**
 *
 * - A message arrives at most once. Messages from the same sender arrive in order, even if a broken link loses some of them.
 * - `send` returns when you can send more to that node, which doesn't mean that the message has arrived. If the
 *   receiver has fallen behind, `send` waits for it to catch up. A message to your own node is delivered locally.
 * - `broadcast` sends a message to every other member, and waits for the slowest of them. It returns the names of the
 *   members that it sent to, leaving out any that are stopping or have just left. It fails once your own node has left.
 * - If you consume `messages` more than once, each message goes to only one consumer. A message that can't be decoded
 *   is counted, logged and skipped.
 * - `messages` ends when the channel's scope closes. It carries on after `cluster.leave`, with the messages from your own node.
 * - Don't wait for a send on this channel while you handle one of its messages. In a burst, two nodes would wait for each other.
 * - By the time that you get a node's first message, the node is already in `members` and its `Up` event has been
 *   published.
 *
 * @category models
 * @since 0.1.0
 */
export interface Channel<A> {
  /** The name of the channel. */
  readonly name: string
  /**
   * Sends a message to one member, and waits while that member is behind. If `node` isn't a valid node name, it fails
   * with `NotConnected`, and `detail` explains what is wrong with the name.
   */
  readonly send: (node: NodeName | (string & {}), message: A) => Effect.Effect<void, ChannelError>
  /** Sends a message to all other members, waits for the slowest of them, and returns their names. */
  readonly broadcast: (message: A) => Effect.Effect<ReadonlyArray<NodeName>, ChannelError>
  /** A stream of the messages that arrive, each with the name of its sender. */
  readonly messages: Stream.Stream<Message<A>>
}

/**
 * The sending half of a byte channel. Use it when the messages are read by other nodes, or by another part of your app.
 * You can open any number of senders for the same channel.
 *
 * @category models
 * @since 0.1.0
 */
export interface ByteSender {
  /** The name of the channel. */
  readonly name: string
  /**
   * Sends a message to one member, and returns when you can send more to that member. gc copies the bytes when this effect
   * starts, so you can reuse their memory afterwards.
   */
  readonly send: (node: NodeName | (string & {}), bytes: Uint8Array) => Effect.Effect<void, ChannelError>
  /** Sends several messages in order, which is faster than `send` if they are small. It copies the bytes too. */
  readonly sendAll: (
    node: NodeName | (string & {}),
    batch: ReadonlyArray<Uint8Array>
  ) => Effect.Effect<void, ChannelError>
  /** Sends a message to all other members, and returns their names. It copies the bytes too. */
  readonly broadcast: (bytes: Uint8Array) => Effect.Effect<ReadonlyArray<NodeName>, ChannelError>
}

/**
 * A channel that carries raw bytes. Typed channels are built on top of it.
 *
 * **Details**
 *
 * - The bytes that `receive` returns are yours, and you may modify them. `consume` only lends them to you.
 * - A received message may be a view into a buffer that it shares with other messages, so mind its `byteOffset`. If you
 *   want to keep just a few small messages for a long time, copy them with `slice()`.
 * - If you interrupt a `send` that is still waiting, its message isn't sent.
 * - `receive` and `consume` can't report that the channel has closed, so run them in a fiber that ends with its scope.
 *   Unless that fiber was waiting for a message when it ended, gc warns about any that are unread at the close.
 *
 * @category models
 * @since 0.1.0
 */
export interface ByteChannel extends ByteSender {
  /**
   * Waits for at least one message, and returns all the messages that have arrived. This frees up room for their
   * senders to send the same amount again.
   */
  readonly receive: Effect.Effect<NonEmptyReadonlyArray<Message<Uint8Array>>>
  /**
   * Waits for at least one message, lends all the messages that have arrived to `use`, and returns the result of `use`.
   * This is faster than `receive`, especially for messages of 1 KiB or more.
   *
   * **Details**
   *
   * - Once the effect that `use` returns has finished, failed or been interrupted, gc may free the memory of the
   *   messages, which leaves them with a length of 0. Copy anything that you want to keep with `slice()`. You don't
   *   need to copy bytes that you forward from within the effect.
   * - Senders only get room for more messages when the effect finishes, so a slow `use` slows them down. Messages that
   *   arrive in the meantime wait for the next reader.
   * - The messages count as delivered as soon as `use` is called, and are never delivered again. If `consume` is
   *   interrupted before that, they are left for the next reader.
   *
   * **Gotchas**
   *
   * Don't transfer a message's buffer to another thread, because other messages may share it.
   *
   * **Example** (Adding up bytes)
   *
   * ```ts
   * const numbers = yield* Channel.bytes("numbers")
   * let total = 0
   * yield* Effect.forever(
   *   numbers.consume((messages) =>
   *     Effect.sync(() => {
   *       for (const { message } of messages) for (const byte of message) total += byte
   *     })
   *   )
   * )
   * ```
   */
  readonly consume: <A, E, R>(
    use: (messages: NonEmptyReadonlyArray<Message<Uint8Array>>) => Effect.Effect<A, E, R>
  ) => Effect.Effect<A, E, R>
}
