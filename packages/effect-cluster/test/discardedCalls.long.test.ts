import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const Mailer = Entity.make("Mailer", [
  Rpc.make("Send", { payload: { n: Schema.Int, at: Schema.Date } }),
  Rpc.make("Relay", { payload: { to: Schema.String } }),
  Rpc.make("Where", { success: Schema.String })
])

const discard = { discard: true } as const
const numbers = Array.from({ length: 40 }, (_, index) => index)
const at = new Date(7)

/** Starts the runner `old`. Its entity takes 200 ms for each `Send`, so most of 40 are still waiting when it is stopped. */
const setUp = Effect.gen(function* () {
  const cluster = yield* TestNodes.make(["client"])
  const { nodes, run } = cluster
  const sent: Array<string> = []
  const start = Effect.fnUntraced(function* (name: "old" | "next") {
    const handlers = Effect.map(Mailer.client, (mailers) =>
      Mailer.of({
        Send: ({ headers, payload }) =>
          Effect.map(
            Effect.sleep(200),
            () => void sent.push(`${payload.n} ${payload.at.getTime()} ${headers["tenant"]}`)
          ),
        Relay: ({ payload }) =>
          Effect.orDie(
            Effect.delay(mailers(payload.to).Send({ n: 0, at }, { ...discard, headers: { tenant: "a" } }), 500)
          ),
        Where: () => Effect.succeed(name)
      })
    )
    const node = yield* cluster.start(name)
    const layer = Layer.provideMerge(Mailer.toLayer(handlers), EffectCluster.layer(settings()))
    const services = yield* node.build(layer)
    return { mailers: yield* Effect.provide(Mailer.client, services), stop: node.stop }
  })
  const remote = yield* Effect.provide(
    Mailer.client,
    yield* nodes.client.build(EffectCluster.layerClientOnly(settings()))
  )
  const old = yield* start("old")
  const sendAll = (mailers: typeof remote, id: string) =>
    run(Effect.forEach(numbers, (n) => mailers(id).Send({ n, at }, { ...discard, headers: { tenant: "a" } })))
  /** Returns the ID of an entity that runs on this node. */
  const idOn = Effect.fnUntraced(function* (name: string) {
    yield* run(Effect.sleep("5 seconds"))
    for (let id = 0; ; id++) if ((yield* run(remote(`${id}`).Where())) === name) return `${id}`
  })
  return { idOn, old, remote, run, sendAll, sent, start }
})

const all = numbers.map((n) => `${n} 7 a`)

describe("ordinary calls with discard", () => {
  describe.each(["the entity's node", "another node"])("from %s", (sender) => {
    it.effect("move with their entity, in order, when its node stops", () =>
      withLog(
        Effect.fnUntraced(function* (log) {
          const { idOn, old, remote, run, sendAll, sent, start } = yield* setUp
          yield* start("next")
          yield* sendAll(sender === "another node" ? remote : old.mailers, yield* idOn("old"))
          yield* old.stop
          yield* run(Effect.sleep("10 seconds"))
          assert.deepStrictEqual([sent, log], [all, []])
        })
      )
    )

    it.effect("move to a node that joins, and are handled although the first node then stops", () =>
      withLog(
        Effect.fnUntraced(function* (log) {
          const { idOn, old, remote, run, sendAll, sent, start } = yield* setUp
          const first = yield* start("next")
          const id = yield* idOn("next")
          yield* first.stop
          yield* sendAll(sender === "another node" ? remote : old.mailers, id)
          yield* start("next")
          yield* run(Effect.sleep("4 seconds"))
          yield* old.stop
          assert.isBelow(sent.length, all.length)
          yield* run(Effect.sleep("10 seconds"))
          assert.deepStrictEqual([sent, log], [all, []])
        })
      )
    )

    it.effect("are lost with a warning when the last runner stops", () =>
      withLog(
        Effect.fnUntraced(function* (log) {
          const { idOn, old, remote, sendAll } = yield* setUp
          yield* sendAll(sender === "another node" ? remote : old.mailers, yield* idOn("old"))
          yield* old.stop
          assert.lengthOf(
            log.filter((line) => line.startsWith('calls to Mailer that were sent with "discard" are lost')),
            1
          )
        })
      )
    )
  })

  it.effect("arrive if a handler sends them to its own entity while its node is stopping", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { idOn, old, remote, run, sent, start } = yield* setUp
        yield* start("next")
        const id = yield* idOn("old")
        yield* run(Effect.andThen(remote(id).Relay({ to: id }, discard), Effect.sleep(499)))
        yield* old.stop
        yield* run(Effect.sleep("10 seconds"))
        assert.deepStrictEqual([sent, log], [["0 7 a"], []])
      })
    )
  )
})
