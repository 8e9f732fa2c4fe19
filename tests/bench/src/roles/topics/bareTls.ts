/**
 * The least that the exchange can cost with gc's encryption: length-prefixed JSON over `node:tls`, without topics, membership or
 * timeouts. A frame with an object is a published message, and a frame with an array is a call or its answer, `[id, message]`.
 * In a mesh, an array lists further topics of its sender, so that each message goes only to its subscribers. An empty array confirms that.
 */
import { once } from "node:events"
import type { Socket } from "node:net"
import { makeSplitter } from "../frames.ts"
import { connectSecured, listenSecured } from "../raw.ts"
import type { Client, Message } from "./client.ts"

type Call = [id: number, message: Message]

const framesOf = (values: ReadonlyArray<unknown>): Buffer => {
  const texts = values.map((value) => JSON.stringify(value))
  const frames = Buffer.allocUnsafe(texts.reduce((size, text) => size + 4 + Buffer.byteLength(text), 0))
  let at = 0
  for (const text of texts) {
    const size = frames.write(text, at + 4)
    at = frames.writeUInt32BE(size, at) + size
  }
  return frames
}

const read = <Value = Message | Call>(socket: Socket, onValue: (value: Value) => void): void => {
  const split = makeSplitter((bytes, start, end) => {
    const buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    onValue(JSON.parse(buffer.toString("utf8", start, end)) as Value)
  })
  socket.setNoDelay(true).on("data", split)
}

/** Returns a function that sends a call or an answer. Those of one turn of the event loop share a write. */
const callWriter = (socket: Socket): ((call: Call) => void) => {
  const waiting: Array<Call> = []
  const flush = (): void => void socket.write(framesOf(waiting.splice(0)))
  return (call) => {
    if (waiting.push(call) === 1) process.nextTick(flush)
  }
}

/** Its address lists all nodes so far, and the next one connects to each of them. */
const member: NonNullable<Client["member"]> = async (secret, { address, onMessage, topics }) => {
  const own = new Set(topics)
  const peers = new Map<Socket, ReadonlySet<string>>()
  const add = (socket: Socket): void => {
    socket.write(framesOf([topics]))
    const wanted = new Set<string>()
    peers.set(socket, wanted)
    read<Message | Array<string>>(socket, (value) => {
      if (!Array.isArray(value)) return onMessage(value)
      for (const topic of value) wanted.add(topic)
      if (value.length > 0) socket.write(framesOf([[]]))
    })
  }
  const earlier = address === "" ? [] : address.split(",")
  for (const other of earlier) add(await connectSecured(other, secret))
  return {
    address: [...earlier, await listenSecured(secret, add)].join(),
    subscribe: async (topic) => {
      for (const socket of peers.keys()) socket.write(framesOf([[topic]]))
      return () => {}
    },
    publish: async (messages) => {
      for (const [room, some] of Map.groupBy(messages, (message) => message.room)) {
        const frames = framesOf(some)
        for (const [socket, wanted] of peers) if (wanted.has(room)) socket.write(frames)
        if (own.has(room)) for (const message of some) onMessage(message)
      }
      for (const socket of peers.keys()) if (socket.writableNeedDrain) await once(socket, "drain")
    }
  }
}

export const client: Client = {
  member,
  publisher: async (secret) => {
    const sockets: Array<Socket> = []
    const pending = new Map<number, (answer: Message) => void>()
    let send: ((call: Call) => void) | undefined
    let calls = 0
    const address = await listenSecured(secret, (socket) => {
      sockets.push(socket)
      // The subscriber that answers calls connects first.
      send ??= callWriter(socket)
      read(socket, (value) => {
        const [id, answer] = value as Call
        pending.get(id)?.(answer)
        pending.delete(id)
      })
    })
    return {
      address,
      publish: async (messages) => {
        const frames = framesOf(messages)
        for (const socket of sockets) socket.write(frames)
        for (const socket of sockets) if (socket.writableNeedDrain) await once(socket, "drain")
      },
      call: (message) =>
        new Promise((resolve) => {
          pending.set(++calls, resolve)
          send?.([calls, message])
        })
    }
  },
  subscriber: async (secret, { address, onMessage }) => {
    const socket = await connectSecured(address, secret)
    const answer = callWriter(socket)
    read(socket, (value) => (Array.isArray(value) ? answer(value) : onMessage(value)))
  }
}
