/**
 * Lets the lookups of host names take turns.
 *
 * Node.js runs two lookups at once for the whole process, and can't cancel one. A name that times out holds its thread for about 10
 * seconds, so gc only ever uses one of the two, and leaves the other to the app. Two rules keep gc's working names from waiting for all
 * of its dead ones:
 *
 * - A caller that is held up by slow names gets the last addresses of its own. Its lookup stays in the queue, for the next caller.
 * - Names that promise a quick answer go first. If the past doesn't tell which those are, a probe that needs no thread finds out. The
 *   probe only decides the order, so every address comes from the system's resolver.
 *
 * A new or changed address therefore waits for one dead name at most, provided that the probe can see it.
 */
import { remember } from "../../protocol/node/base/emit.ts"

export type Addresses = ReadonlyArray<{ readonly address: string; readonly family: number }>

/** How long a caller waits for its turn before it gets the last addresses once the queue has been busy for `slowTime`, in milliseconds. */
const staleDelay = 50

/** How long a caller without such addresses waits for its turn, in milliseconds. */
const turnTimeout = 60_000

/** A lookup counts as slow from this many milliseconds. The result of a probe is valid for as long. */
const slowTime = 1_000

/** The maximum number of names in one probe. */
const maxProbed = 64

/** The maximum number of names whose last lookup is remembered. */
const maxNames = 8_192

/** The lowest rank goes first. A probe has seen a `found` name, while `quick` and `slow` describe the last lookup. */
const ranks = { found: 0, quick: 1, unknown: 2, slow: 3 } as const

/** A lookup that is waiting or running, with everyone who needs its result. */
interface Turn {
  readonly key: string
  readonly host: string
  readonly run: () => Promise<Addresses>
  readonly callers: Set<(result: Promise<Addresses>) => void>
  rank: number
  askedAt: number
  probedAt: number
}

const noTurn = (host: string): Error =>
  Object.assign(
    new Error(`cannot look up ${host}, because the system's resolver is too slow for this or other names`),
    {
      code: "EAI_AGAIN"
    }
  )

export class LookupQueue {
  readonly #probe: (hosts: ReadonlyArray<string>) => Promise<ReadonlySet<string>>
  /** The oldest first. */
  readonly #turns = new Map<string, Turn>()
  readonly #last = new Map<string, { readonly addresses: Addresses | undefined; readonly rank: number }>()
  /** When a caller last got fresh addresses for each name, and when one last got remembered ones. */
  readonly #freshAt = new Map<string, number>()
  readonly #staleAt = new Map<string, number>()
  #running: Turn | undefined
  /** When the first lookup began since the queue was last empty. */
  #busySince = Infinity
  #isWorking = false

  /** `probe` returns those of the names that it has found. It has to end soon. */
  constructor(probe: (hosts: ReadonlyArray<string>) => Promise<ReadonlySet<string>>) {
    this.#probe = probe
  }

  /** Calls `run` when it is the turn of `host`. Callers with the same name and `hints` share one lookup. */
  lookUp(host: string, hints: number, run: () => Promise<Addresses>): Promise<Addresses> {
    const key = `${hints} ${host}`
    const rank = this.#last.get(host)?.rank ?? ranks.unknown
    const turn: Turn = this.#turns.get(key) ?? {
      key,
      host,
      run,
      rank,
      callers: new Set(),
      askedAt: 0,
      probedAt: -slowTime
    }
    turn.askedAt = performance.now()
    this.#turns.set(key, turn)
    if (!this.#isWorking) void this.#work()
    return this.#resultOf(turn)
  }

  /** Whether a caller has been given the last addresses of a name instead of fresh ones since this `performance.now()`. */
  wasStaleSince(host: string, since: number): boolean {
    return (this.#staleAt.get(host) ?? -Infinity) >= since
  }

  /** Whether a name is in the queue, and no caller has been given addresses for it since this `performance.now()`. */
  isUnansweredSince(host: string, since: number): boolean {
    if (this.wasStaleSince(host, since) || (this.#freshAt.get(host) ?? -Infinity) >= since) return false
    return [...this.#turns.values()].some((turn) => turn.host === host)
  }

  #resultOf(turn: Turn): Promise<Addresses> {
    return new Promise((resolve) => {
      const settle = (result: Addresses | Promise<Addresses>): void => {
        clearTimeout(timer)
        turn.callers.delete(settle)
        resolve(result)
      }
      // The last addresses may be out of date, so a short wait for fresh ones is better.
      const delay = Math.max(staleDelay, Math.min(slowTime, this.#busySince + slowTime - performance.now()))
      let timer = setTimeout(() => {
        const addresses = this.#last.get(turn.host)?.addresses
        if (addresses !== undefined && turn !== this.#running) {
          remember(this.#staleAt, turn.host, performance.now(), maxNames)
          settle(addresses)
        } else timer = setTimeout(() => settle(Promise.reject(noTurn(turn.host))), turnTimeout).unref()
      }, delay).unref()
      turn.callers.add(settle)
    })
  }

  async #work(): Promise<void> {
    this.#isWorking = true
    // The names of a list arrive one by one, and the first may be a dead one.
    await new Promise((resolve) => setImmediate(resolve))
    let previous = { isSlow: false, isFound: true }
    while (this.#turns.size > 0) {
      // If even working names are slow, the order can't help, and would only starve some of them.
      const turn =
        previous.isSlow && previous.isFound ? this.#turns.values().next().value! : await this.#choose(previous.isSlow)
      previous = await this.#run(turn)
      if (previous.isSlow) await this.#dropAbandoned()
    }
    this.#busySince = Infinity
    this.#isWorking = false
  }

  /** Names tend to fail together, so after a timeout, a quick answer in the past proves nothing. */
  async #choose(isAfterTimeout: boolean): Promise<Turn> {
    const best = this.#best()
    if (this.#turns.size === 1 || best.rank <= (isAfterTimeout ? ranks.found : ranks.quick)) return best
    const now = performance.now()
    const due = [...this.#turns.values()]
      .filter(({ probedAt }) => now - probedAt >= slowTime)
      .toSorted((one, other) => one.probedAt - other.probedAt || one.rank - other.rank)
      .slice(0, maxProbed)
    if (due.length === 0) return best
    const found = await this.#probe([...new Set(due.map(({ host }) => host))]).catch(() => new Set<string>())
    for (const turn of due) turn.probedAt = now
    for (const turn of this.#turns.values()) if (found.has(turn.host)) turn.rank = ranks.found
    return this.#best()
  }

  #best(): Turn {
    return [...this.#turns.values()].reduce((best, turn) => (turn.rank < best.rank ? turn : best))
  }

  async #run(turn: Turn): Promise<{ readonly isSlow: boolean; readonly isFound: boolean }> {
    const startedAt = performance.now()
    this.#running = turn
    this.#busySince = Math.min(this.#busySince, startedAt)
    const result = turn.run()
    const { code, found } = await result.then(
      (all) => ({ code: undefined, found: all }),
      (error?: { readonly code?: unknown }) => ({ code: error?.code, found: undefined })
    )
    const isSlow = performance.now() - startedAt >= slowTime
    this.#running = undefined
    this.#turns.delete(turn.key)
    // With search domains, a timeout can also end in ENOTFOUND.
    const isGone = code === "ENOTFOUND" && !isSlow
    const addresses = isGone ? undefined : (found ?? this.#last.get(turn.host)?.addresses)
    remember(this.#last, turn.host, { addresses, rank: isSlow ? ranks.slow : ranks.quick }, maxNames)
    if (found !== undefined) remember(this.#freshAt, turn.host, performance.now(), maxNames)
    for (const settle of turn.callers) settle(result)
    return { isSlow, isFound: found !== undefined }
  }

  /** A socket can't withdraw its lookup. This lets the process exit if only the queue is left, and drops what nobody asks for any more. */
  async #dropAbandoned(): Promise<void> {
    if (this.#turns.size > 0) await new Promise((resolve) => setTimeout(resolve, staleDelay).unref())
    const since = performance.now() - 2 * turnTimeout
    for (const { askedAt, key } of this.#turns.values()) if (askedAt < since) this.#turns.delete(key)
  }
}
