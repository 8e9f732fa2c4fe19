/** Reads the output of the pods: their logs, and the counts of `counter.ts`. */
import type { Counts } from "./counter.ts"
import type { Container } from "./kubernetes/container.ts"
import type { Pod } from "./kubernetes/Pod.ts"

export interface Entry {
  /** Milliseconds since 1970. */
  readonly at: number
  readonly pod: string
  readonly level: string
  readonly message: string
  readonly fields: Readonly<Record<string, unknown>>
}

const isCounts = (line: string): boolean => line.startsWith('{"counts":')

/** The log of a container. Output on stderr has the level `STDERR`. */
export const logOf = (run: Container): ReadonlyArray<Entry> => {
  const entries = run.lines
    .filter((line) => !isCounts(line))
    .map((line): Entry => {
      const { annotations, level, message, timestamp } = JSON.parse(line)
      return {
        at: Date.parse(timestamp),
        pod: run.name,
        level,
        message: [message].flat().join(" "),
        fields: annotations
      }
    })
  // unshare complains when its child is killed.
  const message = run.stderr.replace(/^unshare: .*\n/m, "")
  if (message === "") return entries
  return [...entries, { at: run.endedAt ?? Date.now(), pod: run.name, level: "STDERR", message, fields: {} }]
}

export const format = ({ at, fields, level, message, pod }: Entry): string => {
  const details = Object.entries(fields).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return [new Date(at).toISOString().slice(11, 23), level.padEnd(4), pod.padEnd(23), message, ...details].join(" ")
}

/** The time in which a listed pod must listen, in milliseconds. Nodes warn after 20 seconds. */
const maxStartTime = 19_000

/**
 * The entries of an ordinary day that would worry an operator: warnings, errors, and members that are down. A warning is true if it is
 * about a pod that a busy machine has started too slowly.
 */
export const falseAlarmsOf = (log: ReadonlyArray<Entry>, pods: ReadonlyArray<Pod>): ReadonlyArray<Entry> => {
  const slow = pods.flatMap(({ listedAt, runs, sandbox }) => {
    const joinedAt = runs.flatMap(logOf).find(({ message }) => message === "joined the cluster")?.at ?? Infinity
    return joinedAt - listedAt > maxStartTime ? [`//${sandbox?.address}:`] : []
  })
  const isTrue = ({ fields: { detail, failure } }: Entry) =>
    failure === "refused" && slow.some((address) => String(detail).includes(address))
  const isAlarm = ({ level, message }: Entry) => !["INFO", "STEP"].includes(level) || message.includes(" is down")
  return log.filter((entry) => isAlarm(entry) && !isTrue(entry))
}

export interface Messages {
  readonly arrived: number
  /** The messages that did not arrive, although a later one did, between nodes that have logged a gap. */
  readonly inGaps: number
  /** The same between nodes that have logged none. */
  readonly skipped: number
  /** The last messages of nodes that left, which did not arrive at nodes that stayed. */
  readonly cutOff: number
}

/** Adds up the messages between the containers of one cluster. */
export const countMessages = (runs: ReadonlyArray<Container>): Messages => {
  const nodes = runs.flatMap((run) => {
    const line = run.lines.findLast(isCounts)
    if (line === undefined) return []
    const log = logOf(run)
    const gaps = log.flatMap(({ fields, message }) => (message.includes("may have been lost") ? [fields["peer"]] : []))
    return { run, name: log[0]?.fields["node"], gaps, ...(JSON.parse(line) as { readonly counts: Counts }).counts }
  })
  const total = { arrived: 0, inGaps: 0, skipped: 0, cutOff: 0 }
  for (const sender of nodes) {
    for (const receiver of nodes) {
      const { count = 0, last = 0 } = receiver.received[sender.instance] ?? {}
      const hasGap = sender.gaps.includes(receiver.name) || receiver.gaps.includes(sender.name)
      total.arrived += count
      total[hasGap ? "inGaps" : "skipped"] += last - count
      const hasStayed = (receiver.run.signalledAt ?? Infinity) > (sender.run.endedAt ?? Infinity)
      if (sender.run.outcome?.code === 0 && hasStayed) total.cutOff += (sender.sent[receiver.instance] ?? 0) - last
    }
  }
  return total
}
