import { assert, describe, it } from "@effect/vitest"
import * as NodeName from "@gc/core/NodeName"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcClient from "effect/rpc/RpcClient"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as RpcServer from "effect/rpc/RpcServer"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as ClusterRpc from "../src/index.ts"
import { makeProtocols } from "../src/unstable/Protocols.ts"
import { makeNodes, type TestNode } from "./support/nodes.ts"

const Greeter = RpcGroup.make(Rpc.make("Greet", { payload: { name: Schema.String }, success: Schema.String }))

/** Starts effect's own server with the protocol of this package. */
const serve = (node: TestNode) =>
  node.run(
    Layer.build(
      RpcServer.layer(Greeter).pipe(
        Layer.provide(Greeter.toLayer({ Greet: ({ name }) => Effect.succeed(`${node.name} greets ${name}`) })),
        Layer.provide(ClusterRpc.layerServerProtocol("greeter"))
      )
    )
  )

describe("makeProtocols and layerServerProtocol", () => {
  it.live("connect effect's own clients and servers, with one client for each node", () =>
    Effect.gen(function* () {
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      yield* serve(c)
      const protocols = yield* a.run(makeProtocols("greeter"))
      const clientOf = (name: string) =>
        Effect.flatMap(protocols.to(NodeName.make(name)), (protocol) =>
          Effect.provideService(RpcClient.make(Greeter), RpcClient.Protocol, protocol)
        )
      const toB = yield* clientOf("node@b")
      const scope = yield* Scope.make()
      const toC = yield* Scope.provide(clientOf("node@c"), scope)
      const greetings = Effect.all([toB.Greet({ name: "Rosa" }), toC.Greet({ name: "Ada" })], { concurrency: 2 })
      assert.deepStrictEqual(yield* greetings, ["node@b greets Rosa", "node@c greets Ada"])
      // Closing a client does not affect the others.
      yield* Scope.close(scope, Exit.void)
      assert.strictEqual(yield* toB.Greet({ name: "Rosa" }), "node@b greets Rosa")
    })
  )

  it.live("give each protocol the same codecFor that makeProtocols returns", () =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      const { codecFor, to } = yield* a.run(makeProtocols("greeter"))
      assert.strictEqual((yield* to(NodeName.make("node@a"))).codecFor, codecFor)
    })
  )

  it.live("return the same codec for the same schema, so that Effect compiles it only once", () =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      const client = yield* a.run(makeProtocols("greeter"))
      const server = yield* a.run(Effect.provide(RpcServer.Protocol, ClusterRpc.layerServerProtocol("greeter")))
      for (const { codecFor } of [client, server]) assert.strictEqual(codecFor(Schema.String), codecFor(Schema.String))
    })
  )
})
