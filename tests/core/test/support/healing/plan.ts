/**
 * Turns a seed into the plan of a world, which is plain data. All times are in milliseconds.
 *
 * gc only promises to heal if the nodes know each other, directly or through others. Every plan ensures that, and still
 * does when you remove faults from it:
 *
 * - A complete list names every node.
 * - A partial answer always contains one earlier node that is running, so the answers connect all nodes.
 * - Once the seeds have left, nodes only know their former members. The last node therefore never stops, and a node that
 *   has left, which the others forget, never returns.
 */
import * as SeededEntropy from "@gc/testkit/unstable/SeededEntropy"

type Listing =
  | { readonly kind: "complete" }
  | { readonly kind: "seeds"; readonly hosts: ReadonlyArray<string> }
  | { readonly kind: "partial"; readonly extra: number; readonly cachedFor: number }

/** `at` counts from the time when the cluster has formed. A node that stops returns after `lasts`, if that is set. */
export type Fault = { readonly at: number } & (
  | { readonly kind: "split"; readonly side: ReadonlyArray<string>; readonly lasts: number }
  | { readonly kind: "oneWay"; readonly from: string; readonly to: ReadonlyArray<string>; readonly lasts: number }
  | { readonly kind: "loss"; readonly rate: number; readonly lasts: number }
  | { readonly kind: "reset"; readonly host: string; readonly to: ReadonlyArray<string> }
  | { readonly kind: "pause"; readonly host: string; readonly lasts: number }
  | {
      readonly kind: "busy"
      readonly host: string
      readonly blocks: number
      readonly rests: number
      readonly lasts: number
    }
  | { readonly kind: "crash" | "leave"; readonly host: string; readonly lasts?: number }
)

export interface Plan {
  readonly seed: number
  readonly hosts: ReadonlyArray<string>
  readonly latency: number
  readonly jitter: number
  readonly listing: Listing
  readonly faults: ReadonlyArray<Fault>
}

/** Returns a source of random choices. */
export const diceOf = (seed: string) => {
  const { bytes } = SeededEntropy.make(seed)
  /** Returns an integer from `min` to `max`. */
  const int = (min: number, max: number): number => min + (Buffer.from(bytes(4)).readUInt32BE() % (max - min + 1))
  const pick = <A>(list: ReadonlyArray<A>): A => list[int(0, list.length - 1)] as A
  const some = <A>(list: ReadonlyArray<A>, count: number): Array<A> => {
    const rest = [...list]
    return Array.from({ length: Math.min(count, list.length) }, () => rest.splice(int(0, rest.length - 1), 1)[0] as A)
  }
  return { int, pick, some }
}

export type Dice = ReturnType<typeof diceOf>

const listingOf = ({ int, pick }: Dice, hosts: ReadonlyArray<string>): Listing =>
  pick<Listing>([
    { kind: "complete" },
    { kind: "seeds", hosts: hosts.slice(0, hosts.length > 4 ? int(1, 2) : 1) },
    { kind: "partial", extra: int(0, 2), cachedFor: pick([5_000, 10_000, 30_000]) }
  ])

const stopOf = (dice: Dice, hosts: ReadonlyArray<string>, listing: Listing, at: number, lasts: number): Fault => {
  const kind = dice.pick(["crash", "crash", "leave"] as const)
  const hasSeeds = listing.kind === "seeds"
  // Two nodes remain in the end.
  if (dice.int(0, 3) === 0 || (hasSeeds && kind === "leave")) return { at, kind, host: dice.pick(hosts.slice(0, -2)) }
  return { at, kind, host: dice.pick(hasSeeds ? hosts.slice(0, -1) : hosts), lasts }
}

const faultOf = (dice: Dice, hosts: ReadonlyArray<string>, listing: Listing, isShort: boolean): Fault => {
  const { int, pick, some } = dice
  const at = int(0, 40_000)
  const lasts = isShort ? int(100, 9_000) : pick([int(100, 9_000), int(5_000, 40_000)])
  const host = pick(hosts)
  const others = hosts.filter((each) => each !== host)
  const to = some(others, int(1, others.length)).toSorted()
  const stop = stopOf(dice, hosts, listing, at, lasts)
  return pick<Fault>([
    { at, kind: "split", side: to, lasts },
    // This outlasts the minute for which nodes remember what their neighbours have reported.
    { at, kind: "split", side: to, lasts: isShort ? lasts : int(90_000, 200_000) },
    { at, kind: "oneWay", from: host, to, lasts },
    { at, kind: "loss", rate: pick([0.01, 0.1, 0.3]), lasts },
    { at, kind: "reset", host, to },
    { at, kind: "pause", host, lasts },
    { at, kind: "busy", host, blocks: int(500, 4_400), rests: int(300, 2_000), lasts: 2 * lasts },
    stop,
    stop
  ])
}

export const planOf = (seed: number): Plan => {
  const dice = diceOf(`plan ${seed}`)
  const { int, pick } = dice
  const hosts = Array.from({ length: int(3, 7) }, (_, index) => `n${index + 1}`)
  const listing = listingOf(dice, hosts)
  // Some worlds have many short faults instead of a few long ones.
  const isStorm = int(0, 3) === 0
  const faults = Array.from({ length: isStorm ? int(15, 30) : int(2, 8) }, () => faultOf(dice, hosts, listing, isStorm))
  if (listing.kind === "seeds")
    for (const host of listing.hosts) faults.push({ at: int(0, 5_000), kind: "leave", host })
  const [latency, jitter] = [pick([1, 1, 10, 40]), pick([0, 2, 20])]
  return { seed, hosts, latency, jitter, listing, faults: faults.toSorted((one, other) => one.at - other.at) }
}
