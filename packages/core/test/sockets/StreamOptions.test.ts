import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Machine from "@gc/core/unstable/Machine"
import { LocalAddress } from "@gc/core/unstable/Machine"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import { syncBuiltinESMExports } from "node:module"
import os from "node:os"
import { vi } from "vitest"

describe("a timeout in the options", () => {
  it("is cut to the longest delay of a timer in Node", () => {
    assert.strictEqual(Result.getOrThrow(Sockets.resolve({ connectTimeout: "40 days" })).handshakeTimeout, 2 ** 31 - 1)
  })
})

describe("the option advertise with a network", () => {
  const told = (advertise: string) => {
    const settings = Result.getOrThrow(Sockets.resolve({ advertise }))
    return Sockets.advertising(settings, "tls", "::", 4370)().map(Address.format)
  }

  it("selects the addresses of this machine in it, or loopback if there is none", () => {
    const own = LocalAddress.external()
    const v4 = own.filter((host) => !host.includes(":"))
    assert.deepStrictEqual(
      told("0.0.0.0/0"),
      (v4.length > 0 ? v4 : ["127.0.0.1"]).map((host) => `tls://${host}:4370`)
    )
    for (const host of v4) assert.deepStrictEqual(told(`${host}/32`), [`tls://${host}:4370`])
    assert.deepStrictEqual(told("203.0.113.0/24"), ["tls://[::1]:4370"])
  })

  it("keeps its addresses while their interface has no carrier", async () => {
    const { networkInterfaces } = os
    const becomes = (interfaces: typeof networkInterfaces, address: string, isListed: boolean) => {
      os.networkInterfaces = interfaces
      syncBuiltinESMExports()
      return vi.waitUntil(() => LocalAddress.external().includes(address) === isListed, { timeout: 20_000 })
    }
    const address = "203.0.113.7"
    const settings = Result.getOrThrow(Sockets.resolve({ advertise: "203.0.113.0/24" }))
    const read = Sockets.advertising(settings, "tls", "::", 4370)
    try {
      await becomes(() => ({ eth9: [{ address, internal: false } as never] }), address, true)
      assert.deepStrictEqual(read().map(Address.format), [`tls://${address}:4370`])
    } finally {
      await becomes(networkInterfaces, address, false)
    }
    assert.deepStrictEqual(read().map(Address.format), [`tls://${address}:4370`])
  })

  it("is refused if the network is invalid", () => {
    const said = Result.getOrUndefined(Result.flip(Sockets.resolve({ advertise: "10.0.0.0/33" })))
    assert.include(said, 'this is not a valid network such as "10.20.0.0/16"')
  })
})

describe("the options that hold an address", () => {
  const [loopback = ""] =
    Object.entries(Option.getOrThrow(Machine.interfaces())).find(([, all]) =>
      all.some(({ address }) => address === "127.0.0.1")
    ) ?? []

  const advertised = (advertise: string, bound: string) =>
    Address.format(Sockets.advertised(Result.getOrThrow(Sockets.resolve({ advertise })), "tls", bound, 4370))

  it.each([
    ["rosa", "tls://rosa:4370"],
    ["eth77.", "tls://eth77.:4370"],
    ["eth77.example.org", "tls://eth77.example.org:4370"],
    ["tcp://rosa:4371", "tls://rosa:4371"],
    ["TLS://[fd00::7]/", "tls://[fd00::7]:4370"],
    ["auto", "tls://10.0.0.7:4370"],
    ["*:4371", "tls://10.0.0.7:4371"],
    ["127.0.0.0/8:4371", "tls://127.0.0.1:4371"]
  ])("advertise %s as %s", (given, expected) => assert.strictEqual(advertised(given, "10.0.0.7"), expected))

  it("advertise the addresses of an interface, of the family that the listener accepts", () => {
    const settings = Result.getOrThrow(Sockets.resolve({ advertise: `${loopback.toUpperCase()}:4371` }))
    const addresses = Sockets.advertising(settings, "tls", "0.0.0.0", 4370)
    assert.deepStrictEqual(addresses().map(Address.format), ["tls://127.0.0.1:4371"])
    assert.strictEqual(addresses(), addresses())
  })

  it("listen on the address of an interface or a network, and on the default for auto", () => {
    const hosts = [loopback, "127.0.0.0/8", "auto"].map((host) => Result.getOrThrow(Sockets.resolve({ host })).host)
    assert.deepStrictEqual(hosts, ["127.0.0.1", "127.0.0.1", undefined])
  })

  const inBoth = [
    ...["$POD_IP", "${POD_IP}", "$(POD_IP)", "%IP%", "{{ GetPrivateIP }}", "<ip>"].map((text) => [
      text,
      "does not expand"
    ]),
    ...["undefined", "null", "_site_"].map((text) => [text, "a placeholder"]),
    ["eth77", "no interface with this name is up, only "],
    ["10.0.0.7,10.0.0.8", "a list"],
    ["https://rosa/", "a URL"]
  ]

  it.each([
    ...inBoth.flatMap((row) => ["host", "advertise"].map((option) => [option, ...row])),
    ["host", "rosa:4370", "set the port with the port option instead"],
    ["host", "*", 'write "::" or "0.0.0.0"'],
    ["host", "203.0.113.0/24", "this machine has no address in that network"],
    ["advertise", "0.0.0.0:4370", "leave the option out"],
    ["advertise", ":4371", 'write "auto:4371"']
  ])("refuse %s %s", (option = "", given, reason) => {
    const said = Result.getOrUndefined(Result.flip(Sockets.resolve({ [option]: given })))
    assert.include(said, `option "${option}" is "${given}": expected`)
    assert.include(said, reason)
  })
})
