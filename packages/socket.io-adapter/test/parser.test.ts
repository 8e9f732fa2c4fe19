import { EventEmitter } from "node:events"
import { deserialize, serialize } from "node:v8"
import { expect, test } from "vitest"
import { start } from "./support/likeOneServer.ts"

/** Like msgpack, this parser keeps the values that JSON changes. */
const parser = {
  Encoder: class {
    encode = (packet: object) => [serialize(packet)]
  },
  Decoder: class extends EventEmitter {
    add = (bytes: ArrayBuffer) => this.emit("decoded", deserialize(Buffer.from(bytes)))
    destroy = () => {}
  }
}

test("a binary parser keeps dates and special numbers in acknowledged broadcasts and their replies", async () => {
  const { clients, io } = await start(2, { clients: 2, parser })
  const value = {
    at: new Date(7),
    text: new Date(7).toJSON(),
    list: [Infinity, -Infinity, Number.NaN, undefined, null]
  }
  const heard: Array<unknown> = []
  for (const { socket } of clients) {
    socket.offAny().on("ask", (question: unknown, answer: (reply: unknown) => void) => {
      heard.push(question)
      answer(value)
    })
  }
  expect(await io.timeout(20_000).emitWithAck("ask", value)).toStrictEqual([value, value])
  expect(heard).toStrictEqual([value, value])
})
