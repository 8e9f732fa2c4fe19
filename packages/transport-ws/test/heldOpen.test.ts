import { afterEach, assert, beforeEach, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { logTo } from "@gc/harness/logs"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import type { Server } from "node:http"
import { createServer } from "node:net"
import { vi } from "vitest"
import { app, plain, portOf, rawClient, serving } from "./support.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }))
afterEach(() => void vi.useRealTimers())

/** Mounts the transport on a server. `logAfter` lets some seconds pass, and returns the whole log. */
const share = Effect.fnUntraced(function* (server: Server, port = portOf(server)) {
  const lines: Array<string> = []
  const advertise = `ws://127.0.0.1:${port}/gc`
  const listening = Ws.make({ server, advertise }).listen({ ...plain, allowPlaintext: true })
  const listener = yield* Effect.provide(listening, logTo(lines))
  const logAfter = (seconds: number): ReadonlyArray<string> => {
    vi.advanceTimersByTime(seconds * 1_000)
    return lines
  }
  return { logAfter, connect: Effect.andThen(rawClient(Address.parseUnsafe(advertise)), listener.accept) }
})

describe("the warning that gc's connections hold a shared server open", () => {
  it.live("comes once if the app keeps waiting for the close", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const { connect, logAfter } = yield* share(server.on("close", () => {}))
      yield* connect
      assert.isEmpty(logAfter(60))
      server.close()
      assert.isEmpty(logAfter(7), "the guides' timeout and drainTimeout have to fit")
      assert.include(logAfter(2)[0], "gracefulShutdownTimeout")
      assert.lengthOf(logAfter(60), 1)
    })
  )

  it.live("doesn't come if nothing waits for the close", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const { connect, logAfter } = yield* share(server)
      yield* connect
      server.close()
      assert.isEmpty(logAfter(60))
    })
  )

  it.live("doesn't come if gc has no connection", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const { logAfter } = yield* share(server)
      server.close(() => {})
      assert.isEmpty(logAfter(60))
    })
  )

  it.live("doesn't come for a server that has never listened, and gets its sockets from another", () =>
    Effect.gen(function* () {
      const server = app().on("close", () => {})
      const front = yield* serving(createServer((socket) => server.emit("connection", socket)))
      const { connect, logAfter } = yield* share(server, portOf(front))
      yield* connect
      assert.isEmpty(logAfter(60))
    })
  )
})
