/** Makes an extension safe for code from outside gc, whose mistakes must not harm the node. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import * as LogLevel from "effect/LogLevel"
import { expectKnown } from "../../../errors/internal/knownOptions.ts"
import { isBytes } from "../../../protocol/wire/bytes.ts"
import { textOf } from "../../../safeguards/internal/foreign.ts"
import { withoutContext } from "../../../safeguards/internal/noContext.ts"
import { ChannelError, EncodeFailed, MessageTooLarge } from "../../ChannelError.ts"
import type { Extension, Listener } from "../types/extension.ts"
import { OrderedReading } from "./orderedReading.ts"
import type { OwnExtension } from "./privateParts.ts"

const maxCounts = 16
const maxCountName = 32

const notBytes = "expected a Uint8Array; encode the value yourself"

/** Checks what `report` has returned. */
const checkCounts = (counts: Readonly<Record<string, number>>): Readonly<Record<string, number>> => {
  if (counts instanceof Promise) throw new TypeError("expected numbers, but got a promise; keep the figures in memory")
  const entries = Object.entries(counts)
  if (entries.length > maxCounts) throw new RangeError(`expected up to ${maxCounts} figures, but got ${entries.length}`)
  for (const [key, value] of entries) {
    if (key.length <= maxCountName && typeof value === "number" && Math.abs(value) <= Number.MAX_SAFE_INTEGER) continue
    const expected = `a finite number with a name of up to ${maxCountName} characters`
    throw new RangeError(`expected ${expected}, but ${textOf(key)} is ${textOf(value)}`)
  }
  return Object.fromEntries(entries)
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

  const logged = (part: string, effect: Effect.Effect<void> = Effect.void): Effect.Effect<void> => {
    if (!Effect.isEffect(effect))
      throw new TypeError(
        `${part} of an extension must be an effect; wrap a function with Effect.sync or Effect.promise`
      )
    return Effect.catchCause(effect, (cause) =>
      Effect.sync(() => void (Cause.hasInterruptsOnly(cause) || logFailure(part, cause)))
    )
  }

  const fibers = new Set<Fiber.Fiber<void>>()
  own.listen({ onEnd: () => fibers.forEach((fiber) => fiber.interruptUnsafe()) })

  const problemOf = (frame: Uint8Array): ChannelError["reason"] | undefined => {
    if (!isBytes(frame)) return new EncodeFailed({ detail: notBytes })
    const bytes = frame.byteLength
    return bytes > maxMessageSize ? new MessageTooLarge({ bytes, limit: maxMessageSize }) : undefined
  }

  const onUnwanted = (peer: string): void => {
    own.tools.countDiscarded(channel, "unclaimed")
    own.log(
      "Warn",
      `extension ${name} unread`,
      `dropped a frame for the extension ${name}, because it has no onFrame`,
      { peer }
    )
  }

  let isListening = false
  const listen = (listener: Listener): (() => void) => {
    expectKnown(listener, ["onMember", "onFrame", "onLinkBreak", "onEnd"])
    if (isListening) throw new Error(`the extension ${name} is already listening; pass all callbacks to one listen()`)
    isListening = true
    const onMember = guard("onMember", listener.onMember)
    const onFrame = guard("onFrame", listener.onFrame ?? onUnwanted)
    const onLinkBreak = guard("onLinkBreak", listener.onLinkBreak)
    const reading = new OrderedReading(own.reading, (from, frame) => onFrame(from, new Uint8Array(frame)))
    const catchUp = own.listen({
      onMember: (event, announced) => reading.inOrder(() => onMember(event, announced)),
      onLinkBreak: (node) => reading.inOrder(() => onLinkBreak(node)),
      onEnd: () => {
        reading.stop()
        guard("onEnd", listener.onEnd)()
      }
    })
    own.onShutdown({ finish: Effect.callback((resume) => reading.inOrder(() => resume(Effect.void))) })
    reading.start(catchUp)
    return catchUp
  }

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
    log: (level, key, text, fields) => {
      if (!LogLevel.values.includes(level))
        throw new TypeError(`expected a level such as "Warn", but got ${textOf(level)}`)
      own.log(level, `extension ${name} ${key}`, text, { extension: name, ...fields })
    },
    listen,
    trySend: (node, frame) => {
      if (!isBytes(frame)) throw new TypeError(notBytes)
      return isOpen() && frame.byteLength <= maxMessageSize && own.trySend(node, new Uint8Array(frame))
    },
    send: (node, frame) => {
      const reason = problemOf(frame)
      if (reason === undefined) return own.send(node, new Uint8Array(frame))
      return Effect.fail(new ChannelError({ channel, node: textOf(node), reason }))
    },
    onShutdown: (steps) => {
      expectKnown(steps, ["onStopping", "finish", "goodbye"])
      own.onShutdown({
        onStopping: guard("onStopping", steps.onStopping),
        finish: logged("finish", steps.finish),
        goodbye: logged("goodbye", steps.goodbye)
      })
    },
    report: (read) => {
      const readSafely = guard("report", () => checkCounts(read()))
      own.report(() => readSafely() ?? {})
    }
  }
}
