import { assert, describe, it } from "@effect/vitest"
import { testCluster } from "@gc/node/testing"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { openDevices } from "../src/recipes/devices.mjs"
import { Devices } from "../src/recipes/devices.ts"

/** The older command has backed off further when the lamp returns, so the newer one would find it first. */
describe("the recipe for devices keeps two commands in order while the device reconnects,", () => {
  it("with @gc/node", async ({ onTestFinished }) => {
    const net = await testCluster(["web"])
    onTestFinished(() => net.close())
    const devices = await openDevices(net.nodes.web)
    const got: Array<string> = []
    // The recipe's own timers run in real time.
    const on = devices.command("lamp", "on")
    const cancelled = devices.command("lamp", "dim", AbortSignal.abort("cancelled"))
    assert.strictEqual(await cancelled.catch((reason: string) => reason), "cancelled")
    devices.hold("lamp", { close: () => {}, ask: (_id: string, text: string) => String(got.push(text)) })
    await Promise.all([on, devices.command("lamp", "off")])
    assert.deepStrictEqual(got, ["on", "off"])
  })

  it.effect("with Effect", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["web"])
      const devices = Context.get(yield* nodes.web.build(Devices.layer), Devices)
      const got: Array<string> = []
      const on = yield* Effect.forkChild(devices.command("lamp", "on"))
      yield* TestClock.adjust("1 second")
      yield* Effect.forkChild(devices.hold("lamp", (_id, text) => Effect.sync(() => String(got.push(text)))))
      const off = yield* Effect.forkChild(devices.command("lamp", "off"))
      yield* TestClock.adjust("5 seconds")
      yield* Fiber.joinAll([on, off])
      assert.deepStrictEqual(got, ["on", "off"])
    })
  )
})
