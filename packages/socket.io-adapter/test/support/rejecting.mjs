// A server with two disconnect handlers that reject. The app handles one of the two promises.
import { join } from "@gc/node"
import { createServer } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { Server } from "socket.io"

const cluster = await join({
  cluster: "tests",
  cookie: `hex:${"5a".repeat(32)}`,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes: [] } }
})
const http = createServer()
const io = new Server(http)
cluster.closeOnShutdown(io, { drainDelay: 0 })
process.on("unhandledRejection", ({ message }) => console.log(`unhandled ${message}`))

const fail = (message) => sleep(50).then(() => Promise.reject(new Error(message)))

io.on("connection", (socket) => {
  socket.on("disconnect", () => fail("forgotten"))
  socket.on("disconnect", () => {
    const saving = fail("handled")
    saving.catch(({ message }) => console.log(`caught ${message}`))
    return saving
  })
})
http.listen(0, "127.0.0.1", () => console.log(`port ${http.address().port}`))
