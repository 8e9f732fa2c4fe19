/**
 * The process that runs the `js` blocks of the documents, one after the other. snippetsJs.long.test.ts describes the preamble that it
 * provides. It reads `plan.json` in the folder `BLOCKS`, and writes the errors of each block to `errors.json`.
 */
import { type Cluster, type Configuration, join } from "@gc/node"
import { subscribe } from "node:diagnostics_channel"
import { readFileSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { createRequire } from "node:module"
import type { Server } from "node:net"
import { setImmediate } from "node:timers/promises"
import { inspect } from "node:util"
import { Server as SocketServer } from "socket.io"

/** The files to run for one block: those of the earlier blocks that it continues, and then its own. */
export interface Run {
  readonly name: string
  readonly files: ReadonlyArray<string>
  readonly needsPreamble: boolean
}

/** The names that every block can use without declaring them. */
export type PreambleName = "join" | "setInterval" | keyof Awaited<ReturnType<typeof makePreamble>>

const folder = process.env["BLOCKS"] ?? ""
const require = createRequire(import.meta.url)
const express = require("express") as () => unknown

/** What the current block has started, and what it has thrown. */
const nodes: Array<Cluster> = []
const servers: Array<Server> = []
const cleanups: Array<() => unknown> = []
const errors: Array<string> = []
const record = (error: unknown): void => void errors.push(inspect(error))

const joinUntilCleanup: typeof join = async (configuration, options) => {
  const cluster = await join(configuration, options)
  nodes.push(cluster)
  return cluster
}

const shop: Configuration = { cluster: "shop", transport: { tcp: { host: "127.0.0.1", port: 0 } } }

const startPeers = async (): Promise<ReadonlyArray<Cluster>> => {
  const web = await join({ ...shop, discovery: { epmd: {} } }, { signals: false })
  const discovery = { static: { nodes: web.self.addresses } }
  const billing = await join({ ...shop, node: "billing@10.0.0.8", discovery }, { signals: false })
  return [web, billing]
}

const makePreamble = async (peers: ReadonlyArray<Cluster>) => {
  const addresses = peers.flatMap(({ self }) => self.addresses)
  const cluster = await joinUntilCleanup({ ...shop, discovery: { static: { nodes: addresses } } })
  await cluster.awaitMembers(3)
  const serve = cluster.serve.bind(cluster)
  cluster.serve = (name: never, handler: never) => {
    for (const peer of peers) {
      const served = peer.serve(name, handler)
      cleanups.push(() => served.close())
    }
    return serve(name, handler)
  }
  const server = createServer()
  await new Promise<void>((resolve) => server.listen(0, resolve))
  // Getters, because a block may open the same name with other options.
  return {
    cluster,
    server,
    io: new SocketServer(server),
    app: express(),
    cache: new Map<unknown, unknown>(),
    saveOrder: (): Promise<void> => Promise.resolve(),
    online: await cluster.presence("visitors"),
    get orders() {
      return cluster.channel("orders")
    },
    get leader() {
      return cluster.leader("leader")
    }
  }
}

const setIntervalUntilCleanup = (callback: () => void, delay: number): NodeJS.Timeout => {
  const timer = setInterval(callback, delay)
  cleanups.push(() => clearInterval(timer))
  return timer
}

/** Runs a file, which takes its names from `block.scope`, until it calls `block.reached` with the names that it has declared. */
const runFile = (file: string, scope: object): Promise<void> =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${file} did not reach its end within 40 seconds`)), 40_000)
    cleanups.push(() => clearTimeout(timer))
    const reached = (names: object): void => {
      Object.defineProperties(scope, Object.getOwnPropertyDescriptors(names))
      resolve()
    }
    Object.assign(globalThis, { block: { scope, reached } })
    import(`${folder}/${file}`).catch((error: unknown) => {
      record(error)
      resolve()
    })
  })

const peers = await startPeers()

process.on("uncaughtException", record)
subscribe("tracing:net.server.listen:asyncStart", (message) => {
  const { server } = message as { readonly server: Server }
  servers.push(server)
})
Object.assign(globalThis, { joinUntilCleanup })

const results: Record<string, ReadonlyArray<string>> = {}
const plan = JSON.parse(readFileSync(`${folder}/plan.json`, "utf8")) as ReadonlyArray<Run>
for (const { files, name, needsPreamble } of plan) {
  try {
    const scope = needsPreamble ? await makePreamble(peers) : {}
    Object.assign(scope, { join: joinUntilCleanup, setInterval: setIntervalUntilCleanup })
    for (const file of files) await runFile(file, scope)
  } catch (error) {
    record(error)
  }
  await setImmediate()
  for (const cleanup of cleanups.splice(0)) await cleanup()
  await Promise.all(nodes.splice(0).map((node) => node.leave()))
  for (const server of servers.splice(0)) server.close()
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]) process.removeAllListeners(signal)
  await setImmediate()
  results[name] = errors.splice(0)
}
writeFileSync(`${folder}/errors.json`, JSON.stringify(results))
process.exit(0)
