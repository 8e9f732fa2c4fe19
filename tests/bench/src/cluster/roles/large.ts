/** A process with some nodes of a large cluster. They use `@gc/node` with its default settings, and therefore TLS. */
import { type Cluster, join, type Leader, type Presence } from "@gc/node"
import { setTimeout } from "node:timers/promises"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, profileOrders, serveOrders } from "./orders.ts"
import type { Slot } from "./role.ts"

const host = "127.0.0.1"

/** The number of entries that each node publishes. */
const entriesEach = 10

/** The key that each node publishes last. Counting its entries is much cheaper than listing all entries. */
const lastKey = "last"

interface Node {
  readonly cluster: Cluster
  presence?: Presence<unknown>
  leader?: Leader
}

const nodes: Array<Node> = []
const counts = { suspected: 0, down: 0, leaders: 0 }

/** The instances of the members that the benchmark kills. A node that restarts keeps its name, but has a new instance. */
const doomed = new Set<string>()

interface Start {
  readonly slots: ReadonlyArray<Slot>
  readonly seeds: ReadonlyArray<string>
  /** Whether the nodes connect only to their seeds, and ignore the peers of those. */
  readonly isLight?: boolean
  /** Whether `join` waits for the first members, as it does by default. Events during that time cannot be counted. */
  readonly waits?: boolean
}

const start = async ({ name, port }: Slot, { isLight = false, seeds, waits = false }: Start): Promise<Cluster> => {
  const cluster = await join(
    {
      cluster: "bench",
      node: `${name}@${host}`,
      cookie: `hex:${"67".repeat(32)}`,
      transport: { tcp: { host, port } },
      discovery: { static: { nodes: seeds } },
      ...(isLight && { peerExchange: false })
    },
    { environment: false, signals: false, log: () => {}, ...(!waits && { settle: 0 }) }
  )
  for (const event of ["suspected", "down"] as const) {
    cluster.on(event, (...[{ instance }]) => {
      if (!doomed.has(instance)) counts[event]++
    })
  }
  nodes.push({ cluster })
  return cluster
}

const open = async (node: Node): Promise<void> => {
  node.presence = await node.cluster.presence("online")
  for (let user = 1; user < entriesEach; user++) node.presence.publish(`${node.cluster.self.name}:${user}`)
  node.presence.publish(lastKey)
  node.leader = node.cluster.leader("job").on("change", (isSelf) => {
    if (isSelf) counts.leaders++
  })
}

/** Whether a node has exactly this many members, all of them alive, and has the entries of each. */
const isSettled = ({ cluster: { members }, presence }: Node, size: number): boolean =>
  members.length === size &&
  !members.some(({ instance }) => doomed.has(instance)) &&
  (presence === undefined || presence.get(lastKey).length === size)

const orders = {
  /** Starts nodes, and returns their addresses. */
  start: async (order: Start) => {
    const started = await Promise.all(order.slots.map((slot) => start(slot, order)))
    return started.flatMap(({ self }) => self.addresses)
  },
  /** Lets each node publish its entries and stand for leader. */
  open: async () => {
    await Promise.all(nodes.map(open))
    return true
  },
  /** Announces that the members with these names are about to be killed. */
  expect: async ({ names }: { names: ReadonlyArray<string> }) => {
    const full = new Set(names.map((name) => `${name}@${host}`))
    for (const { instance, name } of nodes.flatMap(({ cluster }) => cluster.members)) {
      if (full.has(name)) doomed.add(instance)
    }
    return true
  },
  /** Waits until each node has settled at this size, or until the deadline. Only one node is checked at a time. */
  settle: async ({ deadline, size }: { deadline: number; size: number }) => {
    for (const node of nodes) {
      while (!isSettled(node, size) && now() < deadline) await setTimeout(50)
    }
    return {
      isSettled: nodes.every((node) => isSettled(node, size)),
      leaders: nodes.filter(({ leader }) => leader?.isSelf).length
    }
  },
  /** The number of entries that the first node lacks. This lists all entries, so call it outside of a measurement. */
  missingEntries: async () => {
    const [first] = nodes
    return first?.presence === undefined
      ? 0
      : entriesEach * first.cluster.members.length - first.presence.entries.length
  },
  /** What the process has used and seen since its start. */
  usage: async () => {
    const { system, user } = process.cpuUsage()
    const linkEnds = nodes.reduce((total, { cluster }) => total + cluster.members.length - 1, 0)
    return { ...counts, cpuSeconds: (user + system) / 1e6, rssBytes: process.memoryUsage.rss(), linkEnds }
  },
  ...profileOrders
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
