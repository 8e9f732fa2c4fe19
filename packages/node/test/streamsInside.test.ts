import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import { Cluster } from "@gc/core/Cluster"
import * as Topics from "@gc/core/Topics"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { Effect, Layer, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { Socket } from "node:net"
import { PassThrough } from "node:stream"
import { expect, vi } from "vitest"
import { twoApis } from "./support/procedures.ts"
import { simulate } from "./support/simulated.ts"

/**
 * Asserts that a stream has an error listener. Without one, `emit` throws, as an error would have
 * ended the process.
 */
const expectMuted = (stream: PassThrough): void => void stream.emit("error", new Error("no such file"))

const expectReleased = (stream: PassThrough): void => {
  expectMuted(stream)
  assert.isTrue(stream.destroyed)
}

describe("a Node.js stream inside a value that @gc/node has to send", () => {
  const start = async () => (await simulate(["a", "b"])).nodes

  it("fails the call if it is in the result, and all streams in that result are destroyed", async () => {
    const { a, b } = await start()
    const [first, second] = [new PassThrough(), new PassThrough()]
    b.serve("files", () => ({ name: "x", body: first, more: [{ body: second }] }))
    await expect(a.call("files")).rejects.toMatchObject({
      code: "unsendable",
      message: expect.stringContaining("this PassThrough (at body)")
    })
    for (const stream of [first, second]) expectReleased(stream)
  })

  it("is destroyed if it is in an item that a streaming handler yields", async () => {
    const { a, b } = await start()
    const body = new PassThrough()
    b.serve("files", async function* () {
      yield { body }
    })
    await expect(a.stream("files").next()).rejects.toMatchObject({ code: "unsendable" })
    expectReleased(body)
  })

  it("stays open if it is a socket, or belongs to an instance within the result", async () => {
    const { a, b } = await start()
    class Client {
      readonly log = new PassThrough()
    }
    const result = { client: new Client(), socket: new Socket() }
    b.serve("shared", () => result)
    await expect(a.call("shared")).rejects.toMatchObject({ code: "unsendable" })
    expect([result.client.log.destroyed, result.socket.destroyed]).toEqual([false, false])
  })

  it("is cancelled if it is the body of a Response, and the error says how to read that", async () => {
    const { a, b } = await start()
    const cancel = vi.fn<() => void>()
    b.serve("fetch", () => new Response(new ReadableStream({ cancel })))
    await expect(a.call("fetch")).rejects.toThrow("await response.json()")
    expect(cancel).toHaveBeenCalledOnce()
  })

  it("stays open, with an error listener added, if it is in a request or a thrown error", async () => {
    const { a, b } = await start()
    const [sent, thrown] = [new PassThrough(), new PassThrough()]
    b.serve("fail", () => Promise.reject(Object.assign(new Error("no"), { code: "E_NO", body: thrown })))
    await expect(a.call("fail", { body: sent })).rejects.toMatchObject({ code: "EncodeFailed" })
    await expect(a.call("fail")).rejects.toMatchObject({ code: "E_NO" })
    for (const stream of [sent, thrown]) expectMuted(stream)
    expect([sent.destroyed, thrown.destroyed]).toEqual([false, false])
  })
})

describe("a Node.js stream inside a value that the Effect API has to send", () => {
  const cluster = Layer.effect(Cluster, Cluster)
  const success = Schema.Struct({ body: Schema.String })
  const group = RpcGroup.make(
    Rpc.make("result", { success }),
    Rpc.make("items", { success, stream: true }),
    Rpc.make("defect")
  )

  it.effect.each(["ClusterRpc", "Procedures"])(
    "fails only the call that contains it, and is destroyed, with %s",
    (format) =>
      Effect.gen(function* () {
        const { build, defectOf, nodes, run } = yield* twoApis
        const [result, item, thrown] = [new PassThrough(), new PassThrough(), new PassThrough()]
        const handlers = group.toLayer({
          result: () => Effect.succeed({ body: result as never }),
          items: () => Stream.make({ body: item as never }),
          defect: () => Effect.die(Object.assign(new Error("no"), { body: thrown }))
        })
        const isBinary = format === "ClusterRpc"
        const server = isBinary ? ClusterRpc.layerServer("files", group) : Procedures.layerServer(group)
        yield* build(Layer.provide(server, handlers))
        const { any } = yield* Effect.provide(
          isBinary ? ClusterRpc.makeClients("files", group) : Procedures.makeClients(group),
          yield* nodes.plain.build(cluster)
        )
        assert.strictEqual((yield* run(Effect.exit(any.result())))._tag, "Failure")
        assert.strictEqual((yield* run(Effect.exit(Stream.runDrain(any.items()))))._tag, "Failure")
        assert.strictEqual((yield* defectOf(any.defect())).message, "no")
        for (const stream of [result, item]) expectReleased(stream)
        expectMuted(thrown)
      })
  )

  it.effect("fails only its message on a channel and on topics", () =>
    Effect.gen(function* () {
      const { nodes } = yield* twoApis
      const [sent, published] = [new PassThrough(), new PassThrough()]
      const context = yield* nodes.effect.build(cluster)
      const channel = yield* Effect.provide(Channel.make("files", Schema.Unknown), context)
      const topics = yield* Effect.provide(Topics.make("files", Schema.Unknown), context)
      assert.strictEqual((yield* Effect.exit(channel.broadcast({ body: sent })))._tag, "Failure")
      assert.strictEqual((yield* Effect.exit(topics.publish("x", { body: published })))._tag, "Failure")
      for (const stream of [sent, published]) expectMuted(stream)
    })
  )
})
