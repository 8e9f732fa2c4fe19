/** What a node knows about the app's readers of channels and topics, so that it can let them finish (see `shutdown/readerDrain.ts`). */
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Exit from "effect/Exit"
import type * as Fiber from "effect/Fiber"
import { remember } from "../../../protocol/wire/remember.ts"
import { limits } from "../../../protocol/node/base/limits.ts"

export type AnyFiber = Fiber.Fiber<unknown, unknown>

/** A stream, a loop or the listeners that are reading an intake. */
export interface Consumer {
  /** What lets the consumer finish before stopping it, such as a `layerHandler`. A fiber of the app has no owner. */
  readonly owner: object | undefined
  readonly fiber?: AnyFiber
  /** Whether it has got a message, and hasn't asked for the next one. */
  readonly isHandling: boolean
  /** How many async listeners are still running. Unlike a loop, they don't hold up later messages. */
  readonly runningListeners?: number
  readonly isSingleRead?: boolean
}

/** The owner of the consumers that a fiber starts. */
export const ConsumerOwner: Context.Reference<object | undefined> = Context.Reference<object | undefined>(
  "@gc/core/ConsumerOwner",
  { defaultValue: () => undefined }
)

/** A fiber that pulls messages. It sets `isHandling` itself. */
export interface FiberConsumer extends Consumer {
  isHandling: boolean
  /** Whether it has only made one `receive` or `consume` so far. */
  isSingleRead: boolean
}

export const consumerOf = (fiber: AnyFiber): FiberConsumer => ({
  owner: fiber.getRef(ConsumerOwner),
  fiber,
  isHandling: false,
  isSingleRead: false
})

/**
 * Whether a consumer that has stopped was the end of the app's reader, and not just one of its steps. An app may run each step in a
 * fiber of its own, as `runPromise` and `timeout` do. Such a fiber returns its messages, or makes a single read.
 */
export const hasEnded = ({ fiber, isSingleRead = false }: Consumer): boolean => {
  const exit = fiber?.pollUnsafe()
  if (exit === undefined) return false
  if (Exit.isSuccess(exit)) return exit.value === undefined && !isSingleRead
  return !Cause.hasInterruptsOnly(exit.cause) || !isSingleRead
}

/** The messages that have arrived for a channel or a subscription. */
export interface Intake {
  readonly channel: string
  readonly hasBacklog: boolean
  /** The number of messages that the app hasn't got yet. */
  readonly backlog: number
  /** The number of messages that have ever arrived. */
  readonly arrived: number
  /** Whether messages have reached this node, but not yet the intake. */
  readonly isArriving?: boolean
  consumers(): Iterable<Consumer>
  /** The nodes from which the unfinished messages may have come. */
  senders(): Iterable<string>
  /** Keeps further messages from the consumers, or stops doing so. Only an intake whose senders can't be stopped needs this. */
  hold?(isHeld: boolean): void
}

/** Whether a consumer has work left. One that `caller` belongs to doesn't count, because it would be waiting for itself. */
export const isBusy = (intake: Intake, caller?: AnyFiber): boolean => {
  for (const { fiber, isHandling, owner, runningListeners = 0 } of intake.consumers()) {
    if (caller !== undefined && (fiber === caller || (owner ?? null) === caller.getRef(ConsumerOwner))) continue
    if (isHandling || runningListeners > 0 || intake.hasBacklog) return true
  }
  return false
}

/** How long a loss counts as part of a shutdown, in milliseconds. An Effect app stops its readers before its node leaves. */
const lossLifetime = 60_000

/** All intakes of a node, and the senders whose messages they have lately failed to finish. */
export class Intakes {
  /** Each feature adds its own collection of intakes. */
  readonly collections = new Set<Iterable<Intake>>()
  readonly #lostAt = new Map<string, number>()
  readonly #now: () => number

  constructor(now: () => number) {
    this.#now = now
  }

  /** Returns the intakes that have a consumer, or one that passes a test. */
  read(test: (consumer: Consumer) => boolean = () => true): ReadonlyArray<Intake> {
    return [...this.collections].flatMap((intakes) => [...intakes].filter((each) => [...each.consumers()].some(test)))
  }

  /** Records that messages of these senders were dropped, or that their consumer was cut off. */
  noteLoss(senders: Iterable<string>): void {
    const now = this.#now()
    for (const sender of senders) remember(this.#lostAt, sender, now, limits.targets)
  }

  hasLost(sender: string): boolean {
    return this.#now() - (this.#lostAt.get(sender) ?? -Infinity) < lossLifetime
  }
}
