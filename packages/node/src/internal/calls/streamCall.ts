import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import { validate } from "../codecs.ts"
import { PendingCall } from "./pendingCall.ts"

/** A call whose answer arrives in parts. */
export class StreamCall extends PendingCall {
  /** The batch of items that has arrived, and that the app has not begun to read. */
  #unread: ReadonlyArray<unknown> | undefined
  #server = ""
  #wake = (): void => {}

  override onPart(body: Uint8Array): void {
    const part = ProcedureFormat.decode(body)
    this.#server = this.node
    if ("value" in part && Array.isArray(part.value) && this.#unread === undefined) {
      this.stopTimer()
      this.#unread = part.value
      return this.#wake()
    }
    this.cancel(false)
    this.fail(this.unreadable(this.#server, ProcedureFormat.unreadablePart), this.#server)
  }

  /** A handler that returns a plain value has a stream of one item. */
  protected override onValue(value: unknown, node: string): void {
    this.#server = node
    if (value !== undefined) this.#unread = [...(this.#unread ?? []), value]
    this.succeed(undefined)
  }

  /** Ends the call, even if the app is waiting for an item. */
  abandon(): void {
    this.cancel(false)
    this.succeed(undefined)
  }

  /** Starts the call and yields its items. `end` is the promise that the call settles. */
  async *items(end: Promise<unknown>): AsyncGenerator<unknown, void, undefined> {
    let isOver = false
    const onEnd = (): void => {
      isOver = true
      this.#wake()
    }
    end.then(onEnd, onEnd)
    try {
      this.start()
      for (;;) {
        if (this.#unread === undefined && !isOver) await new Promise<void>((resolve) => (this.#wake = resolve))
        const items = this.#unread
        if (items === undefined) return void (await end)
        this.#unread = undefined
        this.confirm()
        for (const item of items) {
          this.settings.signal?.throwIfAborted()
          yield this.schema === undefined ? item : this.#checked(this.schema, item)
        }
        // The timeout only runs while the app is waiting.
        if (this.#unread === undefined && this.node !== "") this.startTimer()
      }
    } catch (error) {
      this.endSpan?.({ error })
      throw error
    } finally {
      this.cancel(false)
      this.endSpan?.()
    }
  }

  /** Asks for the next batch. */
  protected confirm(): void {
    this.caller.calls.sendMore(this, "")
  }

  async #checked(schema: NonNullable<PendingCall["schema"]>, item: unknown): Promise<unknown> {
    const checking = validate(schema, item)
    const checked = checking instanceof Promise ? await this.awaitCheck(checking, this.#server) : checking
    if ("why" in checked) throw this.mismatch(this.#server, checked)
    return checked.value
  }
}

interface Holder {
  call?: StreamCall
}

/**
 * Ends a streaming call when the app's iterator is garbage-collected. The call would otherwise
 * count as in progress for ever.
 */
const dropped = new FinalizationRegistry<Holder>(({ call }) => call?.abandon())

type MakeCall = (settle: (result: unknown) => void) => StreamCall

async function* readItems(makeCall: MakeCall, holder: Holder): AsyncGenerator<unknown, void, undefined> {
  const { promise: end, resolve: settle } = Promise.withResolvers<unknown>()
  holder.call = makeCall(settle)
  yield* holder.call.items(end)
}

/** Returns the iterator for the app. Its call is only made when the app asks for the first item. */
export const itemsOf = (makeCall: MakeCall): AsyncGenerator<unknown, void, undefined> => {
  const holder: Holder = {}
  const items = readItems(makeCall, holder)
  dropped.register(items, holder)
  // A generator's own `return` and `throw` wait for a pending `next`, which a quiet stream may never settle.
  const end = items.return.bind(items)
  const fail = items.throw.bind(items)
  items.return = (value) => {
    holder.call?.abandon()
    return end(value)
  }
  items.throw = (error) => {
    holder.call?.abandon()
    return fail(error)
  }
  return items
}
