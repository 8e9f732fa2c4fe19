import * as Address from "@gc/core/Address"
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"
import { inspect } from "node:util"
import { describe, expect, it, vi } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

const joinWith = (options: object) => failureOf(joinTest({ ...settings("a"), ...options }))

const errorOf = (effect: Effect.Effect<unknown, unknown>) => Effect.runPromise(Effect.flip(effect))

/** The places that accept an address. Each returns what gc says about it. */
const places: Record<string, (address: string) => unknown> = {
  "Address.parse": Address.parse,
  "Static.make": (address) => errorOf(Static.make([address, address])),
  "an object for Static.make": (address) => errorOf(Static.make([{ address } as never])),
  "the DNS resolver": (name) =>
    errorOf(Effect.flatMap(Resolver.make({ servers: ["127.0.0.1:1"] }), (resolver) => resolver.resolve(name, "A"))),
  "a static list": (address) => joinWith({ discovery: { static: { nodes: [address] } } }),
  "the advertise option": (advertise) => joinWith({ transport: { ws: { host: "127.0.0.1", port: 0, advertise } } }),
  "the node option": (node) => joinWith({ node }),
  diagnose: async (address) => failureOf((await joinTest(settings("a"))).diagnose(address)),
  "a list plugin": async (address) => {
    const open = () => ({ list: async () => [{ addresses: [address] }] })
    const plugins = [{ kind: "discovery", key: "cloud", plain: 2, announces: false, options: {}, open } as const]
    const { warnings } = await joinTest({ ...settings("a"), discovery: { cloud: {} } }, { plugins, settle: 0 })
    return vi.waitUntil(() => warnings[0], 20_000)
  }
}

describe.each(Object.entries(places))("an address with a password, in %s", (_place, complaintAbout) => {
  it.each([
    ["an ordinary one", "hunter2"],
    ["one with unescaped characters", "hunter2/#@hunter2"],
    ["one that is longer than a message quotes", "hunter2".repeat(30)]
  ])("is quoted without the password if that is %s", async (_kind, password) => {
    const text = inspect(await complaintAbout(`wss://ada:${password}@localhost:443`), { depth: null })
    expect(text).not.toContain("hunter2")
    expect(text).toContain("wss://")
  })
})
