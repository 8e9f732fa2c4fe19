import { assert, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { Effect, Layer } from "effect"
import { Entity, Singleton } from "effect/cluster"
import { Rpc } from "effect/rpc"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

// `JSON.stringify` only escapes the first of these characters.
const id = "ada\u001b\u009b\u2028\u202e"
const escaped = String.raw`ada\u001b\u009b\u2028\u202e`

const Cart = Entity.make("Cart", [Rpc.make("Touch")])
const cartsWith = (setup) => Cart.toLayer(Effect.as(setup, { Touch: () => Effect.void }), { maxIdleTime: "1 second" })

it.effect.each([
  ["the setup of", cartsWith(Effect.die("broken")), "1 second"],
  ["are waiting", cartsWith(Effect.sleep("40 seconds")), "1 minute"],
  ["its previous copy", cartsWith(Effect.addFinalizer(() => Effect.sleep("1 minute"))), "1 minute"],
  ["the singleton", Layer.merge(cartsWith(Effect.void), Singleton.make(id, Effect.die("broken"))), "1 second"]
])('the log line with "%s" escapes an ID that a user has typed', ([text, layer, patience]) =>
  withLog(
    Effect.fnUntraced(function* (log) {
      const { nodes, run } = yield* TestNodes.make(["a"])
      const services = yield* nodes.a.build(Layer.provideMerge(layer, EffectCluster.layer(settings())))
      const carts = yield* Effect.provide(Cart.client, services)
      const call = Effect.delay(Effect.timeoutOption(carts(id).Touch(), patience), "12 seconds")
      for (const step of [call, call, Effect.sleep("50 seconds"), Effect.sleep("30 seconds")]) yield* run(step)
      assert.include(log.join("\n"), text)
      for (const line of log.filter((each) => each.includes(text))) assert.include(line, escaped)
    })
  )
)
