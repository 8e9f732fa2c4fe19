/**
 * The caller's side of a start. For a key that nobody holds, it asks the node with the highest score among those that serve the
 * registry, and turns to the next one if that refuses. All callers therefore usually ask the same node.
 */
import type { NodeName } from "@gc/core/NodeName"
import type { Entry } from "@gc/core/Presence"
import { Call, type Calls, type Failure, serverOfKey } from "@gc/core/unstable/Calls"
import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import * as Effect from "effect/Effect"
import { Deadlines } from "./deadlines.ts"
import { startAnswer } from "./wire.ts"

/** How long a request waits before it is repeated, in milliseconds. */
const retryDelay = 100

const noServer = "no node is left that could start the key"

interface Keyed {
  readonly key: string
}

interface Parts<A> {
  readonly calls: Calls
  /** The name that the nodes which start keys serve. */
  readonly startName: string
  /** How many calls a member may have in progress before a request waits. */
  readonly maxCalls: number
  /** Whether a subject still needs a start. */
  readonly isNeeded: (subject: A) => boolean
  readonly onStarted: (subject: A, holder: Entry<number>) => void
  /** The app's `start` has failed with an error in the format of procedures. */
  readonly onError: (subject: A, body: Uint8Array, node: string) => void
  readonly onFailure: (subject: A, failure: Failure) => void
}

interface Request<A extends Keyed> {
  readonly subject: A
  readonly since: number
  /** The latest call, which is under way unless the request is waiting to be repeated. */
  call: StartCall<A> | undefined
  /** The nodes that have refused since the last wait. */
  refused: ReadonlyArray<string>
  /** One of those that had no room. */
  full: string | undefined
  /** A node that has gone down while it was being asked. */
  down: string | undefined
}

class StartCall<A extends Keyed> extends Call {
  readonly #request: Request<A>
  readonly #requests: StartRequests<A>

  constructor({ maxCalls, startName }: Parts<A>, node: string, request: Request<A>, requests: StartRequests<A>) {
    super(startName, node, JSON.stringify(request.subject.key), false)
    this.isCounted = false
    this.maxCalls = maxCalls
    this.#request = request
    this.#requests = requests
  }

  onAnswer(first: number, body: Uint8Array, node: string): boolean {
    this.#requests.onAnswer(this.#request, first, body, node)
    return true
  }

  onFailure(failure: Failure): void {
    this.#requests.onFailure(this.#request, this.target as string, failure)
  }
}

/** The requests of all open registries of each node. */
const ofNodes = new WeakMap<Calls, Set<Pick<StartRequests<never>, "giveUp" | "startName">>>()

/**
 * Runs while a node stops its keys, because a handler or a `stop` may be calling another key, in any registry. It fails such calls
 * if no node can start their key. Since two stops can also wait for each other's keys, it fails the rest after `patience` milliseconds.
 * On a node that goes on running, that only applies to the registry with `startName`, whose server is closing.
 */
export const limitWaitsForStarts = (calls: Calls, startName: string, patience: number): Effect.Effect<never> =>
  Effect.suspend(() => {
    const { now, shutdown } = calls.node
    const beganAt = now()
    const check = (): void => {
      const overdue = now() - patience
      for (const requests of ofNodes.get(calls) ?? []) {
        const isLimited = overdue >= beganAt && (shutdown.isStopping || requests.startName === startName)
        requests.giveUp(isLimited ? overdue : -Infinity)
      }
    }
    return Effect.forever(Effect.map(Effect.sleep(retryDelay), check))
  })

export class StartRequests<A extends Keyed> {
  readonly #parts: Parts<A>
  readonly #requests = new Map<A, Request<A>>()
  readonly #retries: Deadlines<Request<A>>
  /** Whether this node has ever seen a member serve the registry. In one that only has holds, nothing is requested. */
  #isServed = false

  constructor(parts: Parts<A>) {
    this.#parts = parts
    this.#retries = new Deadlines(parts.calls.node, retryDelay, (request) => this.#ask(request))
    ofNodes.getOrInsertComputed(parts.calls, () => new Set()).add(this)
  }

  get startName(): string {
    return this.#parts.startName
  }

  /** Looks for a member that serves the registry. Returns `true` if there is one for the first time. */
  findFirstServer(): boolean {
    return !this.#isServed && (this.#isServed = this.#hasServers)
  }

  /** Requests the start of a subject's key if it needs one, unless that has happened. */
  add(subject: A): void {
    if (!this.#isServed || this.#requests.has(subject) || !this.#parts.isNeeded(subject)) return
    const since = this.#parts.calls.node.now()
    const request = { subject, since, call: undefined, refused: [], full: undefined, down: undefined }
    this.#requests.set(subject, request)
    this.#ask(request)
  }

  delete(subject: A): void {
    const request = this.#requests.size === 0 ? undefined : this.#requests.get(subject)
    if (request === undefined) return
    this.#forget(request)
    if (request.call !== undefined) this.#parts.calls.cancel(request.call)
  }

  /** Returns the node that was last asked to start a subject's key, if there still are nodes that could. */
  askedFor(subject: A): string | undefined {
    return this.#hasServers ? this.#requests.get(subject)?.call?.target : undefined
  }

  /** Fails the requests that were made until that time, or all of them if no node is left that starts keys. */
  giveUp(until: number): void {
    const hasServers = this.#hasServers
    const why = hasServers ? "the key has not started in time" : noServer
    for (const { since, subject } of Array.from(this.#requests.values())) {
      if (hasServers && since > until) return
      this.delete(subject)
      this.#parts.onFailure(subject, {
        reason: "notSent",
        node: "",
        detail: `this node is stopping its keys, and ${why}`
      })
    }
  }

  close(): void {
    this.#retries.clear()
    ofNodes.get(this.#parts.calls)?.delete(this)
  }

  onAnswer(request: Request<A>, first: number, body: Uint8Array, node: string): void {
    if (first === startAnswer.later) return this.#wait(request)
    if (first === startAnswer.full) request.full = node
    if (first === startAnswer.full || first === startAnswer.elsewhere) return this.#askNext(request, node)
    const { subject } = request
    const answer = first === ProcedureFormat.outcome.error ? undefined : ProcedureFormat.decode(body)
    const value = answer !== undefined && "value" in answer ? answer.value : undefined
    this.#forget(request)
    if (answer === undefined) this.#parts.onError(subject, body, node)
    else if (first === startAnswer.running && typeof value === "number") {
      this.#parts.onStarted(subject, { key: subject.key, node: node as NodeName, value })
    } else this.#parts.onFailure(subject, { reason: "notSent", node, detail: String(value) })
  }

  onFailure(request: Request<A>, node: string, { detail, isPermanent, reason }: Failure): void {
    if (reason === "down" && request.down !== undefined) {
      const text = `${request.down} and ${node} went down while they were asked to start the key, so its start may be what crashes them`
      return this.#fail(request, { reason: "notSent", node, detail: text })
    }
    if (isPermanent === true) return this.#fail(request, { reason: "notSent", node, detail, isPermanent })
    if (reason === "unsendable")
      return this.#fail(request, {
        reason: "notSent",
        node,
        detail: `its start has failed, and ${node} cannot send the error: ${detail}`
      })
    if (reason === "down") request.down = node
    if (reason === "busy") this.#wait(request)
    else this.#askNext(request, node)
  }

  get #hasServers(): boolean {
    return this.#parts.calls.serversOf(this.#parts.startName).length > 0
  }

  #ask(request: Request<A>): void {
    const { calls, isNeeded, startName } = this.#parts
    const { full, refused, subject } = request
    if (!isNeeded(subject)) return this.#forget(request)
    const staying = calls.serversOf(startName, "staying")
    const servers = staying.length > 0 ? staying : calls.serversOf(startName, "alive")
    const node = serverOfKey(
      subject.key,
      refused.length === 0 ? servers : servers.filter((each) => !refused.includes(each))
    )
    if (node !== undefined) return calls.start((request.call = new StartCall(this.#parts, node, request, this)))
    // The node's last work would otherwise wait until it is cut off.
    if (calls.node.shutdown.isLeaving && !this.#hasServers) {
      return this.#fail(request, { reason: "notSent", node: "", detail: `this node is leaving, and ${noServer}` })
    }
    if (full === undefined) return this.#wait(request)
    const detail = "no node that serves the registry has room for another key; add nodes, or lower idleTimeout"
    this.#fail(request, { reason: "busy", node: full, detail })
  }

  #askNext(request: Request<A>, refusing: string): void {
    request.refused = [...request.refused, refusing]
    this.#ask(request)
  }

  #wait(request: Request<A>): void {
    request.refused = []
    request.full = undefined
    this.#retries.set(request)
  }

  #fail(request: Request<A>, failure: Failure): void {
    this.#forget(request)
    this.#parts.onFailure(request.subject, failure)
  }

  #forget(request: Request<A>): void {
    this.#requests.delete(request.subject)
    this.#retries.delete(request)
  }
}
