/** The messages of the socket.io adapter, and of its relay. */
import * as fc from "fast-check"
import { ok } from "node:assert"
import { EventEmitter } from "node:events"
import type { Duplex } from "node:stream"
import { adapterMessages, adapterWire, tunnels } from "../internals.ts"
import { accepted, parser, refused } from "../parser.ts"
import { bytes, few, joinMessages, json, jsonWords, splitMessages, struct, text, word } from "../values.ts"

const { prepare, putBytes, read, takeBytes, write } = adapterWire

/** `read` refuses foreign bytes by throwing, and its callers catch every error. */
const readMessages = (input: Buffer) => {
  try {
    return read(input)
  } catch {
    return undefined
  }
}

const opts = struct({ rooms: few(word), except: few(word) })
/** Types of socket.io-adapter, with their data: BROADCAST, SOCKETS_JOIN, FETCH_SOCKETS and SERVER_SIDE_EMIT. */
const message = fc.oneof(
  fc.tuple(fc.constant(3), struct({ opts, packet: struct({ data: few(fc.oneof(json, bytes)) }) })),
  fc.tuple(fc.constant(4), struct({ opts, rooms: few(word) })),
  fc.tuple(fc.constant(7), struct({ opts, requestId: word })),
  fc.tuple(fc.constant(9), struct({ packet: few(fc.oneof(text, bytes)) }))
)

const prepareMessage = ([type, data]: readonly [number, unknown]) => {
  const { parts, paths, rest } = takeBytes({ data })
  return prepare(["/", type, (rest as { readonly data: unknown }).data, paths], parts)
}

const receive = (input: Buffer) => {
  const all = readMessages(input)
  if (all === undefined || !all.every((each) => adapterMessages.isMessage(each.message))) return refused
  return all.map(({ message: fields, parts }) => {
    const [, type, data, paths] = fields as [string, number, unknown, Parameters<typeof putBytes>[1]?]
    const whole = { data }
    putBytes(whole, paths ?? [], parts)
    return [type, whole.data]
  })
}

const maxTunnels = 2
const window = 65_536
/** Exceeds the window, so that the rest waits for credit. */
const response = Buffer.alloc(window + 100)

/** Returns the bytes that the tunnels have received. Each tunnel has a response to send. */
const relay = (input: Buffer) => {
  const opened: Array<Duplex> = []
  let sent = 0
  const channel = Object.assign(new EventEmitter(), {
    name: "relay",
    send: () => (ok(++sent < 1_000, "the relay sends without end"), Promise.resolve()),
    close: () => Promise.resolve()
  })
  let hasWarned = false
  const warn = () => (hasWarned = true)
  const access = { channel, warn, countDiscarded: () => {}, asOwn: (listener: object) => listener }
  const all = new tunnels.Tunnels(new EventEmitter() as never, access as never, maxTunnels, (tunnel) => {
    opened.push(tunnel)
    tunnel.write(response)
  })
  try {
    for (const each of splitMessages(input)) channel.emit("message", { from: "a@b", message: each })
    const open = opened.filter(({ destroyed }) => !destroyed)
    ok(open.length <= maxTunnels, `${open.length} tunnels`)
    for (const { readableHighWaterMark, readableLength } of open) ok(readableLength <= window + readableHighWaterMark)
    if (hasWarned || open.length === 0) return refused
    return Buffer.concat(open.map((tunnel) => (tunnel.read(tunnel.readableLength) as Buffer | null) ?? Buffer.alloc(0)))
  } finally {
    all.close()
  }
}

/** Passes a client's JSON on as an acknowledgement. `takeBytes` refuses a value by throwing, and its callers catch that. */
const acknowledge = (input: Buffer) => {
  let packet: unknown
  try {
    packet = JSON.parse(input.toString())
    return receive(write([prepareMessage([12, { requestId: "1", packet }])]))
  } catch (error) {
    ok(packet === undefined || String(error).includes("cannot send a value"), String(error))
    return refused
  }
}

export const socketIo = [
  parser({
    name: "socket.io-client",
    values: json,
    encode: (value) => JSON.stringify(value),
    decode: acknowledge,
    expected: () => accepted,
    words: [...jsonWords, "[".repeat(3_000), "]".repeat(3_000), '"toJSON"']
  }),
  parser({
    name: "socket.io",
    values: few(message),
    encode: (all) => write(all.map(prepareMessage)),
    decode: receive,
    expected: (all) => all,
    words: jsonWords
  }),
  // Edits only the JSON, whose length is then written correctly.
  parser({
    name: "socket.io-fields",
    values: message,
    encode: (value) => prepareMessage(value).json,
    decode: (input) => {
      const fields = input.toString()
      return receive(write([{ json: fields, parts: [], bytes: 8 + Buffer.byteLength(fields) }]))
    },
    expected: () => accepted,
    words: jsonWords
  }),
  parser({
    name: "socket.io-relay",
    values: few(fc.oneof(bytes, fc.integer({ min: 100, max: 999 }), fc.integer({ min: 1, max: window })), 1),
    encode: (signals) =>
      joinMessages([
        write([prepare([1, 0, {}])]),
        ...signals.map((signal, index) =>
          write([typeof signal === "number" ? prepare([1, index + 1, signal]) : prepare([1, index + 1], [signal])])
        )
      ]),
    decode: relay,
    expected: (signals) => Buffer.concat(signals.filter((signal) => typeof signal !== "number")),
    words: [...jsonWords, ".", "-", "e"]
  })
]
