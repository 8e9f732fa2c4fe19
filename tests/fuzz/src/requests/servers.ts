/**
 * A process with every kind of port that gc listens or mounts on, all on loopback. It prints them as one line of JSON, and
 * prints "reached" for each line on its input once its nodes have called each other.
 */
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { freePorts } from "@gc/harness/ports"
import { join } from "@gc/node"
import { livePage } from "@gc/node/page"
import { createAdapter, relaySessions } from "@gc/socket.io-adapter"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Scope from "effect/Scope"
import { once } from "node:events"
import { createServer, type Server as HttpServer } from "node:http"
import type { AddressInfo } from "node:net"
import { createInterface } from "node:readline"
import { Server } from "socket.io"

const host = "127.0.0.1"
const [tcp, plainTcp, ws, plainWs, epmd, gossip] = await freePorts(6)
const alone = { static: { nodes: [] } }

const print = (line: unknown): void => void process.stdout.write(`${String(line)}\n`)

const listen = async (server: HttpServer): Promise<number> => {
  await once(server.listen(0, host), "listening")
  return (server.address() as AddressInfo).port
}

const owner = await join({
  cluster: "chat",
  node: `owner@${host}`,
  transport: { tcp: { host, port: tcp } },
  discovery: alone
})
const relay = await join({
  cluster: "chat",
  node: `relay@${host}`,
  transport: { tcp: { host, port: 0 } },
  discovery: { static: { nodes: [`${host}:${tcp}`] } }
})
await join({ cluster: "ws", transport: { ws: { host, port: ws } }, discovery: alone })
await join({
  cluster: "plain-ws",
  allowPlaintext: true,
  transport: { ws: { host, port: plainWs, security: "plain" } },
  discovery: alone
})
await join({
  cluster: "plain-tcp",
  allowPlaintext: true,
  transport: { tcp: { host, port: plainTcp, security: "plain" } },
  discovery: {
    epmd: { port: epmd, daemon: { host } },
    gossip: { port: gossip, broadcastOnly: true, multicastAddr: "127.255.255.255", multicastIf: host }
  }
})

const app = createServer((_, response) => response.end("hello"))
const mounted = await listen(app)
const Transport = Ws.layer({ server: app, security: "plain", advertise: `ws://${host}:${mounted}/gc` })
const Mounted = Layer.provide(Cluster.layer({ cluster: "app", allowPlaintext: true }), [Static.layer([]), Transport])
await Effect.runPromise(Layer.buildWithScope(Mounted, Scope.makeUnsafe()))

const [ownerPort, relayPort] = await Promise.all(
  [owner, relay].map((cluster) => {
    const server = createServer((_, response) => response.end("hello"))
    relaySessions(cluster, new Server(server, { adapter: createAdapter(cluster) }))
    return listen(server)
  })
)
const { handler, token } = await livePage(owner)
const page = await listen(createServer(handler))

owner.serve("ping", () => "reached")
createInterface(process.stdin).on("line", () => void relay.call("ping").then(print))

const ports = { tcp, plainTcp, ws, plainWs, mounted, owner: ownerPort, relay: relayPort, page, epmd, gossip }
print(JSON.stringify({ ports, token }))
