import type { Configuration, RegistryEntry, RegistryPlugin } from "@gc/node"
import { assert, describe, it } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

describe("an entry of the plugins option", () => {
  it.each<[plugin: unknown, message: RegExp]>([
    [undefined, /^plugins\[0\] is not a plugin: expected /],
    [{ kind: "discovery", key: "x", layer: () => {} }, /^plugins\[0\] is not a plugin: expected /],
    [{ kind: "discovery", key: "x", plain: 1 }, /^option "plugins\[0\]\.plain" is 1: expected 2, /],
    [{ kind: "discovery", key: "x", plain: 2 }, /^option "plugins\[0\]\.open" is undefined: expected a function/],
    [{ kind: "transport", key: "x", plain: 2 }, /^option "plugins\[0\]\.kind" is "?transport"?: expected "discovery"$/],
    [{ kind: "discovery", plain: 2 }, /^option "plugins\[0\]\.key" is undefined: expected /]
  ])("is rejected with OptionInvalid if it is %o", async (plugin, expected) => {
    const { code, message } = await failureOf(joinTest(settings("a"), { plugins: [plugin as RegistryPlugin] }))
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

  it("lists a leaving node until its work has finished, so that a new node finds it", async () => {
    const discovery = { book: { token: "open sesame" } }
    const a = await joinTest({ ...settings("a"), discovery, drainTimeout: "1 hour" } as Configuration, {
      plugins: [book]
    })
    const work = Promise.withResolvers<void>()
    a.waitUntil(work.promise)
    const leaving = a.leave()
    const b = await joined("b", discovery.book)
    const names = b.members.map(({ name }) => name)
    work.resolve()
    await Promise.all([leaving, b.leave()])
    assert.deepStrictEqual([names.toSorted(), entries.size], [["a@127.0.0.1", "b@127.0.0.1"], 0])
  })

  it("has its options checked", async () => {
    const { code, message } = await failureOf(joined("a", { lease: "1 ms" }))
    assert.strictEqual(code, "ValuesInvalid")
    assert.match(message, /"discovery\.book\.token" is missing/)
    assert.match(message, /"discovery\.book\.lease" is /)
  })
})
