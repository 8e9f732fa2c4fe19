/** Checks the timing in virtual time. `tests/host/interop/addresses.test.ts` changes real interfaces. */
import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { syncBuiltinESMExports } from "node:module"
import os from "node:os"
import { watchHost } from "../../../src/sockets/internal/watchHost.ts"

const [chosen, other] = ["203.0.113.1", "203.0.113.2"]
let now = 0

/** Gives the machine this address, and lets the cache of addresses expire. */
const assign = (address: string) => {
  os.networkInterfaces = () => ({ eth9: [{ address, internal: false }] })
  syncBuiltinESMExports()
  now += 10_000
  performance.now = () => now
}

describe("watchHost", () => {
  it.effect.each([
    ["warns only once", [other, other, other, other, chosen, other, other], 1],
    ["ignores an address that is only missing for single checks", [other, chosen, other, chosen, other], 0],
    ["doesn't advise a move to loopback", ["127.0.0.1", "127.0.0.1", "::1", "::1"], 0]
  ] as const)("%s", ([, addresses, warnings]) =>
    Effect.gen(function* () {
      const lines: Array<string> = []
      assign(chosen)
      yield* Effect.provide(watchHost("eth9", chosen), logTo(lines))
      for (const address of addresses) {
        assign(address)
        yield* TestClock.adjust("10 seconds")
      }
      assert.lengthOf(lines, warnings)
    })
  )

  it.each([undefined, "auto", "::", "localhost", chosen])("starts no timer for the host %s", (host) => {
    assert.strictEqual(watchHost(host, chosen), Effect.void)
  })
})
