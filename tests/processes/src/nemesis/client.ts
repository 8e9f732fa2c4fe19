import { Agent } from "node:http"
import { connect } from "node:net"
import { io } from "socket.io-client"
import type { Id, Write } from "./history.ts"

/** Connects a client of socket.io to the Unix socket of a process. It says a number each second, and records what it hears. */
export const startClient = (by: Id, path: string, write: Write): (() => void) => {
  const agent = Object.assign(new Agent(), { createConnection: () => connect(path) })
  const socket = io("http://127.0.0.1", {
    // The types describe the option as browsers have it.
    agent: agent as unknown as string,
    transports: ["websocket"],
    forceNew: true,
    reconnectionDelayMax: 1_000
  })
  const heard: Array<readonly [Id, number]> = []
  socket.on("said", (from: Id, n: number) => heard.push([from, n]))
  let n = 0
  const timer = setInterval(() => {
    if (heard.length > 0) write({ is: "heard", by, over: "socket.io", all: heard.splice(0) })
    if (!socket.connected) return
    write({ is: "sent", by, over: "socket.io", n: ++n })
    socket.emit("say", n)
  }, 1_000)
  return () => {
    clearInterval(timer)
    socket.close()
  }
}
