// A server with the default log of the API that the argument names. Its adapter warns twice, and once more after the node has left.
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as NodeEffect from "@gc/node/effect"
import { createAdapter, relaySessions } from "@gc/socket.io-adapter"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import { Server } from "socket.io"

const settings = { cluster: "warnings", cookie: `hex:${"5a".repeat(32)}` }
const tcp = { host: "127.0.0.1", port: 0 }
const start = (nodes) => join({ ...settings, transport: { tcp }, discovery: { static: { nodes } } })

const provokeWarnings = async (cluster) => {
  const other = await start(cluster.self.addresses)
  const otherServer = new Server({ adapter: createAdapter(other) })
  const io = new Server(createServer(), { adapter: createAdapter(cluster) })
  relaySessions(cluster, io)
  while ((await io.of("/").adapter.serverCount()) < 2) await new Promise(setImmediate)
  for (const name of ["socket.io", "socket.io", "socket.io.relay"]) {
    await Promise.all([once(cluster.bytes(name), "message"), other.bytes(name).broadcast(Buffer.from("hello"))])
  }
  await cluster.leave()
  io.emit("late")
  await otherServer.of("/").adapter.close()
  await other.leave()
}

if (process.argv[2] === "node") await provokeWarnings(await start([]))
else {
  const node = Layer.provide(Cluster.layer(settings), [Static.layer([]), Tcp.layer(tcp)])
  const program = Effect.flatMap(NodeEffect.make, (cluster) => Effect.promise(() => provokeWarnings(cluster)))
  await Effect.runPromise(Effect.provide(Effect.scoped(program), node))
}
