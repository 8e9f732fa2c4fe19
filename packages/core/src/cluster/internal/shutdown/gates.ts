import type { GateState } from "../../../protocol/wire/linkFrames.ts"
import type { Engine } from "../node/engine.ts"

/**
 * How long a gate waits for a member that hasn't sent a message lately, in milliseconds. A suspended member would otherwise hold
 * up an idle node.
 */
export const quietPatience = 200

/** The longest time for which a stopping node pauses its senders, in milliseconds. It then refuses them, so that no broadcast waits. */
export const longestPause = 500

/** A member has sent a message lately if that has arrived within this many milliseconds. */
const lately = 5_000

interface Gate {
  /** The state that each user needs. */
  readonly users: Map<object, GateState>
  /** When the gate was set, by the node's clock. */
  readonly setAt: number
  /** Returns the milliseconds since then. */
  readonly waited: () => number
}

/**
 * The gates that a node has set on all of its links (GC/1 section 4.7). Each has the strictest state that one of its users needs.
 * Only a stopping node closes one. On any other, the senders wait instead, because another reader may follow.
 */
export class Gates {
  readonly #engine: Engine
  readonly #gates = new Map<string, Gate>()

  constructor(engine: Engine) {
    this.#engine = engine
  }

  get isEmpty(): boolean {
    return this.#gates.size === 0
  }

  /** Sets what one user needs of a channel's gate, and announces the result on every link that doesn't know it yet. */
  set(user: object, channel: string, state: GateState): void {
    const { links } = this.#engine
    const known = this.#gates.get(channel)
    if (known === undefined && state === "open") return
    const gate = known ?? {
      users: new Map(),
      setAt: this.#engine.now(),
      waited: this.#engine.shutdownTimers.stopwatch()
    }
    if (state === "open") gate.users.delete(user)
    else gate.users.set(user, state)
    if (gate.users.size === 0) this.#gates.delete(channel)
    else this.#gates.set(channel, gate)
    const result = this.#stateOf(gate)
    for (const name of links.reachableNames) links.linkTo(name)?.setGate(channel, result)
  }

  /** Whether a user has paused a gate of a stopping node for so long that it has closed. */
  hasExpired(user: object, channel: string): boolean {
    const gate = this.#gates.get(channel)
    return gate?.users.get(user) === "paused" && this.#engine.shutdown.isStopping && gate.waited() >= longestPause
  }

  /** Returns the channels whose gates a user has set. */
  channelsOf(user: object): ReadonlyArray<string> {
    return [...this.#gates].flatMap(([channel, { users }]) => (users.has(user) ? [channel] : []))
  }

  /** Returns the users of a channel's gate. */
  usersOf(channel: string): Iterable<object> | undefined {
    return this.isEmpty ? undefined : this.#gates.get(channel)?.users.keys()
  }

  /**
   * Whether everything that members had accepted for a gate has arrived, apart from those that aren't worth waiting for. With
   * `isImpatient`, that includes a member that has sent a message lately.
   */
  isAnswered(channel: string, isImpatient = false): boolean {
    const { links, state } = this.#engine
    const gate = this.#gates.get(channel)
    if (gate === undefined) return false
    return links.reachableNames.every((name) => {
      const link = links.linkTo(name)
      if (link?.isReady !== true || state.members.get(name)?.state !== "alive") return true
      if (gate.waited() >= quietPatience && (isImpatient || gate.setAt - link.appHeardAt > lately)) return true
      return link.gates.isAnswered(channel)
    })
  }

  #stateOf({ users, waited }: Gate): GateState {
    if (users.size === 0) return "open"
    if (!this.#engine.shutdown.isStopping) return "paused"
    return [...users.values()].includes("closed") || waited() >= longestPause ? "closed" : "paused"
  }
}
