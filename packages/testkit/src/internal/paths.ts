import { seededRandom } from "./seededRandom.ts"

/** The latency, jitter and packet loss in one direction between two hosts. */
export interface Quality {
  /** The one-way delay, in milliseconds. */
  latency: number
  /** The maximum additional delay, in milliseconds. */
  jitter: number
  /** The share of packets that is lost, 0..1. */
  loss: number
}

/** One direction between two hosts. */
export interface Path {
  readonly from: string
  readonly to: string
  /** Whether packets can pass. */
  readonly isOpen: () => boolean
  /** The delay of the next packet, in milliseconds. */
  readonly delay: () => number
  /** The delay without jitter, in milliseconds. */
  readonly latency: () => number
  /** Returns how many of these packets are lost. */
  readonly lost: (packets: number) => number
}

/** All paths of a network, with their faults. */
export interface Paths {
  readonly get: (from: string, to: string) => Path
  readonly setDefault: (quality: Partial<Quality>) => void
  readonly set: (from: string, to: string, quality: Partial<Quality>) => void
  readonly drop: (from: string, to: string) => void
  readonly reopen: (from: string, to: string) => void
  readonly partition: (groups: ReadonlyArray<ReadonlyArray<string>>) => void
  readonly heal: () => void
}

/**
 * Rounds a delay to 64ths of a millisecond. Sums of such numbers are exact, so the order of events
 * does not depend on the start time.
 */
const exact = (millis: number): number => Math.round(millis * 64) / 64

const makePath = (
  from: string,
  to: string,
  random: () => number,
  quality: () => Quality,
  isOpen: () => boolean
): Path => {
  if (from === to) {
    return { from, to, isOpen: () => true, delay: () => 0, latency: () => 0, lost: () => 0 }
  }
  return {
    from,
    to,
    isOpen,
    delay: () => {
      const { latency, jitter } = quality()
      return exact(jitter === 0 ? latency : latency + random() * jitter)
    },
    latency: () => exact(quality().latency),
    lost: (packets) => {
      const { loss } = quality()
      if (loss === 0) return 0
      let lost = 0
      for (let packet = 0; packet < packets; packet++) if (random() < loss) lost++
      return lost
    }
  }
}

/**
 * Creates the paths between the hosts of a network. Each has its own random generator, so traffic
 * on one does not affect the others.
 */
export const makePaths = (seed: string | number, defaults: Quality): Paths => {
  const paths = new Map<string, Path>()
  const own = new Map<string, Partial<Quality>>()
  const merged = new Map<string, Quality>()
  const dropped = new Set<string>()
  let groups: Map<string, number> | undefined
  const pathKey = (from: string, to: string) => `${from} ${to}`

  const qualityOf = (key: string): Quality => merged.getOrInsertComputed(key, () => ({ ...defaults, ...own.get(key) }))

  return {
    get: (from, to) => {
      const key = pathKey(from, to)
      return paths.getOrInsertComputed(key, () => {
        const isOpen = () => !dropped.has(key) && (groups === undefined || groups.get(from) === groups.get(to))
        return makePath(from, to, seededRandom(`${seed} ${key}`), () => qualityOf(key), isOpen)
      })
    },
    setDefault: (quality) => {
      Object.assign(defaults, quality)
      merged.clear()
    },
    set: (from, to, quality) => {
      const key = pathKey(from, to)
      own.set(key, { ...own.get(key), ...quality })
      merged.delete(key)
    },
    drop: (from, to) => void dropped.add(pathKey(from, to)),
    reopen: (from, to) => void dropped.delete(pathKey(from, to)),
    partition: (lists) => {
      groups = new Map(lists.flatMap((list, index) => list.map((host) => [host, index] as const)))
    },
    heal: () => {
      groups = undefined
      dropped.clear()
    }
  }
}
