import { assert, describe, it } from "@effect/vitest"
import { freePorts } from "@gc/harness/ports"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { makeCluster } from "../support/recipes.ts"

const main = new URL("../../src/chat-server/main.ts", import.meta.url).href

/** Sends a request, which is a POST if it has a body. */
const request = (port: number, path: string, body?: string) =>
  Effect.promise(async () => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, body === undefined ? {} : { method: "POST", body })
    return { status: response.status, text: await response.text() }
  })

const answers = (port: number, path: string, status: number) =>
  until(`${path} answers ${status}`, () => Effect.map(request(port, path), (response) => response.status === status))

describe("two processes of the chat server", () => {
  it.live("relay a message to a follower, and keep answering for a while after SIGTERM", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const [first = 0, second = 0] = yield* Effect.promise(() => freePorts(2, "127.0.0.1"))
      const startOn = (port: number) => Effect.tap(start(main, [String(port)]), (server) => server.said("Listening on"))
      const [leaver, other] = [yield* startOn(first), yield* startOn(second)]
      for (const port of [first, second]) yield* answers(port, "/ready", 200)

      let heard = ""
      const following = fetch(`http://127.0.0.1:${first}/rooms/lobby/ada`)
        .then((response) => response.body?.pipeThrough(new TextDecoderStream()).getReader().read())
        .then((chunk) => (heard = chunk?.value ?? ""))
      yield* until("the follower hears a message", () =>
        Effect.map(request(second, "/rooms/lobby", "hello"), () => heard !== "")
      )
      assert.match(yield* Effect.promise(() => following), /^"hello"\n/)
      assert.strictEqual((yield* request(second, "/rooms/attic", "hello")).status, 410)
      assert.match((yield* request(second, "/metrics")).text, /^gc_members\{.*\} 2$/m)

      leaver.child.signal("SIGTERM")
      yield* answers(first, "/ready", 503)
      assert.deepStrictEqual(yield* request(first, "/rooms/garden", "hello"), { status: 200, text: "message 1\n" })
      assert.strictEqual((yield* leaver.ended).code, 0)
      yield* other.said("has left")
      for (const { child } of [leaver, other]) assert.notMatch(child.stdout + child.stderr, /\bERROR\b|Uncaught/)
    })
  )
})
