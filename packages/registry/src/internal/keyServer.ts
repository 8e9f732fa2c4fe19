/**
 * Starts the keys of a registry on demand, on a node that serves it.
 *
 * A caller that finds no holder asks one of these nodes for a start (see `startRequests.ts`). Its choice only spreads the keys, and
 * makes races rare. What keeps a key on one node is the **claim**: a node first records that it wants the key, and then asks all
 * members whether they have recorded it too. Of two nodes that do so, at least one sees the other, and whoever sees another gives
 * way. If both do, their callers ask again, and have agreed on a node by then. A claim lasts until the app's `stop` has finished.
 *
 * A node can't ask a member to which it has no link. It therefore starts nothing while a neighbour may reach a member that it
 * doesn't. The members also report the keys of third nodes, in case it hasn't heard of such a node yet.
 *
 * **Closing** gives the starts and handlers of all keys `drainTimeout`, or what a shutdown has left of it. Each `stop` then has
 * `stopTimeout`, which nothing else uses up. A `StartedKey` owns the life of one key.
 */
import type { ChannelError } from "@gc/core/ChannelError"
import type { Calls, Served } from "@gc/core/unstable/Calls"
import { maxMapBytes } from "@gc/core/unstable/Features"
import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import * as Cause from "effect/Cause"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type * as Scope from "effect/Scope"
import { Deadlines } from "./deadlines.ts"
import { FailedStops } from "./failedStops.ts"
import { refuse } from "./holds.ts"
import { keyProblem } from "./keys.ts"
import { Lookups } from "./lookups.ts"
import type { ServeSettings } from "./options.ts"
import { askAgain, failWith, type KeyParts, type Start, StartedKey } from "./startedKey.ts"
import { limitWaitsForStarts } from "./startRequests.ts"
import { subjectOf } from "./texts.ts"
import type { Turn } from "./turns.ts"
import { startAnswer } from "./wire.ts"

/** How many keys of one registry a node starts. */
const maxKeys = 100_000

/** How long the app's `start` may take, in milliseconds. It is less than a call's default timeout, so that callers learn the cause. */
const startTimeout = 20_000

/** How long a handler may outlast its call before it is blamed for holding up others, in milliseconds. */
const abandonedTimeout = 5_000

/** An upper bound on the bytes of a key's entry in the presence, with its rank. */
const bytesOf = (key: string): number => Buffer.byteLength(JSON.stringify(key)) + 28

const keysText = (count: number): string => `${count} ${count === 1 ? "key" : "keys"}`

const stopTooSlow = Cause.die(
  "it did not finish in time; raise stopTimeout, and add as much to your platform's grace period"
)

export interface ServerParts extends Pick<KeyParts, "hold" | "isWithdrawn" | "registry"> {
  readonly calls: Calls
  /** The name that all nodes of the registry serve, and the one that only those with a server do. */
  readonly name: string
  readonly startName: string
  readonly awaitedDiscovery: () => string | undefined
  /** Called when all keys have stopped. */
  readonly onClosed: () => void
}

export class KeyServer {
  readonly #parts: ServerParts
  readonly #keyParts: KeyParts
  readonly #stopTimeout: number
  readonly #keys = new Map<string, StartedKey>()
  /** The room in the presence that those keys have or may need, in bytes. */
  #bytes = 0
  readonly #claims: Lookups<StartedKey>
  #withdraw: Effect.Effect<void> = Effect.void
  #isClosing = false
  /** While the server is closing, the keys whose `start` or handlers are still running. */
  readonly #working = new Set<StartedKey>()
  readonly #noneWorking = Latch.makeUnsafe()
  readonly #noneLeft = Latch.makeUnsafe()
  readonly #closed = Latch.makeUnsafe()

  constructor(parts: ServerParts, start: Start, { concurrency, idleTimeout, stopTimeout }: ServeSettings) {
    const { node } = parts.calls
    this.#parts = parts
    this.#stopTimeout = Duration.toMillis(stopTimeout)
    this.#keyParts = {
      ...parts,
      node,
      now: node.now,
      start,
      concurrency,
      starting: new Deadlines(node, startTimeout, (key) => this.#onStartTimeout(key)),
      idle: new Deadlines(node, Duration.toMillis(idleTimeout), (key) => key.onIdleTimeout()),
      stopping: new Deadlines(node, this.#stopTimeout, (key) => this.#onStopTimeout(key)),
      abandoned: new Deadlines(node, abandonedTimeout, (turn) => this.#onAbandoned(turn)),
      failedStops: new FailedStops(node, parts.registry),
      onStopping: (key) => this.#onWorkEnd(key),
      onGone: (key) => this.#onGone(key)
    }
    this.#claims = new Lookups({
      ...parts,
      findsClaims: true,
      onFound: () => {},
      onRound: () => (missing, found, doubt) => this.#onRoundEnd(missing, found, doubt)
    })
  }

  /** Accepts requests for starts until the scope closes or the node leaves. */
  readonly open: Effect.Effect<void, ChannelError, Scope.Scope> = Effect.gen({ self: this }, function* () {
    const { calls, startName } = this.#parts
    const { shutdown } = calls.node
    const onRequest = (call: Served, body: Uint8Array): void => this.#onRequest(call, body)
    this.#withdraw = (yield* calls.serve(startName, onRequest, { beforeLeaving: this.close })).close
    yield* shutdown.joinInScope({
      finish: this.close,
      timeout: shutdown.drainTimeout + this.#stopTimeout,
      abandonedAtExit: () => this.#describeUnstopped()
    })
    yield* Effect.addFinalizer(() => this.close)
  })

  /** Stops all keys, and waits for that. You can run it several times. */
  readonly close: Effect.Effect<void> = Effect.suspend(() =>
    this.#isClosing ? this.#closed.await : Effect.uninterruptible(this.#closeOnce())
  )

  /** Whether this node is claiming, starting, running or stopping a key. */
  hasClaimed(key: string): boolean {
    return this.#keys.has(key)
  }

  /** Notes that this node has tried the nodes that its discovery lists. */
  onJoined(): void {
    this.#claims.onJoined()
  }

  #onRequest(call: Served, body: Uint8Array): void {
    const request = ProcedureFormat.decode(body)
    const key = "value" in request ? (request.value as string) : ""
    if (keyProblem(key) !== undefined) return call.refuse("unreadable", "a start needs a key")
    call.outcome = "uncounted"
    const known = this.#isClosing ? undefined : this.#keys.get(key)
    if (known !== undefined) return known.onRequest(call)
    if (this.#isRefusing) return refuse(call, startAnswer.elsewhere)
    const bytes = bytesOf(key)
    if (this.#keys.size >= maxKeys || this.#bytes + bytes > maxMapBytes) return refuse(call, startAnswer.full)
    const claimed = new StartedKey(key, this.#keyParts)
    this.#keys.set(key, claimed)
    this.#bytes += bytes
    claimed.onRequest(call)
    this.#claims.add(claimed)
  }

  /** A stopping node only starts a key if no other node stays, and one that can't ask every member never does. */
  get #isRefusing(): boolean {
    const { calls, startName } = this.#parts
    const { self, shutdown, timing } = calls.node
    if (this.#isClosing || timing.lacksMember()) return true
    return shutdown.isStopping && calls.serversOf(startName, "staying").some((node) => node !== self.name)
  }

  #onRoundEnd(missing: ReadonlyArray<StartedKey>, found: ReadonlySet<StartedKey>, doubt: string | undefined): void {
    for (const key of found) key.drop(askAgain)
    const refusal = doubt !== undefined ? failWith(doubt) : this.#isRefusing ? askAgain : undefined
    for (const key of missing) {
      // The `start` of an earlier key may have closed the server.
      if (key.phase !== "claiming") continue
      if (refusal === undefined) key.start()
      else key.drop(refusal)
    }
  }

  #onStartTimeout(key: StartedKey): void {
    const { node, registry } = this.#keyParts
    const text = `did not finish within ${startTimeout / 1_000} seconds`
    const advice = "its callers have got an error, and the next call starts it again"
    node.log("Warn", `slow start ${registry}`, `the start of ${subjectOf(registry, key.key)} ${text}; ${advice}`, {
      registry
    })
    key.drop(failWith(`its start on ${node.self.name} ${text}`))
  }

  #onStopTimeout(key: StartedKey): void {
    this.#noteCutOff()
    key.onStopped(stopTooSlow)
  }

  #onAbandoned(turn: Turn): void {
    const { abandoned, node, registry } = this.#keyParts
    const { hasQueue, owner } = turn.turns
    // A server that is closing limits the wait, and has its own warning.
    if (this.#isClosing) return
    if (!hasQueue && this.#keys.get(owner.key)?.phase === "running") return abandoned.set(turn)
    const text =
      `a handler of ${subjectOf(registry, owner.key)} is still running although its call has ended, and the key has to wait for it; ` +
      "give the handler's work a timeout, or let it stop when its call is cancelled"
    node.log("Warn", `abandoned ${registry}`, text, { registry })
  }

  #onWorkEnd(key: StartedKey): void {
    if (this.#working.delete(key) && this.#working.size === 0) this.#noneWorking.openUnsafe()
  }

  #onGone(key: StartedKey): void {
    this.#keys.delete(key.key)
    this.#bytes -= bytesOf(key.key)
    this.#onWorkEnd(key)
    if (this.#isClosing && this.#keys.size === 0) this.#noneLeft.openUnsafe()
  }

  #closeOnce(): Effect.Effect<void> {
    const { calls, onClosed, startName } = this.#parts
    const { abandoned, failedStops, idle, starting, stopping } = this.#keyParts
    this.#isClosing = true
    this.#claims.close()
    failedStops.collect()
    for (const key of this.#keys.values()) key.shutDown()
    const stopped = Effect.suspend(() => {
      if (this.#keys.size === 0) return Effect.void
      const limiting = Effect.interruptible(limitWaitsForStarts(calls, startName, this.#stopTimeout / 2))
      return Effect.raceFirst(Effect.andThen(this.#awaitWork, this.#awaitStops), limiting)
    })
    return Effect.map(calls.node.shutdown.asWork(Effect.andThen(this.#withdraw, stopped)), () => {
      for (const deadlines of [abandoned, idle, starting, stopping]) deadlines.clear()
      failedStops.log()
      onClosed()
      this.#closed.openUnsafe()
    })
  }

  readonly #awaitWork: Effect.Effect<void> = Effect.suspend(() => {
    const { node, registry } = this.#keyParts
    const { shutdown } = node
    for (const key of this.#keys.values()) if (key.phase !== "stopping") this.#working.add(key)
    if (this.#working.size === 0) return Effect.void
    const done = Effect.interruptible(this.#noneWorking.await)
    const waited = shutdown.isStopping
      ? shutdown.waitFor(done)
      : Effect.raceFirst(done, shutdown.timers.sleep(shutdown.drainTimeout))
    return Effect.map(waited, () => {
      if (this.#working.size === 0) return
      const text =
        `stopped waiting for the start or the handlers of ${keysText(this.#working.size)} in the registry ${registry}; ` +
        "if they need longer, raise drainTimeout, and add as much to your platform's grace period"
      node.log("Warn", `cut off ${registry}`, text, { registry })
      for (const key of this.#working) key.cutOff()
    })
  })

  /** The deadlines of the keys end with their node, and don't run on a test's clock that stands still. */
  readonly #awaitStops: Effect.Effect<void> = Effect.suspend(() => {
    const overdue = Effect.map(this.#keyParts.node.shutdown.timers.sleep(this.#stopTimeout), () => {
      for (const key of this.#keys.values()) this.#onStopTimeout(key)
    })
    return Effect.raceFirst(Effect.interruptible(this.#noneLeft.await), overdue)
  })

  #noteCutOff(): void {
    const { shutdown } = this.#keyParts.node
    if (shutdown.isStopping) shutdown.noteCutOff()
  }

  #describeUnstopped(): string | undefined {
    const { length } = [...this.#keys.values()].filter(({ phase }) => phase !== "claiming" && phase !== "starting")
    return length === 0 ? undefined : `the stop of ${keysText(length)} in the registry ${this.#parts.registry}`
  }
}
