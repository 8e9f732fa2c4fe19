/** Raw `ws`: one `send` per message, and the same with the socket corked for each batch. */
import type { AddressInfo, Socket } from "node:net"
import { type RawData, WebSocket, WebSocketServer } from "ws"
import { batchOf, type Sink, type Pair } from "./sink.ts"
import { FrameClient, serve, type Writer } from "./frames.ts"

/** The socket of a WebSocket. `ws` has no public way to wait until its buffer is empty. */
const socketOf = (ws: WebSocket): Socket => (ws as unknown as { readonly _socket: Socket })._socket

const highWaterMark = 65_536

const drained = (ws: WebSocket): Promise<void> => new Promise((resolve) => socketOf(ws).once("drain", resolve))

const flood =
  (ws: WebSocket, batched: boolean): Writer["flood"] =>
  async (messages, count) => {
    const batch = batched ? batchOf(messages[0]?.length ?? 0) : 1
    for (let index = 0; index < count;) {
      if (batched) socketOf(ws).cork()
      for (const end = Math.min(count, index + batch); index < end; index++) ws.send(messages[index & 15] as Uint8Array)
      if (batched) socketOf(ws).uncork()
      if (ws.bufferedAmount > highWaterMark && socketOf(ws).writableNeedDrain) {
        await drained(ws)
      }
    }
  }

const each = (ws: WebSocket): Writer => ({
  flood: flood(ws, false),
  post: (bytes, start, end) => ws.send(bytes.subarray(start, end))
})

const corked = (ws: WebSocket): Writer => {
  let isCorked = false
  const release = () => {
    isCorked = false
    socketOf(ws).uncork()
  }
  return {
    flood: flood(ws, true),
    post: (bytes, start, end) => {
      if (!isCorked) {
        isCorked = true
        socketOf(ws).cork()
        process.nextTick(release)
      }
      ws.send(bytes.subarray(start, end))
    }
  }
}

const writersOf = (ws: WebSocket) => {
  const writers: Record<string, Writer> = { "ws-send": each(ws), "ws-cork": corked(ws) }
  return (variant: string): Writer => {
    const writer = writers[variant]
    if (writer === undefined) throw new Error(`there is no writer "${variant}"`)
    return writer
  }
}

const bytesOf = (data: RawData): Uint8Array => data as Buffer

const onConnection = (sink: Sink) => (ws: WebSocket) => {
  const onFrame = serve(sink, writersOf(ws))
  ws.on("message", (data: RawData) => {
    const bytes = bytesOf(data)
    onFrame(bytes, 0, bytes.length)
  })
}

/** `ws` without compression. */
export const ws: Pair = {
  listen: (sink) =>
    new Promise((resolve, reject) => {
      const server = new WebSocketServer({ host: "127.0.0.1", port: 0, perMessageDeflate: false })
      server.once("error", reject)
      server.once("listening", () => resolve(String((server.address() as AddressInfo).port)))
      server.on("connection", onConnection(sink))
    }),
  connect: async (address) => {
    const ws = new WebSocket(`ws://127.0.0.1:${address}`, { perMessageDeflate: false })
    await new Promise<void>((resolve, reject) => {
      ws.once("error", reject)
      ws.once("open", resolve)
    })
    const writers = writersOf(ws)
    let current: FrameClient | undefined
    ws.on("message", (data: RawData) => current?.onReply(bytesOf(data), 0, 0))
    return (variant) => (current = new FrameClient(writers(variant)))
  }
}
