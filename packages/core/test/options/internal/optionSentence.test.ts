import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import { minimal, nobody, nowhere, read } from "../../support/configurations.ts"

const expected = "expected an integer from 0 to 65535"

const wrongFile = (content: object, env = {}) =>
  Effect.map(Effect.flip(read(JSON.stringify({ ...minimal, ...content }), { env })), ({ message }) => message)

describe("the error for a wrong option", () => {
  it("names the option, its value and the expected value in a program", () => {
    const wrong = Result.flip(Sockets.resolve({ port: 70_000 }))
    assert.strictEqual(Result.getOrThrow(wrong), `option "port" is 70000: ${expected}`)
  })

  it.effect("names the whole path of a nested option in a program", () =>
    Effect.gen(function* () {
      const joining = Cluster.make({ ...minimal, reconnect: { factor: 20 } })
      const wrong = yield* Effect.flip(Effect.scoped(joining)).pipe(Effect.provide([nobody, nowhere]))
      assert.strictEqual(wrong.message, 'option "reconnect.factor" is 20: expected a number from 1 to 10')
    })
  )

  it.effect("names the file and the key in a configuration file", () =>
    Effect.gen(function* () {
      const message = yield* wrongFile({ transport: { tcp: { port: 70_000 } } })
      assert.match(message, new RegExp(`[\\\\/]gc.json: option "transport.tcp.port" is 70000: ${expected}$`))
    })
  )

  it.effect("names the environment variable that has set it", () =>
    Effect.gen(function* () {
      const message = yield* wrongFile({}, { GC_TRANSPORT_TCP_PORT: "70000" })
      assert.match(message, new RegExp(`[\\\\/]gc.json: option "GC_TRANSPORT_TCP_PORT" is 70000: ${expected}$`))
    })
  )
})
