import { assert, describe, it } from "@effect/vitest"
import * as Option from "effect/Option"
import { networkInterfaces } from "node:os"
import * as Address from "../../src/nodes/Address.ts"
import * as LocalAddress from "../../src/os/internal/localAddress.ts"

describe("LocalAddress", () => {
  it("returns an address of this machine that others can reach, if there is one", () => {
    const own = Object.values(networkInterfaces()).flatMap((entries) => entries ?? [])
    const external = own.filter((entry) => !entry.internal && !/^(fe8|169\.254\.)/.test(entry.address))
    const first = LocalAddress.firstExternal()
    assert.strictEqual(Option.isSome(first), external.length > 0)
    if (Option.isNone(first)) return
    assert.include(
      external.map((entry) => entry.address),
      first.value
    )
    assert.isTrue(Address.isDialable(Address.make("tcp", first.value, 4370)))
    assert.isFalse(Address.isLoopback(Address.make("tcp", first.value, 4370)))
  })

  it("returns at most 8 different addresses, and the same array while they are unchanged", () => {
    const all = LocalAddress.external()
    assert.isAtMost(all.length, 8)
    assert.lengthOf(new Set(all), all.length)
    assert.deepStrictEqual(LocalAddress.firstExternal(), Option.fromUndefinedOr(LocalAddress.external()[0]))
    for (const host of all) assert.isTrue(Address.isDialable(Address.make("tcp", host, 4370)), host)
    assert.deepStrictEqual(LocalAddress.external(), all)
  })
})
