import type * as Discovery from "@gc/core/Discovery"
import { runningTime } from "@gc/harness/pause"
import type { Configuration, DiscoveryContext, DiscoverySource, RegistryEntry, RegistryPlugin } from "@gc/node"
import { once } from "node:events"
import { setTimeout } from "node:timers/promises"
import { assert, describe, expectTypeOf, it, vi } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

describe("a discovery that the app writes as an async generator", () => {
  it("gets its settings and its context", async () => {
    const a = await joinTest(settings("a"))
    const contexts: Array<DiscoveryContext> = []
    const registry: DiscoverySource<{ readonly group: string }> = {
      kind: "discovery",
      key: "registry",
      plain: 1,
      async *looks({ group }, context) {
        contexts.push(context)
        context.log("warn", `looks up ${group}`)
        yield new Error("the registry is not there yet")
        yield ["no address"]
        yield a.self.addresses
        await once(context.signal, "abort")
      }
    }
    const discovery = { registry: { group: "orders" } }
    const b = await joinTest({ ...settings("b"), discovery } as Configuration, { plugins: [registry] })
    await b.awaitMembers(2)
    assert.match(b.warnings[0] ?? "", /^looks up orders/)
    assert.match(b.warnings[1] ?? "", /the registry is not there yet/)
    const [context] = contexts
    assert.deepStrictEqual(context?.self.addresses, b.self.addresses)
    assert.lengthOf(context?.keys("registry") ?? [], 1)
    await b.leave()
    assert.isTrue(context?.signal.aborted)
  })

  it("has cleaned up when the node has left", async () => {
    const steps: Array<string> = []
    const registry: DiscoverySource<{ readonly group: string }> & { readonly address: string } = {
      kind: "discovery",
      key: "registry",
      plain: 1,
      settings: ["group"],
      address: "127.0.0.1:9",
      async *looks({ group }, { signal }) {
        try {
          yield [this.address]
          steps.push(`registered in ${group}`)
          await setTimeout(60_000, undefined, { signal })
        } finally {
          await setTimeout(300)
          steps.push("deregistered")
        }
      }
    }
    const joined = (discovery: object) =>
      joinTest({ ...settings("a"), discovery } as Configuration, { plugins: [registry] })
    const node = await joined({ registry: { group: "orders" } })
    await vi.waitUntil(() => steps.length > 0, 20_000)
    await node.leave()
    assert.deepStrictEqual(steps, ["registered in orders", "deregistered"])
    assert.deepStrictEqual(node.warnings, [])
    const { code, message } = await failureOf(joined({ registry: { gruop: "orders" } }))
    assert.strictEqual(code, "ValuesInvalid")
    assert.match(message, /option "discovery\.registry\.gruop" is unknown: expected one of group, /)
  })

  it.each<[problem: string, looks: (settings: unknown, context: DiscoveryContext) => unknown, warning: RegExp]>([
    [
      "does not end",
      async function* () {
        yield []
        await new Promise(() => {})
      },
      /^the discovery registry did not stop within 2 s; pass its signal to everything that it waits for/
    ],
    [
      "fails while it ends",
      async function* (_, { signal }) {
        try {
          yield []
          await once(signal, "abort")
        } finally {
          await Promise.reject(new Error("the registry is gone"))
        }
      },
      /^the discovery registry failed while it was stopping: the registry is gone/
    ],
    [
      "yields no list",
      async function* () {
        yield { nodes: [] }
        await new Promise((resolve) => setImmediate(resolve))
      },
      /^discovery registry: .* is not a valid peer: expected a list of nodes/
    ],
    [
      "ends without a result",
      async function* () {},
      /^discovery registry: looks\(\) ended without yielding anything; yield /
    ],
    ["returns a promise", async () => [], /looks\(\) must return an async iterable; declare it as async \*looks/]
  ])("causes one warning if it %s", async (_, looks, warning) => {
    const registry = { kind: "discovery", key: "registry", plain: 1, looks } as DiscoverySource
    const node = await joinTest({ ...settings("a"), discovery: { registry: {} } } as Configuration, {
      plugins: [registry]
    })
    const leftAt = runningTime()
    await node.leave()
    assert.isBelow(runningTime() - leftAt, 4_000)
    assert.match(node.warnings.join("\n"), new RegExp(warning, "m"))
    assert.lengthOf(node.warnings, 1)
  })

  it.each<[plugin: unknown, message: RegExp]>([
    [undefined, /^plugins\[0\] is not a plugin: expected /],
    [{ kind: "discovery", key: "x", layer: () => {} }, /^plugins\[0\] is not a plugin: expected /],
    [{ kind: "discovery", key: "x", plain: 3 }, /^option "plugins\[0\]\.plain" is 3: expected 1 or 2, /],
    [{ kind: "discovery", key: "x", plain: 2 }, /^option "plugins\[0\]\.open" is undefined: expected a function/],
    [{ kind: "transport", key: "x", plain: 1 }, /^option "plugins\[0\]\.kind" is "?transport"?: expected "discovery"$/],
    [{ kind: "discovery", plain: 1 }, /^option "plugins\[0\]\.key" is undefined: expected /],
    [{ kind: "discovery", key: "x", plain: 1 }, /^option "plugins\[0\]\.looks" is undefined: expected a function/],
    [
      { kind: "discovery", key: "x", plain: 1, looks: () => {}, settings: { path: "" } },
      /^option "plugins\[0\]\.settings" is \{"path":""\}: expected a list of the keys/
    ]
  ])("is rejected with OptionInvalid if it is %o", async (plugin, expected) => {
    const { code, message } = await failureOf(joinTest(settings("a"), { plugins: [plugin as DiscoverySource] }))
    assert.strictEqual(code, "OptionInvalid")
    assert.match(message, expected)
  })
})

describe("a registry plugin that the app writes", () => {
  const entries = new Map<string, RegistryEntry>()
  const tokens = new Set<string>()
  const book: RegistryPlugin<{ readonly token: string }> = {
    kind: "discovery",
    key: "book",
    plain: 2,
    options: { token: { type: "secret", description: "The token for the book." } },
    open: ({ token }) => {
      tokens.add(token)
      return {
        announce: (self) => entries.set(self.instance, self),
        withdraw: (self) => entries.delete(self.instance),
        list: () => [...entries.values()]
      }
    }
  }
  const joined = (name: string, entry: object) =>
    joinTest({ ...settings(name), discovery: { book: entry } } as Configuration, { plugins: [book] })

  it("lets nodes find each other, and lists them until they leave", async () => {
    const [a, b] = [await joined("a", { token: "open sesame" }), await joined("b", { token: "open sesame" })]
    await Promise.all([a.awaitMembers(2), b.awaitMembers(2)])
    assert.deepStrictEqual([...tokens], ["open sesame"])
    assert.deepStrictEqual([...a.warnings, ...b.warnings], [])
    await Promise.all([a.leave(), b.leave()])
    assert.strictEqual(entries.size, 0)
  })

  it("has its options checked", async () => {
    const { code, message } = await failureOf(joined("a", { lease: "1 ms" }))
    assert.strictEqual(code, "ValuesInvalid")
    assert.match(message, /"discovery\.book\.token" is missing/)
    assert.match(message, /"discovery\.book\.lease" is /)
  })

  it("has the same type as in core", () => {
    expectTypeOf<RegistryPlugin<{ url: string }>>().toEqualTypeOf<Discovery.RegistryPlugin<{ url: string }>>()
  })
})
