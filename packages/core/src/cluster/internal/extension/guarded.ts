/** Makes an extension safe for code from outside gc, whose mistakes must not harm the node. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import { isBytes } from "../../../protocol/wire/bytes.ts"
import { textOf } from "../../../safeguards/internal/foreign.ts"
import { withoutContext } from "../../../safeguards/internal/noContext.ts"
import { ChannelError, EncodeFailed, MessageTooLarge } from "../../ChannelError.ts"
import type { Extension } from "../types/extension.ts"
import type { OwnExtension } from "./privateParts.ts"

const maxCounts = 16
const maxCountName = 32

/** Checks what `report` has returned. */
const checkCounts = (counts: Readonly<Record<string, number>>): Readonly<Record<string, number>> => {
  const entries = Object.entries(counts)
  const isValid = ([key, value]: readonly [string, number]): boolean =>
    key.length <= maxCountName && typeof value === "number" && Math.abs(value) <= Number.MAX_SAFE_INTEGER
  if (entries.length <= maxCounts && entries.every(isValid)) return Object.fromEntries(entries)
  throw new RangeError(`expected up to ${maxCounts} finite numbers with names of up to ${maxCountName} characters`)
}

/** Returns the public part of an extension, which copies and checks frames, and logs the failures of callbacks and fibers. */
export const guarded = (name: string, own: OwnExtension): Extension => {
  const { announce, channel, context, isOpen, maxMessageSize, now, self } = own

  const logFailure = (part: string, cause: Cause.Cause<unknown>): void => {
    const text = `${part} of the extension ${name} has failed: ${textOf(Cause.squash(cause))}`
    own.log("Error", `extension ${name} ${part}`, text, { extension: name, stack: Cause.pretty(cause).slice(0, 2_000) })
  }

  const guard =
    <Args extends ReadonlyArray<unknown>, A>(part: string, callback: ((...args: Args) => A) | undefined) =>
    (...args: Args): A | undefined => {
      const onError = (error: unknown): undefined => void logFailure(part, Cause.die(error))
      try {
        const result = withoutContext(() => callback?.(...args))
        if (result instanceof Promise) result.catch(onError)
        return result
      } catch (error) {
        return onError(error)
      }
    }

  const logged = (part: string, effect: Effect.Effect<void> = Effect.void): Effect.Effect<void> =>
    Effect.catchCause(effect, (cause) =>
      Effect.sync(() => void (Cause.hasInterruptsOnly(cause) || logFailure(part, cause)))
    )

  const fibers = new Set<Fiber.Fiber<void>>()
  own.listen({ onEnd: () => fibers.forEach((fiber) => fiber.interruptUnsafe()) })

  const problemOf = (frame: Uint8Array): ChannelError["reason"] | undefined => {
    if (!isBytes(frame)) return new EncodeFailed({ detail: "expected a Uint8Array; encode the value yourself" })
    const bytes = frame.byteLength
    return bytes > maxMessageSize ? new MessageTooLarge({ bytes, limit: maxMessageSize }) : undefined
  }

  let isListening = false
  return {
    self,
    maxMessageSize,
    context,
    now,
    isOpen,
    announce,
    fork: (effect) => {
      const fiber = own.fork(isOpen() ? logged("a fiber", effect) : Effect.void)
      fibers.add(fiber)
      fiber.addObserver(() => fibers.delete(fiber))
      return fiber
    },
    log: (level, key, text, fields) => own.log(level, `extension ${name} ${key}`, text, { extension: name, ...fields }),
    listen: ({ onEnd, onFrame, onLinkBreak, onMember }) => {
      if (isListening) throw new Error(`the extension ${name} is already listening; pass all callbacks to one listen()`)
      isListening = true
      const receive = guard("onFrame", onFrame)
      return own.listen({
        onMember: guard("onMember", onMember),
        // Without a callback, the frames stay unread, and the node warns of that.
        ...(onFrame !== undefined && { onFrame: (from, frame) => receive(from, new Uint8Array(frame)) }),
        onLinkBreak: guard("onLinkBreak", onLinkBreak),
        onEnd: guard("onEnd", onEnd)
      })
    },
    trySend: (node, frame) => isOpen() && problemOf(frame) === undefined && own.trySend(node, new Uint8Array(frame)),
    send: (node, frame) => {
      const reason = problemOf(frame)
      if (reason === undefined) return own.send(node, new Uint8Array(frame))
      return Effect.fail(new ChannelError({ channel, node: textOf(node), reason }))
    },
    onShutdown: ({ finish, goodbye, onStopping }) =>
      own.onShutdown({
        onStopping: guard("onStopping", onStopping),
        finish: logged("finish", finish),
        goodbye: logged("goodbye", goodbye)
      }),
    report: (read) => {
      const readSafely = guard("report", () => checkCounts(read()))
      own.report(() => readSafely() ?? {})
    }
  }
}
