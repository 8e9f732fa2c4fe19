import { patience } from "@gc/harness/Child"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { Place, type Program } from "./support/program.ts"

let place: Place
let trace: string
beforeEach(async () => {
  place = await Place.make()
  trace = place.write("trace.cjs", 'require("node:v8").setFlagsFromString("--trace-gc")')
  place.write("gc.json", { cluster: "orders", transport: { tcp: { host: "127.0.0.1", port: 0 } } })
})
afterEach(() => place.close())

/** Starts a node whose V8 prints its collections. */
const start = (env: Readonly<Record<string, string>>): Program =>
  place.start(["start"], { NODE_OPTIONS: `--require ${trace}`, ...env })

const isTrimmed = ({ stdout }: Program): boolean => stdout.includes("low memory notification")

describe("the memory of gcluster start", { timeout: 2 * patience }, () => {
  it("is trimmed, unless that is turned off or the detector could mistake the pause for a failure", async () => {
    const off = [start({ GC_TRIM_MEMORY: "false" }), start({ GC_DETECTOR: "test" })]
    for (const each of off) await each.until("it has joined", () => each.stdout.includes(" started "))
    const byDefault = start({})
    await byDefault.until("it has collected", () => isTrimmed(byDefault))
    for (const program of [...off, byDefault]) program.signal("SIGTERM")
    for (const program of [...off, byDefault]) assert.strictEqual((await program.ended).code, 0)
    assert.deepStrictEqual(off.map(isTrimmed), [false, false])
  })
})
