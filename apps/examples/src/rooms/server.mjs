import { join } from "@gc/node"
import { createServer } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { WebSocketServer } from "ws"
import { startRoom } from "./room.mjs"

const cluster = await join({
  cluster: "game",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const rooms = await cluster.registry("rooms")
rooms.serve(startRoom)

const send = (socket, message) =>
  new Promise((resolve) => socket.send(JSON.stringify(message), resolve))

async function follow(socket, room, after, signal) {
  while (!signal.aborted) {
    try {
      const options = { signal, timeout: Infinity }
      for await (const event of rooms.stream(room, { after }, options)) {
        await send(socket, event)
        after = event.number
      }
    } catch (error) {
      if (!signal.aborted) console.log(`resuming: ${error.message}`)
      await sleep(250)
    }
  }
}

async function play(room, move) {
  if (!/^[\w -]{1,100}$/.test(move)) return { failed: move }
  try {
    return { played: move, as: await rooms.call(room, { move }) }
  } catch (error) {
    console.error(error)
    return { failed: move }
  }
}

const server = createServer((_, response) =>
  response.writeHead(cluster.isReady ? 200 : 503).end()
)
const sockets = new WebSocketServer({ server, maxPayload: 1_024 })
sockets.on("connection", (socket, { url }) => {
  socket.on("error", () => socket.terminate())
  // Check here that the player may enter this room.
  const [, room, after] = /^\/rooms\/([\w-]{1,64})\/(\d{1,9})$/.exec(url) ?? []
  if (room === undefined) return socket.close(1008)
  const closed = new AbortController()
  socket.on("close", () => closed.abort())
  socket.on("message", (move) => {
    const answer = play(room, String(move))
    cluster.waitUntil(answer.then((message) => send(socket, message)))
  })
  void follow(socket, room, Number(after), closed.signal)
})
cluster.closeOnShutdown(server.listen(process.argv[2] ?? 3000, "127.0.0.1"))
