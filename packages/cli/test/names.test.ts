import * as Epmd from "@gc/discovery-epmd"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import { freePort } from "@gc/harness/ports"
import * as Effect from "effect/Effect"
import { assert, describe, it } from "vitest"
import { freeName, namesInUse } from "../src/internal/try/names.ts"

/** The functions that `gcluster try` calls before it starts a node. */
const asked = (port: number) =>
  namesInUse(Client.names("127.0.0.1", { port }), Epmd.ensureDaemon({ port, daemon: { host: "127.0.0.1" } }))

describe("the default name of a node", () => {
  it("is the first letter that is not in use", () =>
    Effect.runPromise(
      Effect.scoped(
        Effect.gen(function* () {
          const { port } = yield* Daemon.serve({ port: 0 })
          yield* Client.register({ name: "a", port: 1 }, "127.0.0.1", { port })
          assert.strictEqual(freeName(yield* asked(port)), "b")
        })
      )
    ))

  it("is registered with an epmd that keeps running after the node has stopped", async () => {
    const port = await freePort()
    const names = Client.names("127.0.0.1", { port })
    const whileServed = Effect.gen(function* () {
      assert.strictEqual(freeName(yield* asked(port)), "a")
      return yield* names
    })
    assert.deepStrictEqual(await Effect.runPromise(Effect.scoped(whileServed)), [])
    assert.strictEqual((await Effect.runPromise(Effect.flip(names))).reason._tag, "Unreachable")
  })
})
