import type { Change, Cluster, Presence, StandardSchema } from "@gc/node"
import { once } from "node:events"
import { describe, expect, it } from "vitest"
import { joinPair, joinTest, next, settings } from "./support/nodes.ts"

const patient = { timeout: 20_000, interval: 5 }

/** Records the changes of a presence as `set b user 1`. */
const record = (presence: Presence<unknown>): Array<string> => {
  const lines: Array<string> = []
  const line = ({ key, node, type, value }: Change<unknown>) => `${type} ${node[0]} ${key} ${JSON.stringify(value)}`
  presence.on("change", (changes) => lines.push(...changes.map(line)))
  return lines
}

const schemaOf = <T>(validate: StandardSchema<T>["~standard"]["validate"]): StandardSchema<T> => ({
  "~standard": { version: 1, vendor: "test", validate }
})

/** Reads milliseconds as a date. */
const moment = schemaOf<Date | number>((value) =>
  typeof value === "number" ? { value: new Date(value) } : { issues: [{ message: "expected milliseconds" }] }
)

const failure = (code: string, text: string) =>
  expect.objectContaining({ name: "GcError", code, message: expect.stringContaining(text) }) as Error

describe("a presence", () => {
  it("shows an entry to all members until it ends", async () => {
    const { a, b } = await joinPair()
    const [here, there] = [record(a.presence("online")), record(b.presence("online"))]
    const entry = a.presence("online").publish("ada")
    expect(a.presence("online").get("ada")).toEqual([{ node: a.self.name, key: "ada", value: null }])
    await expect.poll(() => there, patient).toHaveLength(1)
    entry.update({ room: 5 })
    await expect.poll(() => there, patient).toHaveLength(2)
    expect(b.presence("online").entries).toEqual([{ node: a.self.name, key: "ada", value: { room: 5 } }])
    entry[Symbol.dispose]()
    entry.update("too late")
    await expect.poll(() => there, patient).toHaveLength(3)
    expect(there).toEqual(["set a ada null", 'set a ada {"room":5}', 'removed a ada {"room":5}'])
    await expect.poll(() => here, patient).toEqual(there)
  })

  it("emits the changes of one turn together, after `publish` has returned", async () => {
    const online = (await joinTest(settings("a"))).presence("online")
    for (const round of [0, 1]) {
      const changed = once(online, "change")
      for (let index = 0; index < 1_000; index++) online.publish(`${round} ${index}`)
      expect((await changed)[0]).toHaveLength(1_000)
    }
  })

  it("keeps a value as it was when it was published", async () => {
    const rooms = (await joinTest(settings("a"))).presence<Array<string>>("rooms")
    const users = ["ada"]
    const entry = rooms.publish("5", users)
    users.push("bob")
    expect(rooms.get("5")[0]?.value).toEqual(["ada"])
    entry.update(users)
    expect(rooms.get("5")[0]?.value).toEqual(["ada", "bob"])
  })

  it("has the entries of all members after `synced`", async () => {
    const { a, b } = await joinPair()
    const updated = next(b, "updated")
    a.presence("online").publish("ada")
    await updated
    await b.presence("online").synced()
    expect(b.presence("online").get("ada")).toHaveLength(1)
  })

  it("has no entries of a member when its `left` is emitted", async () => {
    const { a, b } = await joinPair()
    const online = b.presence("online")
    const changes = record(online)
    a.presence("online").publish("ada")
    await expect.poll(() => changes, patient).toHaveLength(1)
    const atLeft = new Promise((resolve) => b.on("left", () => resolve(online.entries)))
    await a.leave()
    expect(await atLeft).toEqual([])
    await expect.poll(() => changes, patient).toEqual(["set a ada null", "removed a ada null"])
  })

  it("delivers an entry only after its member is in `members`", async () => {
    const a = await joinTest(settings("a"))
    const seen: Array<string> = []
    const isMember = (node: string) => a.members.some(({ name }) => name === node)
    a.on("up", ({ name }) => seen.push(`up ${name[0]}`))
    a.presence("online").on("change", (changes) =>
      seen.push(...changes.map(({ node }) => `${node[0]} ${isMember(node)}`))
    )
    const b = await joinTest(settings("b", [a]), { settle: 0 })
    b.presence("online").publish("bob")
    await expect.poll(() => seen, patient).toEqual(["up b", "b true"])
  })

  it("emits a pending `up` before the program reads an entry of that member", async () => {
    const { a, b } = await joinPair()
    const [online, theirs] = [a.presence("online"), b.presence("online")]
    const seen: Array<string> = []
    theirs.publish("bob")
    await next(a, "updated")
    await online.synced()
    a.on("up", ({ name }) => seen.push(name))
    const nodes = online.entries.map(({ node }) => node)
    expect(nodes).toEqual([b.self.name])
    expect(seen).toEqual(nodes)
    expect(a.members.map(({ name }) => name)).toContain(b.self.name)
  })

  it("can be opened in a listener of `up`", async () => {
    const a = await joinTest(settings("a"))
    a.on("up", () => a.presence("online").publish("ada"))
    const b = await joinTest(settings("b", [a]), { settle: 0 })
    await expect.poll(() => b.presence("online").get("ada"), patient).toHaveLength(1)
  })

  it("ends its entries at `close`, and frees its name", async () => {
    const { a, b } = await joinPair()
    const first = a.presence("online")
    const changes = record(b.presence("online"))
    const entry = first.publish("ada")
    await expect.poll(() => changes, patient).toHaveLength(1)
    await first.close()
    const second = a.presence("online")
    expect(second).not.toBe(first)
    second.publish("ada", 2)
    entry.end()
    await first.close()
    expect(a.presence("online")).toBe(second)
    await expect.poll(() => changes.at(-1), patient).toBe("set a ada 2")
    expect(first.entries).toEqual([])
  })

  it("refuses values beyond 1 MiB with an `error` and one warning, and accepts them once there is room", async () => {
    const a = await joinTest(settings("a"))
    const [texts, long] = [a.presence("texts"), "x".repeat(4_000)]
    const short = texts.publish("short", "")
    const all = Array.from({ length: 300 }, (_, key) => texts.publish(`${key}`, long))
    short.update(long)
    const refused = all.filter(({ error }) => error !== undefined)
    expect(texts.entries).toHaveLength(301 - refused.length)
    for (const each of [short, refused[0]]) expect(each?.error).toEqual(failure("PresenceFull", "the limit is 1048576"))
    expect(texts.get("short")[0]?.value).toBe("")
    expect(a.warnings).toEqual([expect.stringContaining('rejected an entry in the presence texts, key "261"')])
    for (const each of all.slice(0, -1)) each.end()
    for (const each of [short, ...refused]) each.update(long)
    expect([texts.entries.map(({ key }) => key), short.error]).toEqual([["short", "299"], undefined])
    all[299]?.end()
    expect(texts.entries).toHaveLength(1)
  })

  it("throws nothing after this node has left", async () => {
    const a = await joinTest(settings("a"))
    const entry = a.presence("online").publish("ada")
    await a.leave()
    entry.update(1)
    entry.end()
    for (const name of ["online", "new"]) {
      a.presence(name).publish("bob")
      expect(a.presence(name).entries).toEqual([])
      await a.presence(name).close()
    }
  })
})

describe("the schema of a presence", () => {
  it("converts the values of all members, and skips those that do not match", async () => {
    const { a, b } = await joinPair()
    const checked = b.presence("seen", { schema: moment })
    checked.publish("own", 1)
    a.presence("seen").publish("good", 2)
    const entry = a.presence("seen").publish("bad", "yesterday")
    const values = () => checked.entries.map(({ value }) => value)
    await expect.poll(values, patient).toEqual([new Date(1), new Date(2)])
    expect(b.warnings.filter((text) => text.includes("does not match the schema of the presence seen"))).toHaveLength(1)
    entry.update(3)
    await expect.poll(values, patient).toHaveLength(3)
    await expect.poll(() => a.presence("seen").get("own")[0]?.value, patient).toBe(1)
  })
})

describe("wrong use of a presence", () => {
  const later = schemaOf(() => Promise.reject(new Error("later")))

  it.for<[string, (a: Cluster) => unknown, string, string]>([
    ["a name with a blank", (a) => a.presence("a b"), "OptionInvalid", '"a b": expected a string of 1 to 55'],
    ["a schema that is none", (a) => a.presence("x", { schema: {} as never }), "OptionInvalid", "standardschema.dev"],
    [
      "a second schema",
      (a) => [a.presence("x"), a.presence("x", { schema: moment })],
      "ChannelUnavailable",
      "a different schema"
    ],
    ["a missing key", (a) => a.presence("x").publish(undefined as never), "EntryInvalid", "a string of 1 to 256"],
    ["a Set as value", (a) => a.presence("x").publish("k", new Set([1])), "EntryInvalid", "this Set"],
    ["a mismatch", (a) => a.presence("x", { schema: moment }).publish("k"), "EntryInvalid", "expected milliseconds"],
    [
      "an asynchronous schema",
      (a) => a.presence("x", { schema: later }).publish("k"),
      "EntryInvalid",
      "must be synchronous"
    ]
  ])("throws for %s", async ([, use, code, text]) => {
    const a = await joinTest(settings("a"))
    expect(() => use(a)).toThrow(failure(code, text))
  })
})
