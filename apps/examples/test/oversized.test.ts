/** Sends the example servers more than they accept, and checks that they keep serving their other clients. */
import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { connect } from "node:net"
import { linesOf } from "@gc/harness/http"
import { extensions, makeCluster } from "./support/recipes.ts"
import { assertDisconnectsSlowReaders } from "./support/slowReader.ts"

describe.each(extensions)("gateway.%s", (extension) => {
  it.live("disconnects and logs a client whose line is too long, and accepts many lines that just fit", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const gateway = yield* start(`../gateway/gateway.${extension}`)
      const [, port] = yield* gateway.matched(/connect to port (\d+)\n/)
      const attach = Effect.fnUntraced(function* (text: string) {
        const socket = connect(Number(port), "127.0.0.1").on("error", () => {})
        yield* Effect.addFinalizer(() => Effect.sync(() => socket.destroy()))
        socket.write(text)
        return { lines: linesOf(socket), socket }
      })
      // JSON needs six bytes for each of these characters.
      const long = "\u0001".repeat(999_000)
      const lamp = yield* attach(`ada lamp\n${`${long}\n`.repeat(5)}`)

      // The last two lines are short enough, but gc rejects them as a topic and as a key.
      for (const text of [long + long, `ada phone\n${long}${long}`, `${long} phone\n`, `ada ${long}\n`]) {
        const { socket } = yield* attach(text)
        yield* until("the client is disconnected", () => socket.closed)
      }
      yield* gateway.until("it has logged both lines", ({ stdout }) => stdout.match(/more than 1 MB/g)?.length === 2)

      gateway.child.type("ask lamp status")
      const id = () => lamp.lines.find((line) => line.startsWith("command "))?.split(" ")[1]
      yield* until("the command arrives", () => id() !== undefined)
      lamp.socket.write(`${id()} ${long} done\n`)
      yield* gateway.said("\u0001 done")
    })
  )
})

describe.each([
  ["chat-server", "/rooms/garden"],
  ["auctions", "/auctions/vase/bids"]
])("%s/main.ts", (folder, path) => {
  it.live("rejects a body of more than 100 KiB, and answers the next request", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const server = yield* start(`../${folder}/main.ts`, ["0"], {
        PORT: "0",
        GC_CLUSTER: "chat",
        GC_TRANSPORT_TCP_PORT: "0"
      })
      const [, url] = yield* server.matched(/(http:\/\/127\.0\.0\.1:\d+)\s/)
      const post = (size: number) =>
        Effect.promise(async () => {
          const body = JSON.stringify({ bidder: "ada", amount: 1 }).padEnd(size)
          return (await fetch(`${url}${path}`, { method: "POST", body })).status
        })
      assert.deepStrictEqual([yield* post(110_000), yield* post(100_000)], [413, 200])
    })
  )
})

describe("the socket.io chat", () => {
  it.live("disconnects a client that says a deeply nested array, and one that has stopped reading", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const server = yield* start("../chat/server.mjs", [], { PORT: "0" })
      const [, port] = yield* server.matched(/localhost:(\d+)\s/)
      const url = `ws://127.0.0.1:${port}/socket.io/?EIO=4&transport=websocket`
      // In socket.io's protocol, 3 answers the ping 2, 40 connects, 41 disconnects, and 42 starts an event.
      const attach = Effect.gen(function* () {
        const socket = new WebSocket(url)
        yield* Effect.addFinalizer(() => Effect.sync(() => socket.close()))
        const types = new Set<string>()
        socket.addEventListener("open", () => socket.send("40"))
        socket.addEventListener("message", ({ data }) => types.add(String(data).slice(0, 2)))
        socket.addEventListener("message", ({ data }) => data === "2" && socket.send("3"))
        yield* until("the client has connected", () => types.has("40"))
        return { socket, types }
      })

      const nested = yield* attach
      nested.socket.send(`42["say",${"[".repeat(100_000)}${"]".repeat(100_000)}]`)
      yield* until("the client is disconnected", () => nested.types.has("41") || server.child.outcome !== undefined)
      assert.notInclude(server.child.stderr, "RangeError")

      const { socket } = yield* attach
      yield* assertDisconnectsSlowReaders([url], [socket], (text) => socket.send(`42["say","${text}"]`), "40")
      yield* server.said("stopped reading")
    })
  )
})
