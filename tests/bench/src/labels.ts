/** The labels and units of measurements of clusters. Sections write them, and reports look them up. */

/** A cluster of idle nodes with a process each. */
export const idleLabel = (size: number): string => `an idle node of ${size}`

export const units = { cpu: "% of a core, idle", memory: "MiB (RSS), idle" } as const

/** A cluster of real nodes that find each other through seeds. */
export const largeLabel = (size: number): string => `${size} nodes from three seeds`

/** One real process in a cluster of light peers. */
export const oneOfLabel = (size: number): string => `one process in a cluster of ${size}`

/** The steps in the life of such a cluster. */
export const steps = {
  form: "the cluster forms",
  open: "all open a presence and a leader",
  joinAll: "it joins",
  idle: "idle",
  join: "one node joins",
  restart: "all others restart",
  kill: "a tenth is killed",
  all: "all steps"
} as const

export const stepLabel = (cluster: string, step: string): string => `${cluster}: ${step}`

/** The figures of a step, in the order of the report. */
export const stepUnits = {
  seconds: "s",
  cpu: "CPU s",
  cpuAboveIdle: "CPU s above idle",
  wire: "MB sent",
  wireAboveIdle: "MB above idle",
  suspected: "live suspected",
  down: "wrong downs",
  leaders: "new leaders",
  memory: "MiB resident",
  linkEnd: "KiB per link end"
} as const

export const broadcastLabel = (bytes: number): string => `broadcasts of ${bytes.toLocaleString("en-US")} B`

/** The figures of broadcasts with socket.io, in the order of the report. */
export const broadcastUnits = {
  rate: "per second",
  servers: "µs of CPU, servers",
  sender: "µs of CPU, sender",
  clients: "µs of CPU, clients",
  cold: "µs of CPU, servers, at first",
  cpus: "CPUs in use",
  p50: "delay p50, ms",
  p99: "delay p99, ms"
} as const

/** The kinds of traffic in the section `topics`. */
export const topicLabels = {
  burst: "a burst",
  turns: "one message in each turn",
  trickle: "a trickle",
  calls: "64 calls at a time",
  call: "one call at a time"
} as const

/** A measurement of the section `lone-message`, by the milliseconds between two messages. */
export const loneLabel = (interval: number): string => `a lone message every ${interval} ms`

/** Their figures. The rate and the CPU times count each delivery to a subscriber, or each answered call. */
export const topicUnits = {
  rate: "per second",
  p50: "latency p50, µs",
  p99: "latency p99, µs",
  cpu: "µs of CPU",
  publisher: "… in the publisher",
  subscribers: "… in the subscribers",
  broker: "… in the broker"
} as const

/** A number of messages per second, or as many as possible. */
export type Rate = number | "max"

export const rateLabel = (rate: Rate): string =>
  rate === "max" ? "flat out" : `${rate.toLocaleString("en-US")} a second`

/** The traffic in the sections `fan-out` and `all-publish`. */
export const fanOutLabel = (
  { allPublish, nodes }: { readonly nodes: number; readonly allPublish: boolean },
  rate: Rate
): string => `${nodes} nodes${allPublish ? " that all publish" : ""}, ${rateLabel(rate)}`

/** The traffic in the section `rare-topics`. */
export const rareLabel = (nodes: number, rate: Rate): string => `${nodes} nodes, rarely used topics, ${rateLabel(rate)}`

/** The traffic in the section `questions`, and its figure. */
export const questionsLabel = (nodes: number): string => `questions and answers among ${nodes} nodes`
export const questionsUnit = "answers per second"

/** The figures of `fan-out`, `all-publish` and `rare-topics`, for one published message. */
export const fanOutUnits = {
  rate: "published per second",
  publisher: "publisher's CPU, µs",
  cpu: "all CPU, µs",
  writes: "writes of all nodes",
  p50: "delay p50, ms",
  p99: "delay p99, ms"
} as const

/** What the section about deploys counts. */
export const deployUnits = ["restarts", "sent", "lost", "repeated"] as const
