/** gc's part of WebSocket: the check of an upgrade, and the stream over `ws`. */
import * as Result from "effect/Result"
import * as fc from "fast-check"
import { ok } from "node:assert"
import { once } from "node:events"
import { createServer, type IncomingMessage } from "node:http"
import type { Socket } from "node:net"
import { Duplex } from "node:stream"
import { setImmediate } from "node:timers/promises"
import { wsSettings, wsStream, wsUpgrades } from "../internals.ts"
import { accepted, parser, refused } from "../parser.ts"
import { bytes, few } from "../values.ts"

const settings = Result.getOrThrow(wsSettings.resolve({}))
const webSockets = wsUpgrades.webSockets()
const notices = { refused: () => {} } as unknown as Parameters<typeof wsUpgrades.acceptUpgrade>[3]
const headers = {
  host: "a",
  connection: "Upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==",
  "sec-websocket-protocol": "gc.1"
}

/** A connection in memory, which discards what is written to it. */
const connection = (): Socket => new Duplex({ read: () => {}, write: (_, __, done) => done() }) as Socket

const close = async (socket: Socket): Promise<void> => {
  if (!socket.closed) await once(socket.destroy(), "close")
}

/** The server never listens: Node parses the request from the connection in memory. */
const upgrade = async (input: Buffer) => {
  let result: unknown = refused
  const server = createServer((_, response) => response.end())
  server.on("upgrade", (request, stream, head) =>
    wsUpgrades.acceptUpgrade(webSockets, wsUpgrades.upgradeOf(request, stream, head), settings, notices, (ws) => {
      ws.on("error", () => {})
      ok(request.headers.origin === undefined, "a browser was accepted")
      result = accepted
    })
  )
  const socket = connection()
  server.emit("connection", socket)
  socket.emit("data", input)
  await setImmediate()
  await close(socket)
  return result
}

/** Encodes a client's binary message (RFC 6455 section 5.2). Its mask is fixed, so that a seed repeats its inputs. */
const messageOf = (payload: Buffer): Buffer => {
  const { length } = payload
  const lengthBytes = length < 126 ? [0x80 | length] : [0x80 | 126, length >> 8, length & 0xff]
  return Buffer.concat([Buffer.of(0x82, ...lengthBytes), Buffer.alloc(4, 0x55), payload.map((byte) => byte ^ 0x55)])
}

const read = async (chunks: ReadonlyArray<Buffer>) => {
  const socket = connection()
  const received: Array<Buffer> = []
  let failure: Error | undefined
  let isEnded = false
  const request = { method: "GET", headers, socket } as unknown as IncomingMessage
  wsUpgrades.acceptUpgrade(
    webSockets,
    wsUpgrades.upgradeOf(request, socket, Buffer.alloc(0)),
    settings,
    notices,
    (ws) =>
      new wsStream.WebSocketStream(ws, socket)
        .on("data", (data: Buffer) => received.push(data))
        .on("end", () => (isEnded = true))
        .on("error", (error: Error) => (failure = error))
  )
  // `ws` removes the mask in place.
  for (const chunk of chunks) socket.emit("data", Buffer.from(chunk))
  await setImmediate()
  const result = failure === undefined && !isEnded ? Buffer.concat(received) : refused
  await close(socket)
  ok(
    received.every(({ length }) => length <= 16_384),
    "a message is too long"
  )
  if (failure !== undefined && !("_tag" in failure && failure._tag === "FrameMalformed")) throw failure
  return result
}

export const webSocket = [
  parser({
    name: "ws-upgrade",
    values: fc.shuffledSubarray(Object.entries(headers), { minLength: 6 }),
    encode: (all) => `GET /gc HTTP/1.1\r\n${all.map((header) => `${header.join(": ")}\r\n`).join("")}\r\n`,
    decode: upgrade,
    expected: () => accepted,
    words: ["\r\n", ",", " ", ", gc.1", "\r\norigin: a", "\r\ncontent-length: 1", "\r\nsec-websocket-extensions: ;"]
  }),
  parser({
    name: "ws-messages",
    values: few(
      fc.oneof(
        { arbitrary: bytes, weight: 10 },
        fc.constantFrom(125, 126, 16_384).map((length) => Buffer.alloc(length, "abcdefg"))
      ),
      1
    ),
    encode: (parts) => Buffer.concat(parts.map(messageOf)),
    decode: (_, chunks) => read(chunks),
    expected: (parts) => Buffer.concat(parts),
    isStream: true
  })
]
