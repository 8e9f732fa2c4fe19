// A chat server that announces who has gone offline, and shuts down as the guide to WebSockets says.
// Arguments: its name, the addresses of other nodes, "chat", the API, and optionally the folder of a release.
import { once } from "node:events"
import { createServer } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { Server } from "socket.io"
import { useRelease } from "./useRelease.mjs"

const [name, seeds, , api, release] = process.argv.slice(2)
if (release !== undefined) useRelease(release)
const { createAdapter } = await import("@gc/socket.io-adapter")

const settings = { cluster: "chat", node: `${name}@127.0.0.1`, detector: "wan" }
const cookie = `hex:${"5a".repeat(32)}`
const tcp = { host: "127.0.0.1", port: 0 }
const nodes = seeds === "" ? [] : seeds.split(",")

const serve = async (cluster) => {
  const http = createServer(async ({ url }, response) => {
    // This stands for saving the message.
    await sleep(50)
    io.emit("said", url.slice(1))
    response.end()
  })
  const io = new Server(http, { adapter: createAdapter(cluster) })
  io.on("connection", (socket) => {
    const { user } = socket.handshake.auth
    void socket.join(user)
    socket.on("say", (text, done) => done(io.emit("said", text)))
    socket.on("disconnect", async () => {
      if ((await io.in(user).fetchSockets()).length === 0) io.emit("offline", user)
    })
  })
  // Once the others have replied, they have heard of this server.
  await Promise.all([once(http.listen(0, "127.0.0.1"), "listening"), io.fetchSockets()])
  console.log(JSON.stringify({ address: cluster.self.addresses[0], port: http.address().port }))
  return io
}

if (api === "Effect") {
  const [{ Cluster, Program }, Static, { make }, Tcp, { Effect, Layer, Logger, Redacted }] = await Promise.all([
    import("@gc/core"),
    import("@gc/discovery-static"),
    import("@gc/node/effect"),
    import("@gc/transport-tcp"),
    import("effect")
  ])
  const SocketsLive = Effect.gen(function* () {
    yield* Cluster.Cluster.use((node) => node.awaitDiscovery({ timeout: "50 seconds" }))
    const cluster = yield* make
    yield* Effect.acquireRelease(
      Effect.promise(() => serve(cluster)),
      (server) => Effect.promise(() => new Promise((resolve) => server.close(resolve)))
    )
  }).pipe(Layer.effectDiscard)
  const ClusterLive = Cluster.layer({ ...settings, cookie: Redacted.make(cookie) }).pipe(
    Layer.provide([Static.layer(nodes), Tcp.layer(tcp)])
  )
  Program.run(
    Layer.launch(Layer.provide(SocketsLive, ClusterLive)).pipe(Effect.provideService(Logger.LogToStderr, true))
  )
} else {
  const { join } = await import("@gc/node")
  const cluster = await join(
    { ...settings, cookie, transport: { tcp }, discovery: { static: { nodes } } },
    { settle: "50 seconds" }
  )
  const io = await serve(cluster)
  process.once("SIGTERM", async () => {
    setTimeout(() => io.httpServer.closeAllConnections(), 3_000).unref()
    await new Promise((resolve) => io.close(resolve))
    await cluster.leave()
    process.exit()
  })
}
