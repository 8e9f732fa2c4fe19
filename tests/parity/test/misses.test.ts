/** A call with `wait: false` on a node that has met nobody yet. */
import * as Registry from "@gc/registry"
import { Effect, Schema } from "effect"
import { describe, expect } from "vitest"
import { type Code, same } from "./support/situations.ts"
import { discoveryOf, start } from "./support/sockets.ts"

const open = Registry.make("devices", { input: Schema.String, output: Schema.String })

const holdLamp: Code<unknown> = {
  node: async (cluster) => (await cluster.registry("devices")).hold("lamp", (command) => command),
  effect: Effect.flatMap(open, (devices) => devices.hold("lamp", Effect.succeed))
}

/** Opens the registry, and returns a function that calls the lamp. That returns the answer, or the error's message. */
const caller: Code<() => Promise<unknown>> = {
  node: async (cluster) => {
    const devices = await cluster.registry("devices")
    return () => devices.call("lamp", "on", { wait: false }).catch(({ message }) => message)
  },
  effect: Effect.map(open, (devices) => () => {
    const call = devices.call("lamp", "on", { wait: false })
    return Effect.runPromise(Effect.match(call, { onSuccess: String, onFailure: ({ message }) => message }))
  })
}

describe("a call that doesn't wait for a holder", () => {
  same("finds the holder if the discovery only lists it after the call has begun", "on", async (api) => {
    const holder = await start(api)
    await holder.on(holdLamp)
    const listed = Promise.withResolvers<ReadonlyArray<string>>()
    const app = await start(api, [], { discovery: discoveryOf(() => listed.promise) })
    const answer = (await app.on(caller))()
    await new Promise(setImmediate)
    listed.resolve(holder.addresses)
    return answer
  })

  const lookups = { hangs: () => new Promise<never>(() => {}), fails: () => Promise.reject(new Error("no connection")) }
  for (const [kind, lookup] of Object.entries(lookups)) {
    same(`names a discovery that ${kind}`, expect.stringMatching(/the discovery own has not answered/), async (api) => {
      const app = await start(api, [], { discovery: discoveryOf(lookup) })
      return (await app.on(caller))()
    })
  }

  same("is a miss on a node whose listed peers are gone", expect.stringMatching(/nobody held/), async (api) => {
    const gone = await start(api)
    await gone.stop()
    return (await (await start(api, [gone])).on(caller))()
  })
})
