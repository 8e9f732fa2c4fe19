import { assert, describe, it } from "@effect/vitest"
import * as Epmd from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import { until } from "@gc/harness/until"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"
import { tagOf } from "../src/internal/extra.ts"
import { codeOf, contextOf, run } from "./context.ts"
import { entryOf, fakeEpmd } from "./fakeEpmd.ts"
import { freePort } from "./processes.ts"

const address = "tcp://127.0.0.1:5001"
const context = contextOf("a@rosa", [address])
const listening = { ...context, announce: false }

describe("a node with `announce: false`", () => {
  it.live("finds other nodes without registering", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.listed = [entryOf("b", 5_002, `gc1 ${tagOf("test")} b@rosa tcp://127.0.0.1:5002`)]
      const source = yield* Epmd.make({ port: epmd.port, hosts: ["127.0.0.1", "localhost"] })
      const lookups = yield* run(source, listening)
      yield* until("ten lookups", () => lookups.length >= 10)
      assert.deepStrictEqual([...new Set(lookups)], ["b@rosa at tcp://127.0.0.1:5002"])
      assert.strictEqual(epmd.requests.Alive2, 0)
      yield* run(source, { ...context, announce: true })
      yield* until("a node that announces itself is registered", () => epmd.requests.Alive2 === 1)
    })
  )

  it.live("does not serve as epmd if none is running, and its lookups fail", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const lookups = yield* run(yield* Epmd.make({ port }), listening)
      yield* until("five lookups", () => lookups.length >= 5)
      assert.isTrue(lookups.every((lookup) => lookup.includes(`epmd at 127.0.0.1:${port}: no epmd is running there`)))
      const error = yield* Effect.flip(Client.names("127.0.0.1", { port }))
      assert.strictEqual(codeOf(error), "Unreachable ECONNREFUSED")
    })
  )

  it.live("has different codes for an epmd that is not running and for another program", () =>
    Effect.gen(function* () {
      const codeAt = Effect.fnUntraced(function* (port: number) {
        const lookup = yield* Stream.runHead((yield* Epmd.make({ port })).looks(listening))
        return Option.isSome(lookup) && lookup.value._tag === "Unknown" ? lookup.value.error.code : undefined
      })
      const epmd = yield* fakeEpmd
      epmd.respond = () => Buffer.from("?")
      assert.strictEqual(yield* codeAt(epmd.port), "epmd_unreachable")
      assert.strictEqual(yield* codeAt(yield* freePort), "epmd_not_running")
    })
  )

  it.live("looks up once with an infinite interval, and ends", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      const source = yield* Epmd.make({ port: epmd.port })
      const lookups = yield* run(source, listening, Duration.infinity)
      yield* until("a lookup", () => lookups.length === 1)
      yield* Effect.sleep("100 millis")
      assert.deepStrictEqual(lookups, [""])
      assert.strictEqual(epmd.requests.Alive2, 0)
    })
  )
})
