import * as AppValues from "@gc/core/unstable/AppValues"
import type { Served } from "@gc/core/unstable/Calls"
import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"

/**
 * A uniform reader for the stream or iterable that a handler has returned. `close` ends it even
 * while `next` is waiting.
 */
interface Items {
  readonly next: () => PromiseLike<{ readonly done?: boolean; readonly value?: unknown }>
  readonly close: () => Promise<unknown>
}

interface Readable {
  readonly on?: (event: "error", listener: () => void) => void
  readonly destroy?: () => void
}

const takeOver = (items: AsyncIterable<unknown>): Items => {
  // Streams are cancelled or destroyed directly, because their iterators would only notice
  // `return()` when the next chunk arrives.
  if ("getReader" in items && items[Symbol.asyncIterator] === ReadableStream.prototype[Symbol.asyncIterator]) {
    const reader = (items as ReadableStream<unknown>).getReader()
    return { next: () => reader.read(), close: () => reader.cancel() }
  }
  const readable = "pipe" in items ? (items as Readable) : undefined
  // The iterator only reports errors while it is reading. Without a listener, an error at any other
  // time would end the process.
  readable?.on?.("error", () => {})
  const iterator = items[Symbol.asyncIterator]()
  // If `[Symbol.asyncIterator]` is `async` by mistake, it returns a promise, whose rejection must
  // not go unhandled.
  AppValues.attempt(() => iterator)
  const close = async (): Promise<unknown> => {
    readable?.destroy?.()
    return iterator.return?.()
  }
  return { next: () => iterator.next(), close }
}

/** Releases what a stream holds, although nobody has read it. */
export const discardItems = (items: AsyncIterable<unknown>): void => AppValues.attempt(() => takeOver(items).close())

/**
 * Sends the items of a handler, and settles once the caller has confirmed the last part, so that items arrive before an error. An item that
 * `encode` refuses ends the call as `unsendable`.
 */
export const sendItems = async (
  call: Served,
  items: AsyncIterable<unknown>,
  signal: AbortSignal,
  maxMessageSize: number,
  encode: (item: unknown) => string | Promise<string>
): Promise<void> => {
  const parts = new ProcedureFormat.Parts(call, maxMessageSize)
  const confirmation = () => new Promise<void>((resolve) => parts.awaitConfirmation(resolve))
  const drain = async (): Promise<void> => {
    while (parts.isPending) await confirmation()
  }
  const iterator = takeOver(items)
  /**
   * Closing ends an iterator such as that of `events.on` immediately, but a generator only at its
   * next `yield`.
   */
  let closing: Promise<unknown> | undefined
  const close = (): void => {
    parts.wake()
    closing ??= iterator.close()
    // The rejection is awaited below, unless `next` never settles.
    closing.catch(() => {})
  }
  if (signal.aborted) close()
  else signal.addEventListener("abort", close, { once: true })
  try {
    while (call.isOpen) {
      const { done, value } = await iterator.next()
      if (!call.isOpen) AppValues.releaseStreams(value)
      if (done === true || !call.isOpen) break
      let json: string
      try {
        const encoded = encode(value)
        json = typeof encoded === "string" ? encoded : await encoded
      } catch (error) {
        AppValues.releaseStreams(value)
        await drain()
        call.stop("unsendable", AppValues.copyOfError(error).message)
        break
      }
      if (!call.isOpen) break
      if (!parts.fits(json)) await confirmation()
      parts.add(json)
      if (parts.isFull) await confirmation()
    }
  } catch (error) {
    if (!signal.aborted || AppValues.peek(error, "code") !== "ERR_STREAM_PREMATURE_CLOSE") throw error
  } finally {
    await drain()
  }
  await closing
}
