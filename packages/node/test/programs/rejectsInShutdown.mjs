// A ws server whose close listener rejects, beside a request that takes longer. It stops itself with SIGTERM. The argument says who
// else is involved: "handler" handles the signal, "monitor" watches for uncaught errors, and any other is an event to listen for.
import { join } from "@gc/node"
import { once } from "node:events"
import { createServer, get } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { WebSocket, WebSocketServer } from "ws"

const [other] = process.argv.slice(2)
const cluster = await join(
  {
    cluster: "tests",
    cookie: `hex:${"5a".repeat(32)}`,
    transport: { tcp: { host: "127.0.0.1", port: 0 } },
    discovery: { static: { nodes: [] } }
  },
  { log: ({ level, message }) => level === "error" && console.log(message.split("\n")[0]) }
)
cluster.on("closed", () => console.log("left"))

const server = createServer()
cluster.closeOnShutdown(server, { drainDelay: 0 })
const accepted = once(new WebSocketServer({ server }), "connection")
await once(server.listen(0, "127.0.0.1"), "listening")
const address = `127.0.0.1:${server.address().port}`
new WebSocket(`ws://${address}`)
const [socket] = await accepted
socket.on("close", () => Promise.reject(new Error("the pool is exhausted")))
get(`http://${address}`, (response) => response.resume().on("end", () => console.log("answered")))
const [, response] = await once(server, "request")
socket.on("close", () => sleep(50).then(() => response.end()))

if (other === "handler") {
  process.once("SIGTERM", async () => {
    await Promise.race([cluster.leave(), cluster.leave()])
    process.exit(0)
  })
} else if (other === "monitor") {
  process.on("uncaughtExceptionMonitor", ({ message }) => console.log(`reported: ${message}`))
} else if (other !== undefined) {
  process.on(other, ({ message }) => console.log(`reported: ${message}`))
}
process.kill(process.pid, "SIGTERM")
