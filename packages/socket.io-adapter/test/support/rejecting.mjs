// A server with two disconnect handlers, of which the quicker one rejects.
import { join } from "@gc/node"
import { createServer } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { Server } from "socket.io"

const cluster = await join(
  {
    cluster: "tests",
    cookie: `hex:${"5a".repeat(32)}`,
    transport: { tcp: { host: "127.0.0.1", port: 0 } },
    discovery: { static: { nodes: [] } }
  },
  { log: ({ level, message }) => level === "error" && console.log(message.split("\n")[0]) }
)
const http = createServer()
const io = new Server(http)
cluster.closeOnShutdown(io, { drainDelay: 0 })

io.on("connection", (socket) => {
  socket.on("disconnect", () => Promise.reject(new Error("the pool is exhausted")))
  socket.on("disconnect", () => sleep(50).then(() => console.log("saved")))
})
http.listen(0, "127.0.0.1", () => console.log(`port ${http.address().port}`))
