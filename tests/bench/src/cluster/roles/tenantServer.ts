/** An HTTP server whose streams each publish a user to a presence. A stream sends one line at first, and one for each change in its tenant. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { Address, Cluster, Presence } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, ManagedRuntime, Redacted, Schema, Scope, Stream } from "effect"
import { HttpRouter, HttpServerResponse } from "effect/http"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { setTimeout } from "node:timers/promises"
import { type AnswersOf, type OrderOf, serveOrders } from "./orders.ts"

/**
 * How a stream learns of its tenant's changes: not at all, from its group, or by filtering all changes. With `unsent`, it
 * follows its group, but sends no changes to its client.
 */
export type Following = "unfollowed" | "unsent" | "groups" | "filtered"

interface Start {
  readonly api: "effect" | "node"
  readonly following: Following
  readonly name: string
  readonly seeds: ReadonlyArray<string>
}

/** What the orders need from a node of either API. */
interface Started {
  readonly addresses: ReadonlyArray<string>
  readonly countServers: () => number
}

const cookie = `hex:${"67".repeat(32)}`
const tcp = { host: "127.0.0.1", port: 0 }
// A server that filters can be busy for many seconds.
const detector = { heartbeat: "15 seconds", suspectAfter: "4 minutes", downAfter: "5 minutes" } as const
const server = createServer()

const hasGroups = (following: Following): boolean => following === "groups" || following === "unsent"

const linesOf = (changes: ReadonlyArray<{ readonly key: string }>): string =>
  changes.map(({ key }) => `+${key}\n`).join("")

const startNode = async ({ following, name, seeds }: Start): Promise<Started> => {
  const cluster = await join(
    { cluster: "bench", node: name, cookie, detector, transport: { tcp }, discovery: { static: { nodes: seeds } } },
    { environment: false, settle: 0 }
  )
  const online = (await cluster.presence("online")).setMaxListeners(0)
  online.publish("server")
  server.on("request", ({ url = "" }, response) => {
    const [, tenant = "", user = ""] = url.split("/")
    const source = hasGroups(following) ? online.group(tenant) : online
    const prefix = hasGroups(following) ? "" : `${tenant}/`
    const entry = source.publish(prefix + user)
    const send = (changes: ReadonlyArray<{ readonly key: string }>): void => {
      const own = changes.filter(({ key }) => key.startsWith(prefix))
      if (own.length > 0 && following !== "unsent") response.write(linesOf(own))
    }
    response.write("+\n")
    if (following === "filtered") send(online.entries)
    if (following !== "unfollowed") source.on("change", send)
    response.on("close", () => {
      entry.end()
      source.off("change", send)
    })
  })
  await once(server.listen(tcp), "listening")
  return { addresses: cluster.self.addresses, countServers: () => online.get("server").length }
}

class Online extends Presence.Service<Online>()("bench/Online", { name: "online", schema: Schema.Null }) {}

const startEffect = async ({ following, name, seeds }: Start): Promise<Started> => {
  const visit = Effect.gen(function* () {
    const { tenant = "", user = "" } = yield* HttpRouter.params
    const online = yield* Online
    const source = hasGroups(following) ? online.group(tenant) : online
    const prefix = hasGroups(following) ? "" : `${tenant}/`
    yield* source.publish(prefix + user, null)
    const changes = following === "unfollowed" ? Stream.never : source.changes
    const own = following === "filtered" ? Stream.filter(changes, ({ key }) => key.startsWith(prefix)) : changes
    const lines =
      following === "unsent" ? Stream.drain(own) : Stream.mapArray(own, (batch) => [linesOf(batch)] as const)
    return HttpServerResponse.stream(Stream.encodeText(Stream.prepend(lines, ["+\n"])))
  })
  const runtime = HttpRouter.serve(HttpRouter.add("GET", "/:tenant/:user", visit), {
    disableLogger: true,
    disableListenLog: true
  }).pipe(
    Layer.provide(NodeHttpServer.layer(() => server, tcp)),
    Layer.provideMerge(Online.layer),
    Layer.provideMerge(Cluster.layer({ cluster: "bench", node: name, cookie: Redacted.make(cookie), detector })),
    Layer.provide([Static.layer(seeds), Tcp.layer(tcp)]),
    ManagedRuntime.make
  )
  const [{ self }, online] = await runtime.runPromise(Effect.all([Cluster.Cluster, Online]))
  await runtime.runPromise(Effect.provideService(online.publish("server", null), Scope.Scope, runtime.scope))
  return {
    addresses: self.addresses.map(Address.format),
    countServers: () => runtime.runSync(online.get("server")).length
  }
}

let started: Started | undefined

const orders = {
  start: async (order: Start) => {
    started = await (order.api === "node" ? startNode(order) : startEffect(order))
    return { addresses: started.addresses, port: (server.address() as AddressInfo).port }
  },
  /** Waits until this many servers have opened the presence. */
  meet: async ({ servers }: { servers: number }) => {
    while (started?.countServers() !== servers) await setTimeout(20)
    return true
  },
  /** Returns the CPU time of this process in seconds. */
  cpu: async () => {
    const { system, user } = process.cpuUsage()
    return (user + system) / 1e6
  }
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
