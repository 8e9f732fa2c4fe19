import type { Change, Cluster, Presence, StandardSchema } from "@gc/node"
import { once } from "node:events"
import { setImmediate } from "node:timers/promises"
import { describe, expect, it } from "vitest"
import { joinPair, joinTest, next, settings } from "./support/nodes.ts"
import { simulate } from "./support/simulated.ts"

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
    const [here, there] = [record(await a.presence("online")), record(await b.presence("online"))]
    const entry = (await a.presence("online")).publish("ada")
    expect((await a.presence("online")).get("ada")).toEqual([{ node: a.self.name, key: "ada", value: null }])
    await expect.poll(() => there, patient).toHaveLength(1)
    entry.update({ room: 5 })
    await expect.poll(() => there, patient).toHaveLength(2)
    expect((await b.presence("online")).entries).toEqual([{ node: a.self.name, key: "ada", value: { room: 5 } }])
    entry[Symbol.dispose]()
    entry.update("too late")
    await expect.poll(() => there, patient).toHaveLength(3)
    expect(there).toEqual(["set a ada null", 'set a ada {"room":5}', 'removed a ada {"room":5}'])
    await expect.poll(() => here, patient).toEqual(there)
  })

  it("emits the changes of one turn together, after `publish` has returned", async () => {
    const online = await (await joinTest(settings("a"))).presence("online")
    for (const round of [0, 1]) {
      const changed = once(online, "change")
      for (let index = 0; index < 1_000; index++) online.publish(`${round} ${index}`)
      expect((await changed)[0]).toHaveLength(1_000)
    }
  })

  it("keeps a value as it was when it was published", async () => {
    const rooms = await (await joinTest(settings("a"))).presence<Array<string>>("rooms")
    const users = ["ada"]
    const entry = rooms.publish("5", users)
    users.push("bob")
    expect(rooms.get("5")[0]?.value).toEqual(["ada"])
    entry.update(users)
    expect(rooms.get("5")[0]?.value).toEqual(["ada", "bob"])
  })

  it("has the entries of the other members as soon as it is open", async () => {
    const a = await joinTest(settings("a"))
    ;(await a.presence("online")).publish("ada")
    const b = await joinTest(settings("b", [a]))
    expect((await b.presence("online")).get("ada")).toHaveLength(1)
  })

  it("starts its first listener with the entries that it already has", async () => {
    const a = await joinTest(settings("a"))
    ;(await a.presence("online")).publish("ada")
    const b = await joinTest(settings("b", [a]))
    const online = await b.presence("online")
    await b.presence("other")
    await setImmediate()
    const changes = record(online)
    await expect.poll(() => changes, patient).toEqual(["set a ada null"])
  })

  it("finds a key by its number", async () => {
    const online = await (await joinTest(settings("a"))).presence("online")
    for (const key of ["42", "undefined"]) online.publish(key)
    expect([42, 42n, 4, undefined as never].map((key) => online.get(key).length)).toEqual([1, 1, 0, 0])
  })

  it("has no entries of a member when its `left` is emitted", async () => {
    const { a, b } = await joinPair()
    const online = await b.presence("online")
    const changes = record(online)
    ;(await a.presence("online")).publish("ada")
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
    ;(await a.presence("online")).on("change", (changes) =>
      seen.push(...changes.map(({ node }) => `${node[0]} ${isMember(node)}`))
    )
    const b = await joinTest(settings("b", [a]), { settle: 0 })
    ;(await b.presence("online")).publish("bob")
    await expect.poll(() => seen, patient).toEqual(["up b", "b true"])
  })

  it("emits a pending `up` before the program reads an entry of that member", async () => {
    const { a, b } = await joinPair()
    const updated = next(a, "updated")
    ;(await b.presence("online")).publish("bob")
    await updated
    const online = await a.presence("online")
    const seen: Array<string> = []
    a.on("up", ({ name }) => seen.push(name))
    const nodes = online.entries.map(({ node }) => node)
    expect(nodes).toEqual([b.self.name])
    expect(seen).toEqual(nodes)
    expect(a.members.map(({ name }) => name)).toContain(b.self.name)
  })

  it("can be opened in a listener of `up`", async () => {
    const a = await joinTest(settings("a"))
    a.on("up", () => void a.presence("online").then((online) => online.publish("ada")))
    const b = await joinTest(settings("b", [a]), { settle: 0 })
    const online = await b.presence("online")
    await expect.poll(() => online.get("ada"), patient).toHaveLength(1)
  })

  it("ends its entries at `close`, and frees its name", async () => {
    const { a, b } = await joinPair()
    const first = await a.presence("online")
    const changes = record(await b.presence("online"))
    const entry = first.publish("ada")
    await expect.poll(() => changes, patient).toHaveLength(1)
    await first.close()
    const second = await a.presence("online")
    expect(second).not.toBe(first)
    second.publish("ada", 2)
    entry.end()
    await first.close()
    expect(await a.presence("online")).toBe(second)
    await expect.poll(() => changes.at(-1), patient).toBe("set a ada 2")
    expect(first.entries).toEqual([])
  })

  it("lets values beyond its limit wait with an `error` and one warning, and shows them once there is room", async () => {
    const a = await joinTest(settings("a"))
    const [texts, long] = [await a.presence("texts"), "x".repeat(4_000)]
    const short = texts.publish("short", "")
    const all = Array.from({ length: 4_300 }, (_, key) => texts.publish(`${key}`, long))
    short.update(long)
    const refused = all.filter(({ error }) => error !== undefined)
    expect(texts.entries).toHaveLength(4_301 - refused.length)
    for (const each of [short, refused[0]]) expect(each?.error).toEqual(failure("PresenceFull", "but the limit is"))
    expect(texts.get("short")[0]?.value).toBe("")
    expect(a.warnings).toEqual([expect.stringContaining("in the presence texts stay invisible until there is room")])
    all[4_298]?.end()
    for (const each of all.slice(0, -2)) each.end()
    expect(texts.entries.map(({ key, value }) => [key, value === long])).toEqual([
      ["short", true],
      ["4299", true]
    ])
    expect([short.error, all[4_298]?.error, all[4_299]?.error]).toEqual([undefined, undefined, undefined])
  })

  it("says that it has been closed, instead of blaming a node that is still running", async () => {
    const online = await (await joinTest(settings("a"))).presence("online")
    const closing = online.close()
    const closed = expect.objectContaining({ code: "Left", message: expect.stringContaining("online has been closed") })
    expect(() => online.publish("ada")).toThrow(closed)
    await expect(online.synced()).rejects.toThrow(closed)
    await closing
  })

  it("is empty after this node has left, and can't be opened or published to", async () => {
    const a = await joinTest(settings("a"))
    const online = await a.presence("online")
    const entry = online.publish("ada")
    await a.leave()
    entry.update(1)
    entry.end()
    expect(online.entries).toEqual([])
    expect(() => online.publish("bob")).toThrow(failure("Left", "has left"))
    await online.close()
    for (const name of ["online", "new"]) await expect(a.presence(name)).rejects.toThrow(failure("Left", "has left"))
  })
})

describe("opening presences on a simulated network", () => {
  it("needs no virtual time", async () => {
    const { a, b } = (await simulate(["a", "b"])).nodes
    for (const name of ["one", "two", "three"]) {
      const updated = next(b, "updated")
      ;(await a.presence(name)).publish("ada")
      await updated
      expect((await b.presence(name)).get("ada")).toHaveLength(1)
    }
  })
})

describe("opening a presence while a member is paused", () => {
  const openBesidePaused = async () => {
    const net = await simulate(["a", "b"])
    ;(await net.nodes.a.presence("online")).publish("ada")
    await net.advance("1 second")
    net.freeze("a")
    const opening = net.nodes.b.presence("online").then(({ entries }) => entries.map(({ key }) => key))
    await net.advance("4 seconds")
    return { net, opening }
  }

  it("waits until the member resumes", async () => {
    const { net, opening } = await openBesidePaused()
    net.resume("a")
    expect(await net.run(opening)).toEqual(["ada"])
  })

  it("stops waiting when the member is down", async () => {
    const { net, opening } = await openBesidePaused()
    expect([await net.run(opening), net.nodes.b.members.length]).toEqual([[], 1])
  })

  it("rejects if this node leaves", async () => {
    const { net, opening } = await openBesidePaused()
    await Promise.all([expect(opening).rejects.toThrow(failure("Left", "has left")), net.nodes.b.leave()])
  })
})

describe("the schema of a presence", () => {
  it("converts the values of all members, and skips those that do not match", async () => {
    const { a, b } = await joinPair()
    const checked = await b.presence("seen", { schema: moment })
    checked.publish("own", 1)
    ;(await a.presence("seen")).publish("good", 2)
    const entry = (await a.presence("seen")).publish("bad", "yesterday")
    const values = () => checked.entries.map(({ value }) => value)
    await expect.poll(values, patient).toEqual([new Date(1), new Date(2)])
    expect(b.warnings.filter((text) => text.includes("does not match the schema of the presence seen"))).toHaveLength(1)
    entry.update(3)
    await expect.poll(values, patient).toHaveLength(3)
    await expect.poll(async () => (await a.presence("seen")).get("own")[0]?.value, patient).toBe(1)
  })
})

describe("wrong use of a presence", () => {
  const later = schemaOf(() => Promise.reject(new Error("later")))

  const publish = (schema: StandardSchema<unknown> | undefined, key: string, value?: unknown) => async (a: Cluster) =>
    (await a.presence("x", { schema })).publish(key, value)

  it.for<[string, (a: Cluster) => Promise<unknown>, string, string]>([
    ["a name with a blank", (a) => a.presence("a b"), "OptionInvalid", '"a b": expected a string of 1 to 55'],
    ["a schema that is none", (a) => a.presence("x", { schema: {} as never }), "OptionInvalid", "standardschema.dev"],
    [
      "a second schema",
      (a) => Promise.all([a.presence("x"), a.presence("x", { schema: moment })]),
      "ChannelUnavailable",
      "a different schema"
    ],
    ["a missing key", publish(undefined, undefined as never), "EntryInvalid", "a string of 1 to 256"],
    ["a Set as value", publish(undefined, "k", new Set([1])), "EntryInvalid", "this Set"],
    ["a mismatch", publish(moment, "k"), "EntryInvalid", "expected milliseconds"],
    ["an asynchronous schema", publish(later, "k"), "EntryInvalid", "must be synchronous"]
  ])("fails for %s", async ([, use, code, text]) => {
    const a = await joinTest(settings("a"))
    await expect(use(a)).rejects.toThrow(failure(code, text))
  })
})
