/**
 * The groups of a presence. Apps ask for a group wherever they need it, typically once for each connection, and never close it.
 *
 * - A name leads to the same object for as long as anything refers to it, so `off` finds a listener through any handle.
 * - Each listener has a subscription of its own, so that it starts with the current entries however many came before it.
 * - Only those subscriptions keep a group alive, so one that the app has dropped is collected.
 */
import type { Change, Entry, Group, PresenceEvents, Publication } from "../Presence.ts"
import { emitTo, IsolatedEmitter } from "./isolatedEmitter.ts"
import type { Lifetime } from "./lifetime.ts"
import type { Runner } from "./runner.ts"

/** What a presence provides for one of its groups. */
export interface GroupParts<T> extends Pick<Group<T>, "name" | "get" | "publish"> {
  readonly runner: Runner
  readonly lifetime: Lifetime
  readonly entries: () => ReadonlyArray<Entry<T>>
  readonly follow: (start: "entries" | "now", emit: (changes: ReadonlyArray<Change<T>>) => void) => () => void
}

class ClusterGroup<T> extends IsolatedEmitter<PresenceEvents<T>> implements Group<T> {
  readonly name: string
  readonly #parts: GroupParts<T>
  /** For each raw listener, the function that ends its subscription. */
  readonly #followers = new Map<object, () => void>()

  constructor(parts: GroupParts<T>) {
    const { lifetime, name, runner } = parts
    const onListeners = (): void => this.#matchListeners()
    super({ kind: "a group of a presence", events: { change: true }, runner, lifetime, onListeners })
    this.name = name
    this.#parts = parts
    // A listener for each connection is no sign of a leak.
    this.setMaxListeners(0)
  }

  get entries(): ReadonlyArray<Entry<T>> {
    return this.#parts.entries()
  }

  get(key: string | number | bigint): ReadonlyArray<Entry<T>> {
    return this.#parts.get(key)
  }

  publish(key: string, value?: T): Publication<T> {
    return this.#parts.publish(key, value)
  }

  /** Ends the subscriptions of removed listeners, and starts those of new ones. */
  #matchListeners(): void {
    const listeners = new Set<object>(this.rawListeners("change"))
    for (const [listener, end] of this.#followers) {
      if (listeners.delete(listener)) continue
      this.#followers.delete(listener)
      end()
    }
    for (const listener of listeners) {
      // This is how Node.js marks a listener from `once`. With the current entries, a loop around it would never wait.
      const start = "listener" in listener ? "now" : "entries"
      this.#followers.set(
        listener,
        this.#parts.follow(start, (changes) => emitTo(this, listener, "change", changes))
      )
    }
  }
}

/** The groups of one presence that are still in use. */
export class PresenceGroups<T> {
  readonly #known = new Map<string, WeakRef<Group<T>>>()
  readonly #collected = new FinalizationRegistry<string>((name) => {
    if (this.#known.get(name)?.deref() === undefined) this.#known.delete(name)
  })
  readonly #partsOf: (name: string) => GroupParts<T>

  constructor(partsOf: (name: string) => GroupParts<T>) {
    this.#partsOf = partsOf
  }

  get(name: string): Group<T> {
    const known = this.#known.get(name)?.deref()
    if (known !== undefined) return known
    const group = new ClusterGroup(this.#partsOf(name))
    this.#known.set(name, new WeakRef(group))
    this.#collected.register(group, name)
    return group
  }
}
