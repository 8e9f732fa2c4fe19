// An app of `@gc/node` with the same routes on each kind of server. Its work calls the test through the cluster, and so lasts until that answers.
import { join } from "@gc/node"
import { once } from "node:events"
import { readFileSync } from "node:fs"
import { Readable } from "node:stream"
import { text } from "node:stream/consumers"
import { closeTimeout, download, kind, options, seed, tcp } from "./work.mjs"

const cluster = await join({ ...options, transport: { tcp }, discovery: { static: { nodes: [seed] } } })
const keys = await cluster.registry("keys")
const step = (name) => keys.call("test", name)
// The test has to emit an event of socket.io during the delay, even on a busy machine.
const drainDelay = kind === "socket.io" ? 2_000 : 100
const closeOnShutdown = (server) => cluster.closeOnShutdown(server, { drainDelay, closeTimeout })
cluster.draining.addEventListener("abort", () => console.log("draining"))

/** Each route gets the body of its request, and returns a string, a buffer or a stream. */
const routes = {
  request: () => step("request"),
  upload: async (body) => (console.log("uploading"), text(body)),
  download: async () => download(),
  stream: async () => {
    const parts = async function* () {
      yield Buffer.from("first ")
      yield Buffer.from(await step("stream"))
    }
    return Readable.from(parts())
  },
  background: async () => {
    cluster.waitUntil(step("background").then(() => step("saved")))
    return "accepted"
  }
}

const handle = async (request, response) => {
  const body = await routes[request.url.slice(1)](request)
  // Some adapters pass the headers of a fetch Response as pairs.
  response.writeHead(200, request.httpVersionMajor === 1 && kind.startsWith("http") ? [["etag", "1"]] : {})
  if (body instanceof Readable) body.pipe(response)
  else response.end(body)
}

const addWebSockets = async (server) => {
  const { WebSocketServer } = await import("ws")
  new WebSocketServer({ server }).on("connection", (socket) => {
    const held = keys.hold(
      "device",
      async (command) => (socket.send(command), String((await once(socket, "message"))[0]))
    )
    socket.on("close", () => (held.end(), cluster.waitUntil(step("offline"))))
  })
}

const listen = async (server) => {
  closeOnShutdown(server)
  await addWebSockets(server)
  if (!server.listening) await once(server.listen(tcp), "listening")
  return server.address().port
}

const pem = (name) => readFileSync(new URL(`../../../transports/test/fixtures/${name}`, import.meta.url))
const tls = { cert: pem("node-a.pem"), key: pem("node-a.key") }

/** By default, a session of HTTP/2 refuses new streams while it holds as much as the download. */
const roomy = { maxSessionMemory: 100 }

const servers = {
  http: async () => listen((await import("node:http")).createServer(handle)),
  https: async () => listen((await import("node:https")).createServer(tls, handle)),
  http2: async () =>
    listen((await import("node:http2")).createSecureServer({ ...tls, ...roomy, allowHTTP1: true }, handle)),
  h2c: async () => listen((await import("node:http2")).createServer(roomy, handle)),
  express: async () => {
    const server = (await import("express")).default().post("/:route", handle).listen(tcp)
    await once(server, "listening")
    return listen(server)
  },
  fastify: async () => {
    const app = (await import("fastify")).default()
    app.addContentTypeParser("*", (_, body, done) => done(null, body))
    app.post("/:route", ({ body, params }) => routes[params.route](body))
    await app.listen(tcp)
    return listen(app.server)
  },
  hono: async () => {
    const [{ Hono }, { serve }] = await Promise.all([import("hono"), import("@hono/node-server")])
    const app = new Hono().post("/:route", async (context) => {
      const body = await routes[context.req.param("route")](context.req.raw.body)
      return context.body(body instanceof Readable ? Readable.toWeb(body) : body)
    })
    const server = serve({ fetch: app.fetch, hostname: tcp.host, port: 0 })
    await once(server, "listening")
    return listen(server)
  },
  nest: async () => {
    const { Controller, Module, Post, Req, StreamableFile } = await import("@nestjs/common")
    const { NestFactory } = await import("@nestjs/core")
    class Routes {
      async handle(request) {
        const body = await routes[request.params.route](request)
        return typeof body === "string" ? body : new StreamableFile(body)
      }
    }
    Req()(Routes.prototype, "handle", 0)
    Post(":route")(Routes.prototype, "handle", Object.getOwnPropertyDescriptor(Routes.prototype, "handle"))
    Controller()(Routes)
    class App {
      name = "app"
    }
    Module({ controllers: [Routes] })(App)
    const app = await NestFactory.create(App, { logger: ["error", "warn"] })
    await app.listen(0, tcp.host)
    return listen(app.getHttpServer())
  },
  "socket.io": async () => {
    const [{ Server }, { createAdapter }] = await Promise.all([import("socket.io"), import("@gc/socket.io-adapter")])
    const server = (await import("node:http")).createServer(handle)
    const io = new Server(server, { adapter: createAdapter(cluster) })
    closeOnShutdown(io)
    io.on("connection", (socket) => {
      const held = keys.hold("device", (command) => socket.emitWithAck("command", command))
      socket.on("event", async (acknowledge) => acknowledge(await step("event")))
      socket.on("disconnect", async () => (held.end(), await step("offline")))
    })
    await once(server.listen(tcp), "listening")
    return server.address().port
  }
}

console.log(`port ${await servers[kind]()}`)
