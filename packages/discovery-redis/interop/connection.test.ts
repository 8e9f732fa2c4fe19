import { assert, describe, it } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import { makeConnection } from "../src/internal/connection.ts"
import { redisServer } from "./redisServer.ts"

/** Connects to a new server, and returns the class of the client. */
const classOfClient = Effect.gen(function* () {
  const { url } = yield* redisServer()
  const long = Duration.hours(1)
  const connection = yield* makeConnection({
    url: Redacted.make(url),
    prefix: "gc",
    lease: long,
    interval: long,
    timeout: long
  })
  return yield* connection.run((client) => Promise.resolve(client.constructor))
})

describe("connections to different servers", () => {
  it.live("share the class of their clients, because building one blocks the event loop", () =>
    Effect.gen(function* () {
      assert.strictEqual(yield* classOfClient, yield* classOfClient)
    })
  )
})
