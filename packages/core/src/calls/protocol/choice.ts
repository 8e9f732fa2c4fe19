/** A server is avoided after this many failed calls in a row. */
const maxFailures = 5

/** How long a failing server is avoided after its latest failure, in milliseconds. */
const avoidTime = 5_000

interface Failures {
  readonly count: number
  readonly lastAt: number
}

/**
 * Balances calls by picking two servers at random and using the less loaded one. That is nearly as good as the least
 * loaded of all, but callers don't all rush to the same server. A server whose handlers fail immediately has no load,
 * so failures take precedence over load.
 */
export class Choice {
  /** The number of consecutive failed calls, by node and then by served name. */
  readonly #failures = new Map<string, Map<string, Failures>>()
  readonly #random: () => number
  readonly #now: () => number
  readonly #loadOf: (node: string) => number

  constructor(random: () => number, now: () => number, loadOf: (node: string) => number) {
    this.#random = random
    this.#now = now
    this.#loadOf = loadOf
  }

  choose(name: string, servers: ReadonlyArray<string>): string | undefined {
    const { length } = servers
    if (length < 2) return servers[0]
    const index = Math.floor(this.#random() * length)
    const first = servers[index] as string
    const second = servers[(index + 1 + Math.floor(this.#random() * (length - 1))) % length] as string
    const ofFirst = this.#failures.get(first)?.get(name)
    const ofSecond = this.#failures.get(second)?.get(name)
    if (this.#isAvoided(ofFirst) && !this.#isAvoided(ofSecond)) return second
    // A server with more failures can't win by its low load. It only gets the calls for which it was picked first.
    if ((ofSecond?.count ?? 0) > (ofFirst?.count ?? 0)) return first
    return this.#loadOf(second) < this.#loadOf(first) ? second : first
  }

  /** Records whether a call has failed. A success resets the server's count of failures. */
  note(node: string, name: string, hasFailed: boolean): void {
    const ofNode = this.#failures.get(node)
    if (!hasFailed) return void ofNode?.delete(name)
    const failures = { count: (ofNode?.get(name)?.count ?? 0) + 1, lastAt: this.#now() }
    this.#failures.set(node, (ofNode ?? new Map<string, Failures>()).set(name, failures))
  }

  forget(node: string): void {
    this.#failures.delete(node)
  }

  #isAvoided(failures: Failures | undefined): boolean {
    return failures !== undefined && failures.count >= maxFailures && this.#now() - failures.lastAt < avoidTime
  }
}
