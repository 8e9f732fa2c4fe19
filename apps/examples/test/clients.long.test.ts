/** Sends awkward text through the gateways and chat servers, and gives them clients that stop reading. */
import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import { Effect, Fiber } from "effect"
import { once } from "node:events"
import { request } from "node:http"
import { connect } from "node:net"
import { follow, linesOf } from "@gc/harness/http"
import { extensions, makeCluster } from "./support/recipes.ts"

/** Together, these messages are much larger than a server's limit and the buffers of the operating system. */
const flood = Array.from({ length: 400 }, () => "x".repeat(100_000))

describe.each(extensions)("gateway.%s", { concurrent: true }, (extension) => {
  const startGateway = Effect.gen(function* () {
    const { start } = yield* makeCluster
    const gateway = yield* start(`../gateway/gateway.${extension}`)
    const [, port] = yield* gateway.matched(/connect to port (\d+)\n/)
    const attach = Effect.fnUntraced(function* (device: string) {
      const socket = connect(Number(port), "127.0.0.1")
      yield* Effect.addFinalizer(() => Effect.sync(() => socket.destroy()))
      const lines = linesOf(socket)
      socket.write(`ada ${device}\n`)
      yield* until("the device has subscribed", () => lines.includes("reload"))
      return { lines, socket }
    })
    return { attach, gateway, start }
  })

  it.live("doesn't let a message with line breaks pass for a command", () =>
    Effect.gen(function* () {
      const { attach, start } = yield* startGateway
      const { lines } = yield* attach("lamp")
      const text = "hi\ncommand 1 on\rcommand 2 on\u2028command 3 on"
      const sender = yield* start(new URL("support/tellAda.mjs", import.meta.url).href, [text])
      yield* sender.said("joined")
      const received = () => lines.find((line) => line.startsWith("message"))
      yield* until("the message arrives", () => received() !== undefined)
      assert.strictEqual(received(), "message hi command 1 on command 2 on command 3 on")
    })
  )

  it.live("disconnects a device that has stopped reading, and keeps serving another", () =>
    Effect.gen(function* () {
      const { attach, gateway } = yield* startGateway
      const [slow, fast] = [yield* attach("lamp"), yield* attach("phone")]
      slow.socket.pause()
      for (const text of flood) {
        const before = fast.lines.length
        gateway.child.type(`tell ada ${text}`)
        yield* until("the other device has the message", () => fast.lines.length > before)
      }
      slow.socket.resume()
      yield* until("the slow device has read everything", () => slow.socket.closed || slow.lines.length >= flood.length)
      assert.isBelow(slow.lines.length, flood.length)
      yield* gateway.said("the device has stopped reading")
    })
  )
})

describe.each([
  ["Effect", "../chat-server/main.ts"],
  ["plain Node", "app.mjs"]
])("the chat server with %s", { concurrent: true }, (_, file) => {
  const startChat = Effect.gen(function* () {
    const { start } = yield* makeCluster
    const server = yield* start(file, ["0"], { PORT: "0" })
    const [, url] = yield* server.matched(/(http:\/\/127\.0\.0\.1:\d+)\s/)
    const say = (body: string) =>
      Effect.promise(async () => (await fetch(`${url}/rooms/garden`, { method: "POST", body })).text())
    // Effect's server may only send the headers together with the first line.
    const following = yield* Effect.forkChild(follow(`${url}/rooms/garden/ada`))
    yield* until("the follower is connected", () =>
      Effect.map(say("hello"), () => following.pollUnsafe() !== undefined)
    )
    return { ...(yield* Fiber.join(following)), say, server, url }
  })

  it.live("doesn't let a message pass for a request to reload", () =>
    Effect.gen(function* () {
      const { lines, say } = yield* startChat
      const texts = ["(reload)", "hi\n(reload)\r(reload)", "bye"]
      for (const text of texts) yield* say(text)
      yield* until("the messages arrive", () => lines.some((line) => line.includes("bye")))
      assert.notInclude(lines, "(reload)")
      assert.deepStrictEqual(
        lines.slice(-3).map((line) => JSON.parse(line)),
        texts
      )
    })
  )

  it.live("ends its streams on SIGTERM, and still answers a slow request after it has stopped listening", () =>
    Effect.gen(function* () {
      const { response, server, url } = yield* startChat
      const headers = { "content-type": "text/plain", expect: "100-continue" }
      const slow = request(`${url}/rooms/kitchen`, { agent: false, headers, method: "POST" })
      const answered = once(slow, "response")
      yield* Effect.promise(() => once(slow, "continue"))

      server.child.signal("SIGTERM")
      yield* until("the stream ends", () => response.closed)
      assert.isTrue(response.complete)
      const seen = new Set<string>()
      const isRefused = () =>
        fetch(`${url}/ready`).then(
          ({ headers, status }) => !seen.add(`${status}, connection: ${headers.get("connection")}`),
          () => true
        )
      yield* until("the server stops listening", () => Effect.promise(isRefused), { interval: "100 millis" })
      assert.deepStrictEqual([...seen], ["503, connection: close"])

      slow.end("hello")
      assert.strictEqual((yield* Effect.promise(() => answered))[0].statusCode, 200)
      const { code, signal, stderr, stdout } = yield* server.ended
      assert.oneOf(signal ?? code, [0, "SIGTERM"])
      assert.notMatch(stdout + stderr, /error/i)
    })
  )

  it.live("drops the messages for a follower that has stopped reading, and tells it to reload", () =>
    Effect.gen(function* () {
      const { lines, response, say } = yield* startChat
      response.pause()
      for (const text of flood) yield* say(text)
      response.resume()
      yield* until("the follower is told to reload", () => lines.includes("(reload)"))
    })
  )
})
