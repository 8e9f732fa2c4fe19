// A browser chat that spans several servers. Run `PORT=3001 node server.mjs` and `PORT=3002 node server.mjs`, and open
// both addresses in your browser.
import { readFileSync } from "node:fs"
import { createServer } from "node:http"
import { join } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { Server } from "socket.io"

const cluster = await join({ cluster: "chat", transport: { tcp: { port: 0 } }, discovery: { epmd: {} } })

const page = readFileSync(new URL("page.html", import.meta.url))
const server = createServer((_, response) => response.setHeader("content-type", "text/html").end(page))
const io = new Server(server, { adapter: createAdapter(cluster) })

// If a client has stopped reading, its messages would fill the server's memory.
io.engine.on("connection", (connection) => {
  let unsent = 0
  connection.on("flush", () => (unsent = 0))
  connection.on("packetCreate", ({ data }) => {
    unsent += data?.length ?? 0
    if (unsent <= 32_000_000) return
    console.log("disconnecting a client that has stopped reading")
    connection.close(true)
  })
})

const online = await cluster.presence("online")
online.on("change", () => io.local.emit("online", online.entries))

io.on("connection", (socket) => {
  const name = String(socket.handshake.query.name || "guest").slice(0, 20)
  const { port } = io.httpServer.address()
  const entry = online.publish(name, port)
  socket.on("disconnect", () => entry.end())
  socket.emit("online", online.entries)
  socket.on("say", (text) => {
    if (typeof text === "string") io.emit("said", name, text, port)
    else socket.disconnect()
  })
})

server.listen(process.env["PORT"], () => console.log(`http://localhost:${server.address().port}`))
