import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { NameResolver } from "@gc/core/NameResolver"
import * as NodeName from "@gc/core/NodeName"
import * as Epmd from "@gc/discovery-epmd"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import * as Effect from "effect/Effect"
import { freePort } from "./processes.ts"

const host = "127.0.0.1"
const protocols = ["tcp", "tls"]
const name = NodeName.make("a@127.0.0.1")

/** Resolves a name with the resolver of the layer. */
const resolve = (options: Epmd.ResolverOptions, of = name) =>
  Effect.gen(function* () {
    const resolver = yield* NameResolver
    return (yield* resolver.resolve(of, protocols)).map(Address.format)
  }).pipe(Effect.provide(Epmd.layerResolver(options)))

const messageOf = (options: Epmd.ResolverOptions, of = name) =>
  Effect.map(Effect.flip(resolve(options, of)), ({ message }) => message)

const epmdWith = Effect.fnUntraced(function* (extra: string) {
  const { port } = yield* Daemon.serve({ host, port: 0 })
  yield* Client.register({ name: "a", port: 5_001, extra: Buffer.from(extra) }, host, { port })
  return port
})

describe("a name without a port", () => {
  it.live("has the address that its node registered", () =>
    Effect.gen(function* () {
      const port = yield* epmdWith("gc1 - a@127.0.0.1 tls://127.0.0.1:5001")
      assert.deepStrictEqual(yield* resolve({ port }), ["tls://127.0.0.1:5001"])
    })
  )

  it.live("fails with the remedy if epmd does not know it", () =>
    Effect.gen(function* () {
      const port = yield* epmdWith("")
      assert.strictEqual(
        yield* messageOf({ port }, NodeName.make("b@127.0.0.1")),
        `cannot find an address for b@127.0.0.1: "b" is not registered with the epmd at 127.0.0.1:${port}; check that the node is running and registers itself`
      )
    })
  )

  it.live("fails if an Erlang node, another gc node, or one with another transport has it", () =>
    Effect.gen(function* () {
      const erlang = yield* epmdWith("")
      assert.include(yield* messageOf({ port: erlang }), "is not a gc node")
      const other = yield* epmdWith("gc1 - a@rosa tls://127.0.0.1:5001")
      assert.include(yield* messageOf({ port: other }), "is called a@rosa; use that name")
      const web = yield* epmdWith("gc1 - a@127.0.0.1 wss://127.0.0.1:5001/gc")
      assert.include(yield* messageOf({ port: web }), "the peer listens on wss, but this node only supports tcp, tls")
    })
  )

  it.live("fails if no epmd responds, unless a fallback port is set", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const message = yield* messageOf({ port })
      assert.isTrue(
        message.startsWith(
          `cannot find an address for a@127.0.0.1: epmd at 127.0.0.1:${port}: no epmd is running there`
        ),
        message
      )
      assert.isTrue(message.endsWith("alternatively, list the node with its port, such as a@127.0.0.1:4370"), message)
      assert.deepStrictEqual(yield* resolve({ port, fallbackPort: 4_370 }), [
        "tcp://127.0.0.1:4370",
        "tls://127.0.0.1:4370"
      ])
    })
  )
})
