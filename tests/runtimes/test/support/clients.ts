/** The clients of the apps in `servers`, for each protocol. */
import { once } from "node:events"
import * as http from "node:http"
import * as http2 from "node:http2"
import * as https from "node:https"
import { connect } from "node:net"
import type { Readable, Writable } from "node:stream"
import { io } from "socket.io-client"
import { onTestFinished } from "vitest"
import { WebSocket } from "ws"

const host = "127.0.0.1"

/** The certificate of the apps is from gc's fixtures. */
const tls = { rejectUnauthorized: false }

const headers = { "content-type": "application/octet-stream" }

export interface Exchange {
  readonly body: Writable
  /** Nothing reads it until the test does. */
  readonly response: Promise<Readable>
}

/** Returns a function that begins a POST request. `onGoaway` is for HTTP/2. The connections stay open unless the server ends them. */
export const clientOf = (kind: string, port: number, onGoaway: () => void): ((route: string) => Exchange) => {
  if (kind === "http2" || kind === "h2c") {
    const session = http2.connect(`${kind === "h2c" ? "http" : "https"}://${host}:${port}`, tls).on("goaway", onGoaway)
    onTestFinished(() => session.destroy())
    return (route) => {
      const body = session.request({ ...headers, ":method": "POST", ":path": `/${route}` })
      return { body, response: once(body, "response").then(() => body) }
    }
  }
  const { Agent, request } = kind === "https" ? https : http
  const agent = new Agent({ ...tls, keepAlive: true })
  onTestFinished(() => agent.destroy())
  return (route) => {
    const body = request({ agent, headers, host, method: "POST", path: `/${route}`, port })
    return { body, response: once(body, "response").then(([response]) => response) }
  }
}

export interface Device {
  /** The code with which its WebSocket is closed. */
  readonly closeCode: Promise<number>
  /** Emits an event of socket.io, and returns its acknowledgement, or the reason why there is none. */
  readonly emit?: (event: string) => Promise<string>
}

/** Connects a device, which answers its commands with `obey`. */
export const runDevice = (kind: string, port: number, obey: (command: string) => Promise<string>): Device => {
  const { promise: closeCode, reject, resolve } = Promise.withResolvers<number>()
  if (kind === "socket.io") {
    const socket = io(`http://${host}:${port}`, { reconnection: false, transports: ["websocket"] })
    onTestFinished(() => void socket.close())
    socket.on("command", (command, answer) => void obey(command).then(answer))
    socket.on("disconnect", (_, details) => resolve(Object(details).context?.code)).on("connect_error", reject)
    return { closeCode, emit: (event) => socket.emitWithAck(event).catch(String) }
  }
  const socket = new WebSocket(`${kind === "https" || kind === "http2" ? "wss" : "ws"}://${host}:${port}`, tls)
  onTestFinished(() => socket.terminate())
  socket.on("message", (command: Buffer) => void obey(String(command)).then((answer) => socket.send(answer)))
  socket.on("close", resolve).on("error", reject)
  return { closeCode }
}

export const isRefused = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, host, () => (socket.destroy(), resolve(false)))
    socket.on("error", ({ code }: NodeJS.ErrnoException) => resolve(code === "ECONNREFUSED"))
  })
