import { assert, describe, it } from "@effect/vitest"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as http from "node:http"
import { WebSocketServer } from "ws"
import { numbered as frameOf, onWire, plain, local, portOf, serving, until } from "./support.ts"

describe("the messages of a WebSocket", () => {
  it.live("have at most 16 KiB, and stay intact while ws answers pings in between", () =>
    Effect.gen(function* () {
      const web = yield* serving(http.createServer())
      const arrived: Array<Buffer> = []
      let [asked, answered] = [0, 0]
      web.on("upgrade", (request, socket, head) =>
        new WebSocketServer({ noServer: true }).handleUpgrade(request, socket, head, (raw) => {
          const ping = () => {
            // ws closes a connection with 60 unsent answers.
            if (asked - answered >= 30) return
            asked++
            raw.ping(Buffer.from("are you there?"))
          }
          raw.on("pong", () => answered++)
          raw.on("message", (data: Buffer) => {
            arrived.push(data)
            ping()
          })
          ping()
        })
      )
      const address = { protocol: "ws", host: "127.0.0.1", port: portOf(web), path: "/gc" } as const
      const connection = yield* Ws.make(local).dial(address, plain)
      const frames = [1, 100, 121, 122, 4_092, 4_093, 16_380, 16_381, 60_000, 65_536, 200_000, 3].flatMap((length) =>
        [1, 2, 3].map((number) => frameOf(number, length))
      )
      const bytes = Buffer.concat(frames.map(onWire))
      for (const frame of frames) yield* connection.send([frame])
      yield* until(() => arrived.reduce((sum, { length }) => sum + length, 0) === bytes.length)
      assert.isTrue(Buffer.concat(arrived).equals(bytes))
      assert.isTrue(arrived.every(({ length }) => length > 0 && length <= 16_384))
      yield* until(() => answered === asked)
      assert.isAtLeast(asked, 30)
    })
  )
})
