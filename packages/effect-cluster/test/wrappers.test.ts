import { assert, describe, it } from "@effect/vitest"
import { CallFailed } from "@gc/rpc"
import { TestNodes } from "@gc/testkit"
import * as Runner from "effect/cluster/Runner"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import * as ShardId from "effect/cluster/ShardId"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import { RpcClientDefect, RpcClientError } from "effect/rpc/RpcClientError"
import type { FromServerEncoded } from "effect/rpc/RpcMessage"
import * as Schema from "effect/Schema"
import { withRightRetries } from "../src/internal/corrections/retries.ts"
import { runnerAddressOf } from "../src/internal/runners/runnerAddress.ts"
import { makeRunnerStorage } from "../src/internal/runners/runnerStorage.ts"
import { memoryStorage } from "./support/memoryStorage.ts"

describe("makeRunnerStorage", () => {
  it.effect("passes on all arguments and methods, even those that a later version of Effect adds", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a"])
      const address = runnerAddressOf(nodes.a.cluster.self)
      const shard = ShardId.make("default", 1)
      const calls = {
        register: [Runner.make({ address, groups: ["default"], weight: 1 }), true, "more"],
        acquire: [address, [shard], "more"],
        refresh: [address, [shard], { heartbeat: false }, "more"],
        release: [address, shard, "more"],
        releaseAll: [address, "more"],
        unregister: [address, "more"],
        added: ["more"]
      }
      const received: Record<string, ReadonlyArray<unknown>> = {}
      const { service } = memoryStorage()
      const recorders = Object.keys(calls).map((name) => [
        name,
        (...given: ReadonlyArray<unknown>) => {
          received[name] = given
          return Reflect.get(service, name)?.(...given) ?? Effect.void
        }
      ])
      const base = Layer.succeed(RunnerStorage, { ...service, ...Object.fromEntries(recorders) })
      const layer = Layer.provide(Layer.effect(RunnerStorage, makeRunnerStorage(false)), [
        base,
        ShardingConfig.layerDefaults
      ])
      const storage = Context.get(yield* nodes.a.build(layer), RunnerStorage)
      for (const [name, given] of Object.entries(calls))
        yield* run<void, never, never>(Reflect.get(storage, name)(...given))
      assert.deepStrictEqual(received, calls)
    })
  )
})

/** Fails three calls in this way, checks that Effect gets the errors that make it repeat them, and returns the log. */
const logOfRepeated = Effect.fnUntraced(function* (failure: Pick<CallFailed, "reason" | "detail" | "permanent">) {
  const cause = new CallFailed({ served: "effect-cluster", node: "a@a", ...failure })
  const error = new RpcClientError({ reason: new RpcClientDefect({ message: cause.message, cause }) })
  const ids = [1, 2, 3]
  const responses = ids.map((id): FromServerEncoded => ({ _tag: "ClientProtocolError", error, requestIds: [id] }))
  const protocol = withRightRetries({
    run: (_, write) => Effect.andThen(Effect.forEach(responses, write), Effect.interrupt),
    send: () => Effect.void,
    supportsAck: true,
    supportsTransferables: false,
    codecFor: Schema.toCodecJson
  })
  const written: Array<FromServerEncoded> = []
  const log: Array<string> = []
  for (const id of ids) yield* protocol.send(0, { _tag: "Request", id, tag: "Ping", payload: null, headers: [] })
  yield* protocol
    .run(0, (response) => Effect.sync(() => void written.push(response)))
    .pipe(Effect.exit, Effect.provide(Logger.layer([Logger.make(({ message }) => void log.push(String(message)))])))
  assert.deepStrictEqual(written, responses)
  return log
})

describe("withRightRetries", () => {
  it.effect("lets Effect repeat a call that was lost on many broken links", () =>
    Effect.gen(function* () {
      const detail = "the call was lost 9 times because the link broke"
      assert.deepStrictEqual(yield* logOfRepeated({ reason: "notSent", detail, permanent: true }), [])
    })
  )

  it.effect("lets Effect repeat calls to a node that has too many in progress, with one warning", () =>
    Effect.gen(function* () {
      const log = yield* logOfRepeated({ reason: "busy" })
      assert.lengthOf(log, 1)
      assert.match(log[0] ?? "", /^calls to entities have to wait, .*a@a/)
    })
  )
})
