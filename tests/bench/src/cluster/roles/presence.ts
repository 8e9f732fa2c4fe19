/** A process with members of `@gc/node` that share a presence, over TLS. */
import { type Cluster, join, type Presence, type Publication } from "@gc/node"
import { setImmediate, setTimeout } from "node:timers/promises"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, serveOrders } from "./orders.ts"

setFlagsFromString("--expose-gc")
const collectGarbage = runInNewContext("gc") as () => void

let nodes: ReadonlyArray<Cluster> = []
const presences = new Map<Cluster, Presence<unknown>>()
let probe: Publication<unknown> | undefined
let writes = 0
/** The number of probes and broadcasts that have arrived, and the time of the last one. */
const arrivals = { count: 0, at: 0 }

const first = (): Cluster => nodes[0] as Cluster
const online = (node: Cluster) => presences.get(node) as Presence<unknown>

const cpuMillis = (): number => {
  const { system, user } = process.cpuUsage()
  return (user + system) / 1_000
}

const until = async (holds: () => boolean): Promise<void> => {
  while (!holds()) await setTimeout(20)
}

const onArrival = (): void => {
  arrivals.count++
  arrivals.at = now()
}

const write = (): void => {
  probe ??= online(first()).publish("probe")
  probe.update(++writes)
}

const orders = {
  /** Starts members, and returns the addresses of the first. */
  join: async ({ names, seeds }: { names: ReadonlyArray<string>; seeds: ReadonlyArray<string> }) => {
    const start = (name: string) =>
      join(
        {
          cluster: "bench",
          node: `${name}@127.0.0.1`,
          cookie: `hex:${"67".repeat(32)}`,
          // A process with many members pauses while they all receive.
          detector: { heartbeat: "15 seconds", suspectAfter: "4 minutes", downAfter: "5 minutes" },
          transport: { tcp: { host: "127.0.0.1", port: 0 } },
          discovery: { static: { nodes: seeds } }
        },
        { environment: false, settle: 0 }
      )
    nodes = await Promise.all(names.map(start))
    return first().self.addresses
  },
  open: async ({ members }: { members: number }) => {
    await Promise.all(nodes.map((node) => node.awaitMembers(members, { timeout: "5 minutes" })))
    await Promise.all(nodes.map(async (node) => presences.set(node, await node.presence("online"))))
    for (const node of nodes) online(node).publish("opened")
    await until(() => nodes.every((node) => online(node).get("opened").length === members))
    return true
  },
  /** Publishes entries on each member. Returns the microseconds for one, and the time at which those of all members are here. */
  fill: async ({ entries, members }: { entries: number; members: number }) => {
    const before = cpuMillis()
    for (const node of nodes) {
      const prefix = `user:${node.self.name.split("@")[0]}-`
      for (let index = 1; index < entries; index++) online(node).publish(prefix + index, { since: Date.now() })
      online(node).publish("last")
    }
    const millis = cpuMillis() - before
    await until(() => nodes.every((node) => online(node).get("last").length === members))
    return { micros: (1_000 * millis) / nodes.length / entries, at: now() }
  },
  count: async () => nodes.map((node) => ({ entries: online(node).entries.length, members: node.members.length })),
  heap: async () => {
    await setImmediate()
    collectGarbage()
    return process.memoryUsage().heapUsed
  },
  cpu: async () => cpuMillis(),
  /** Returns the microseconds of CPU for one `get`. */
  get: async () => {
    const before = cpuMillis()
    for (let index = 0; index < 10_000; index++) online(first()).get(`user:n0-${index % 100}`)
    return (cpuMillis() - before) / 10
  },
  listen: async () => {
    for (const node of nodes) {
      online(node).on("change", (changes) => changes.some(({ key }) => key === "probe") && onArrival())
      node.channel("plain").on("message", onArrival)
    }
    return true
  },
  /** Sends one probe, and returns the time. */
  send: async ({ by }: { by: "presence" | "channel" }) => {
    const at = now()
    if (by === "presence") write()
    else await first().channel("plain").broadcast(writes)
    return at
  },
  /** Waits for one arrival on each member, and returns the time of the last. */
  arrival: async () => {
    await until(() => arrivals.count >= nodes.length)
    arrivals.count -= nodes.length
    return arrivals.at
  },
  /** Writes once for each millisecond. */
  burst: async ({ millis }: { millis: number }) => {
    const startedAt = now()
    for (let written = 0; written < millis; await setTimeout(1)) {
      for (; written < Math.min(millis, now() - startedAt); written++) write()
    }
    return writes
  },
  /** Waits until the probe has this value on each member, and forgets the arrivals. */
  settle: async ({ value }: { value: number }) => {
    await until(() => nodes.every((node) => online(node).get("probe")[0]?.value === value))
    await setImmediate()
    arrivals.count = 0
    return true
  }
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
