/** The demo of the live page: a shop of several processes, one of which misbehaves. It runs until it gets a signal. */
import { Discovery } from "@gc/core/Discovery"
import * as Observer from "@gc/core/Observer"
import * as Static from "@gc/discovery-static"
import { node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { runTask } from "@gc/harness/runTask"
import { Worker } from "@gc/harness/Worker"
import type { Trouble } from "@gc/harness/work"
import * as Tcp from "@gc/transport-tcp"
import * as LivePage from "@gc/ui"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import type { Join, Joined } from "./shopNode.ts"

/** The time that each process has to leave at the end, in milliseconds. */
const leaveTimeout = 15_000

/** Serves the page, and returns its address. */
const servePage = Effect.fnUntraced(function* (cookie: string) {
  const observer = yield* Observer.make({ cluster: "shop", cookie })
  const page = yield* LivePage.make({ observer, discovery: yield* Discovery })
  const server = createServer(page.handler).listen(0, "127.0.0.1")
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close().closeAllConnections()))
  yield* Effect.promise(() => once(server, "listening"))
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/#${page.token}`
})

/** Starts the process of a node. `joined` tells you whether the node has joined, or has exited first. */
const start = (order: Join) => {
  let onJoined = (_hasJoined: boolean): void => {}
  const joined = new Promise<boolean>((resolve) => (onJoined = resolve))
  const warn = (text: string) => void process.stderr.write(`${text}\n`)
  const worker = new Worker<Join, object, Joined | Trouble>(
    node(new URL("shopNode.ts", import.meta.url)),
    {
      onReport: (report) => (report.event === "joined" ? onJoined(true) : warn(`${order.name}: ${report.message}`)),
      // Once the page is up, the demo carries on without the node, so that you can kill one and watch.
      onFailure: ({ message }) => warn(message)
    },
    { name: order.name }
  )
  void worker.ended.then(() => onJoined(false))
  worker.tell(order)
  return { worker, joined }
}

const demo = Effect.fnUntraced(function* (size: number, json: boolean) {
  const cookie = `hex:${randomBytes(32).toString("hex")}`
  const ports = yield* Effect.promise(() => freePorts(size))
  const peers = ports.map((port) => `tcp://127.0.0.1:${port}`)
  const faulty = `web-${size - 1}`
  const orders = ports.map((port, index): Join => {
    const name = index === 0 ? "worker-1" : `web-${index}`
    return { order: "join", name, kind: index === 0 ? "worker" : "web", isFaulty: name === faulty, cookie, port, peers }
  })
  const workers: Array<Worker<Join, object, Joined | Trouble>> = []
  yield* Effect.addFinalizer(() => Effect.promise(() => Promise.all(workers.map((each) => each.leave(leaveTimeout)))))
  // The faulty version starts last, as it would in a deploy.
  for (const batch of [orders.slice(0, -1), orders.slice(-1)]) {
    const started = batch.map(start)
    workers.push(...started.map(({ worker }) => worker))
    const joined = yield* Effect.promise(() => Promise.all(started.map((each) => each.joined)))
    if (joined.includes(false)) return false
  }
  const services = yield* Layer.build(Layer.merge(Static.layer(peers), Tcp.layer()))
  const url = yield* Effect.provideContext(servePage(cookie), services)
  const pids = Object.fromEntries(workers.map((worker) => [worker.name, worker.pid]))
  const text = `Open ${url}

A shop of ${size} processes is running. ${faulty} runs a faulty version, which fails checkouts, doesn't read a
subscription and blocks its event loop. To see a node go down, run: kill -9 ${pids["web-1"]}

Press Ctrl-C to stop.`
  process.stdout.write(`${json ? JSON.stringify({ url, pids }) : text}\n`)
  return yield* Effect.never
}, Effect.scoped)

/** Runs the demo as the one task of this process. */
export const run = (size: number, json: boolean): void => runTask(demo(size, json))
