import { createServer, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { readPage } from "../src/internal/page.ts"
import type { Breakdown, Figures, Links, Node, Presences, Trouble, Update } from "../src/internal/update.ts"

/** The links of every node. */
const links: Links = {
  total: 9,
  slowest: [
    { name: "web-1@10.0.0.1", rtt: 1_234.5, waiting: 3_000_000 },
    { name: "web-3@10.0.0.3", rtt: 12.3, waiting: 0 }
  ]
}

/** The answer to every query of presences: the entries of one member are unknown, and no member of `rooms` has answered. */
const presences: Presences = {
  all: [
    { name: "online", members: 3, counted: 2, entries: 1_234 },
    { name: "rooms", members: 1, counted: 0 }
  ],
  chosen: {
    name: "online",
    participants: [
      { node: "web-1@10.0.0.1", entries: 1_234, hasKey: true },
      { node: "web-2@10.0.0.2" },
      { node: "web-3@10.0.0.3", entries: 0, hasKey: false }
    ],
    seenBy: "web-1@10.0.0.1"
  }
}

const breakdown: Breakdown = { calls: [], topics: [], names: [] }

/** Serves the page with updates from a test instead of a cluster. */
export class Feed {
  readonly #server = createServer((request, response) => {
    if (this.isFrozen) return
    if (/^\/(links|presences)\?/.test(request.url ?? "")) {
      response.writeHead(200, { "content-type": "application/json" })
      return void response.end(JSON.stringify(request.url?.startsWith("/links") ? links : presences))
    }
    if (request.url?.startsWith("/key?"))
      return void response.end(JSON.stringify({ found: [presences.chosen], searched: 2, omitted: 0 }))
    if (request.url?.startsWith("/activity")) return void response.end(JSON.stringify(breakdown))
    if (request.url !== "/events") {
      response.writeHead(200, readPage().headers)
      return void response.end(readPage().html)
    }
    response.writeHead(200, { "content-type": "text/event-stream" })
    this.#open.add(response)
    // Without a sign of life, the page would report an outage in the middle of a slow test.
    const heartbeat = setInterval(() => this.isFrozen || response.write(":\n\n"), 1_000)
    response.on("close", () => clearInterval(heartbeat))
    for (const update of this.#sent) this.#write(response, update)
  })
  /** Whether the server has stopped responding and sending signs of life. */
  isFrozen = false
  readonly #open = new Set<ServerResponse>()
  readonly #sent: Array<Update> = []

  #write(response: ServerResponse, update: Update): void {
    response.write(`data: ${JSON.stringify(update)}\n\n`)
  }

  static async start(port = 0): Promise<Feed> {
    const feed = new Feed()
    await new Promise<void>((resolve) => feed.#server.listen(port, "127.0.0.1", resolve))
    return feed
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/#token`
  }

  send(update: Update): void {
    this.#sent.push(update)
    for (const response of this.#open) this.#write(response, update)
  }

  close(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }
}

export const node = (index: number, more: Partial<Node> = {}): Node => ({
  instance: index.toString(16).padStart(32, "0"),
  startedAt: Date.now() - 60_000,
  addresses: [`tls://10.0.0.${index}:4370`],
  metadata: { role: "web" },
  appKeys: ["role"],
  version: "2.4.0",
  ...more
})

export const nameOf = (index: number): string => `web-${index}@10.0.0.${index}`

/** The figures of a cluster with `size` nodes. `busyOf` returns the load of a node by its index. */
export const figures = (size: number, busyOf: (index: number) => number, at = Date.now()): Figures => ({
  at,
  span: 30_000,
  isFlawless: true,
  caches: [],
  loads: Array.from({ length: size }, (_, index) => {
    const busy = busyOf(index + 1)
    return { name: nameOf(index + 1), busy, latest: busy, memory: 100 * 1_048_576, calls: 12, failed: 0 }
  }),
  calls: [],
  topics: [],
  troubles: []
})

/** A healthy cluster with `size` nodes. */
export const healthy = (size: number): Update => {
  const indexes = Array.from({ length: size }, (_, index) => index + 1)
  return {
    reset: true,
    at: Date.now(),
    cluster: "orders",
    isSettled: true,
    nodes: Object.fromEntries(indexes.map((index) => [nameOf(index), node(index)])),
    views: Object.fromEntries(indexes.map((index) => [nameOf(index), { differs: {} }])),
    absent: {},
    jobs: {
      report: { leaders: [nameOf(1)], candidates: [nameOf(2)] },
      bills: { leaders: [nameOf(2)], candidates: [nameOf(1)] }
    },
    happened: [],
    figures: figures(size, (index) => index / 200)
  }
}

/** The name of a pod of Kubernetes. The names of all pods differ in their last five characters. */
export const podOf = (index: number): string =>
  `orders-api-7d9f8b6c5d-${(index * 1_000_003).toString(36).padStart(5, "x")}@10.0.0.${index}`

/** A cluster of pods that is split into parts of these sizes. */
export const split = (...sizes: ReadonlyArray<number>): Update => {
  const pods = sizes
    .flatMap((size, part) => Array.from({ length: size }, () => part))
    .map((part, index) => ({ name: podOf(index + 1), part }))
  const differsOf = (own: number) =>
    Object.fromEntries(pods.filter(({ part }) => part !== own).map(({ name }) => [name, "unseen" as const]))
  return {
    ...healthy(0),
    jobs: {},
    nodes: Object.fromEntries(pods.map(({ name }, index) => [name, node(index + 1)])),
    views: Object.fromEntries(pods.map(({ name, part }) => [name, { differs: differsOf(part) }]))
  }
}

export const overloaded = (name: string): Trouble => ({
  kind: "overloaded",
  name,
  since: 0,
  nodes: [],
  headline: [{ name }, " is overloaded"],
  detail: [{ name }, " was busy."],
  fix: "Add processes."
})
