import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { found, makeCluster } from "./support/recipes.ts"

const status = (url: string) => Effect.promise(async () => (await fetch(url, { method: "HEAD" })).status)

const say = (url: string, body: string) =>
  Effect.promise(async () => (await fetch(url, { method: "POST", body })).text())

describe("two processes of the chat server in plain Node", () => {
  it.live("relay a message, answer 503 on /ready after SIGTERM, and end a streaming response", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const startServer = Effect.gen(function* () {
        const server = yield* start("app.mjs", [], { PORT: "0" })
        yield* server.matched(/^http:\S+\n/m)
        const [url = ""] = found(server, /^(http:\S+)$/gm)
        yield* until("/ready answers 200", () => Effect.map(status(`${url}/ready`), (code) => code === 200))
        return { server, url }
      })
      const leaver = yield* startServer
      const other = yield* startServer

      const { body } = yield* Effect.promise(() => fetch(`${leaver.url}/rooms/lobby/ada`))
      assert(body !== null)
      let heard = ""
      const following = body
        .pipeThrough(new TextDecoderStream())
        .pipeTo(new WritableStream({ write: (text) => void (heard += text) }))
        .catch(() => "disconnected")
      yield* until("the follower hears a message", () =>
        Effect.map(say(`${other.url}/rooms/lobby`, "hello"), () => heard.includes('"hello"\n'))
      )

      leaver.server.child.signal("SIGTERM")
      yield* until("/ready answers 503", () => Effect.map(status(`${leaver.url}/ready`), (code) => code === 503))
      assert.strictEqual(yield* say(`${leaver.url}/rooms/garden`, "hello"), "message 1\n")

      const { signal, stderr } = yield* leaver.server.ended
      assert.strictEqual(signal, "SIGTERM", stderr)
      assert.notInclude(stderr, "Error")
      assert.strictEqual(yield* Effect.promise(() => following), undefined)
      assert.strictEqual(yield* say(`${other.url}/rooms/kitchen`, "hello"), "message 1\n")
    })
  )
})
