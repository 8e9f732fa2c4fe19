/** The socket.io server of a node, with one client that records what the servers emit. */
import type { Cluster } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { Server } from "socket.io"
import { io as connect } from "socket.io-client"
import { hear, type Numbered } from "./self.ts"

export interface Sockets {
  /** Emits to the clients of all servers. */
  readonly emit: (message: Numbered) => unknown
  readonly close: () => Promise<void>
}

export const serveSockets = async (cluster: Cluster): Promise<Sockets> => {
  const http = createServer().listen(0, "127.0.0.1")
  await once(http, "listening")
  const io = new Server(http, { adapter: createAdapter(cluster), serveClient: false })
  const { port } = http.address() as AddressInfo
  const client = connect(`http://127.0.0.1:${port}`, { transports: ["websocket"] })
  client.on("number", (message: Numbered) => hear("socket.io", message))
  await new Promise<void>((resolve) => client.once("connect", resolve))
  return {
    emit: (message) => io.emit("number", message),
    close: async () => {
      client.close()
      await io.close()
    }
  }
}
