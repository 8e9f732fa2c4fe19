import type { GateState } from "../../../protocol/wire/linkFrames.ts"
import type { Engine } from "../node/engine.ts"
import { type Need, stateOf } from "./gateRule.ts"

/**
 * How long a gate waits for a member that hasn't sent a message lately, in milliseconds. A suspended member would otherwise hold
 * up an idle node.
 */
export const quietPatience = 200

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

/** The gates that a node has set on all of its links (GC/1 section 4.7), with what each of their users needs. */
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
  set(user: object, channel: string, need: Need): void {
    const { links, shutdown, shutdownTimers } = this.#engine
    if (need === "kept" || (need === "open" && !this.#gates.has(channel))) return
    const create = (): Gate => ({ users: new Map(), setAt: this.#engine.now(), waited: shutdownTimers.stopwatch() })
    const { users, waited } = this.#gates.getOrInsertComputed(channel, create)
    if (need === "open") users.delete(user)
    else users.set(user, need)
    if (users.size === 0) this.#gates.delete(channel)
    const state = stateOf([...users.values()], shutdown.isStopping, waited())
    for (const name of links.reachableNames) links.linkTo(name)?.setGate(channel, state)
  }

  /** Returns the milliseconds since a gate was set, if a user is pausing it, and otherwise 0. */
  pausedFor(user: object, channel: string): number {
    const gate = this.#gates.get(channel)
    return gate?.users.get(user) === "paused" ? gate.waited() : 0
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
}
