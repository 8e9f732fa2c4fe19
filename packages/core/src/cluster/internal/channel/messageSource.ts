import * as Effect from "effect/Effect"
import type { ByteChannel, Message } from "../../Channel.ts"

/** Reads the messages of a channel one by one. It may have several readers; each message goes to one of them. */
export interface MessageSource {
  /**
   * Passes the oldest message to `read`, and returns its result, or `undefined` without a message. `read` borrows the bytes: their memory
   * can be reused afterwards.
   */
  readonly next: <A>(read: (message: Message<Uint8Array>) => A) => A | undefined
  /** Waits until there may be a message. */
  readonly arrival: Effect.Effect<void>
  /** Whether the channel has closed. It never does if the app has wrapped the channel's `receive`. */
  readonly isClosed: () => boolean
  /**
   * Wakes all readers that are waiting for `arrival`. It does nothing if the app has wrapped the channel's `receive`.
   */
  readonly wakeAll: () => void
  /** Marks the channel as having no reader for now. Its senders then get their credit back without waiting for one. */
  readonly setIdle: (isIdle: boolean) => void
  /** Records whether messages are waiting now. Every read does so, and a reader calls this when it stops. */
  noteBacklog(): void
  /** Whether no message was waiting at that time, so that any unread ones have come too late for the reader. */
  hasKeptUp(): boolean
}

/**
 * The fast source for each channel, keyed by its `receive`. If the app wraps `receive`, the lookup misses, and the
 * wrapper is used.
 */
const sources = new WeakMap<ByteChannel["receive"], MessageSource>()

export const setMessageSource = (receive: ByteChannel["receive"], source: MessageSource): void =>
  void sources.set(receive, source)

export const messageSourceOf = ({ receive }: Pick<ByteChannel, "receive">): MessageSource =>
  sources.get(receive) ?? sourceOfReceive(receive)

/** Reads the messages of `receive` one by one. */
const sourceOfReceive = (receive: ByteChannel["receive"]): MessageSource => {
  let messages: ReadonlyArray<Message<Uint8Array>> = []
  let taken = 0
  return {
    next: (read) => {
      const message = messages[taken]
      if (message === undefined) return undefined
      if (++taken === messages.length) {
        messages = []
        taken = 0
      }
      return read(message)
    },
    arrival: Effect.map(receive, (received) => {
      messages = [...messages.slice(taken), ...received]
      taken = 0
    }),
    isClosed: () => false,
    wakeAll: () => {},
    setIdle: () => {},
    noteBacklog: () => {},
    hasKeptUp: () => false
  }
}
