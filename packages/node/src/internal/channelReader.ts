import type { Message as CoreMessage } from "@gc/core/Channel"
import type { Service } from "@gc/core/Cluster"
import { type ReportSkipped, skipReporter, undecodableCounter } from "@gc/core/unstable/Channels"
import type { Message } from "../Cluster.ts"
import type { Codec, Decoded } from "./codecs.ts"
import { Inbox } from "./inbox.ts"
import { asyncIteratorOf, done } from "./iterators.ts"
import type { Lifetime } from "./lifetime.ts"
import type { Runner } from "./runner.ts"

type Received = CoreMessage<Uint8Array>

interface Parts<T> {
  readonly name: string
  readonly cluster: Service
  readonly runner: Runner
  readonly lifetime: Lifetime
  readonly decode: Codec<T>["decode"]
  readonly hasListeners: () => boolean
  /** Called before the app gets a message. */
  readonly reading: () => void
  readonly emit: (message: Message<T>) => void
}

/** A call of `next` that is waiting for a message. */
interface Waiting<T> {
  readonly loop: object
  readonly resolve: (result: IteratorResult<Message<T>, undefined>) => void
}

const microtask = Promise.resolve()

const closedEarly = "their channel was closed before they were read"

const leftEarly =
  "this node left the cluster before their listener got them; read the channel with for await to get them all"

/**
 * Hands the messages of a channel to its listeners and its `for await` loops. While there is a loop, it sets the pace, and the
 * listeners get each message as a loop reads it.
 *
 * A message stays first in the inbox until the moment in which the app gets it. The app may therefore replace its readers or
 * close the channel at any time, even while a schema is checking that message, and nothing is lost or overtaken.
 */
export class ChannelReader<T> {
  readonly #parts: Parts<T>
  readonly #inbox: Inbox
  readonly #reportSkipped: ReportSkipped
  readonly #loops = new Set<object>()
  #waiting: Array<Waiting<T>> = []
  #isDelivering = false
  /** What an asynchronous schema says about the messages that it has been given. */
  #checks: WeakMap<Received, Decoded<T> | Promise<Decoded<T>>> | undefined

  constructor(parts: Parts<T>) {
    const { cluster, hasListeners, lifetime, name, runner } = parts
    this.#parts = parts
    this.#inbox = new Inbox(name, cluster, runner, () => void this.#deliver())
    this.#reportSkipped = skipReporter(name, runner.runSync(undecodableCounter(cluster.self, name)))
    lifetime.onEnd(() => {
      if (this.#loops.size === 0 && runner.ended && hasListeners()) this.#inbox.drop("Warn", leftEarly)
      this.#inbox.close()
      this.update()
    })
  }

  /** Starts or stops reading, after the app's readers have changed. Throws if the channel can't be read. */
  update(): void {
    const { hasListeners, lifetime } = this.#parts
    if (!lifetime.isOver) this.#inbox.setReader(this.#loops.size > 0 || hasListeners())
    else if (this.#loops.size === 0) this.#inbox.drop("Info", closedEarly)
    void this.#deliver()
  }

  loop(): AsyncIterableIterator<Message<T>, undefined> {
    const loop = {}
    if (!this.#parts.lifetime.isOver) this.#inbox.setReader(true)
    this.#loops.add(loop)
    return asyncIteratorOf<Message<T>>({
      next: () =>
        new Promise((resolve) => {
          if (!this.#loops.has(loop)) return resolve(done)
          this.#waiting.push({ loop, resolve })
          void this.#deliver()
        }),
      return: async () => {
        this.#endLoop(loop)
        return done
      }
    })
  }

  #endLoop(loop: object): void {
    if (!this.#loops.delete(loop)) return
    for (const each of this.#waiting) if (each.loop === loop) each.resolve(done)
    this.#waiting = this.#waiting.filter((each) => each.loop !== loop)
    this.update()
  }

  get #isWanted(): boolean {
    return this.#loops.size > 0 ? this.#waiting.length > 0 : this.#inbox.hasReader && !this.#parts.lifetime.isOver
  }

  /** Delivers one message in each microtask, so that the app's code never runs inside the node's or its own. */
  async #deliver(): Promise<void> {
    if (this.#isDelivering) return
    this.#isDelivering = true
    for (await microtask; this.#isWanted; await microtask) {
      const received = this.#inbox.first()
      if (received === undefined) break
      this.#parts.reading()
      const decoded = this.#checks?.get(received) ?? this.#parts.decode(received.message)
      if (decoded instanceof Promise) await this.#check(received, decoded)
      // The schema, or a listener of the cluster, may have stopped the readers.
      else if (this.#isWanted) this.#pass(received.from, decoded)
    }
    this.#isDelivering = false
    if (this.#parts.lifetime.isOver) for (const { loop } of this.#waiting) this.#endLoop(loop)
  }

  /** Waits for the schema's result. Meanwhile, it checks one more message for each further loop that is waiting. */
  async #check(first: Received, decoded: Promise<Decoded<T>>): Promise<void> {
    const checks = (this.#checks ??= new WeakMap()).set(first, decoded)
    for (const each of this.#inbox.peek(this.#waiting.length)) {
      if (!checks.has(each)) checks.set(each, this.#parts.decode(each.message))
    }
    checks.set(first, await decoded)
  }

  #pass(from: Received["from"], decoded: Decoded<T>): void {
    this.#inbox.removeFirst()
    if ("why" in decoded) return void this.#parts.runner.fork(this.#reportSkipped(from, decoded.why.slice(0, 500)))
    const value = { from, message: decoded.value }
    const waiting = this.#waiting.shift()
    this.#parts.emit(value)
    waiting?.resolve({ done: false, value })
  }
}
