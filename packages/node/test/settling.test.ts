import type { Cluster } from "@gc/node"
import { assert, describe, it } from "vitest"
import { joinTest, next, settings } from "./support/nodes.ts"

const names = (members: ReadonlyArray<{ readonly name: string }>) => members.map(({ name }) => name.split("@")[0])

/** Joins through a seed. A busy machine can need longer than the 3 seconds that `join()` waits by default. */
const joinSettled = (name: string, seed: Cluster) => joinTest(settings(name, [seed]), { settle: "50 seconds" })

describe("the members that join() waits for", () => {
  it("receive the app's first broadcast, including those known only through another node", async () => {
    const a = await joinTest(settings("a"))
    const b = await joinSettled("b", a)
    const heard = [a, b].map((cluster) => cluster.channel<string>("words")[Symbol.asyncIterator]().next())
    const c = await joinSettled("c", a)
    assert.sameMembers([...(await c.channel("words").broadcast("first"))], [a.self.name, b.self.name])
    for (const { value } of await Promise.all(heard)) assert.strictEqual(value?.message, "first")
  })

  it("are each reported once, either in members or by an up event", async () => {
    const a = await joinTest(settings("a"))
    const reads = await joinSettled("b", a)
    assert.deepStrictEqual(names(reads.members), ["b", "a"])
    const ups: Array<string | undefined> = []
    reads.on("up", (member) => ups.push(...names([member])))
    const listens = await joinSettled("c", a)
    const told = next(listens, "up")
    assert.deepStrictEqual(names(listens.members), ["c"], "the others follow as events")
    assert.oneOf(names(await told)[0], ["a", "b"])
    await new Promise((resolve) => setImmediate(resolve))
    assert.sameMembers([...names(listens.members)], ["a", "b", "c"])
    assert.deepStrictEqual(ups, ["c"])
    await joinSettled("d", a)
    const [late] = await next(a, "up")
    assert.strictEqual(names([late])[0], "b", "a listener that comes late gets those who came before it")
  })

  it("are announced to a new up listener before awaitMembers resolves", async () => {
    const a = await joinTest(settings("a"))
    const b = await joinSettled("b", a)
    const ups: Array<{ readonly name: string }> = []
    b.on("up", (member) => ups.push(member))
    await b.awaitMembers(2)
    assert.deepStrictEqual([names(b.members), names(ups)], [["b", "a"], ["a"]])
    await new Promise((resolve) => setImmediate(resolve))
    assert.deepStrictEqual(names(ups), ["a"], "each member is announced once")
  })

  it("are still announced to an up listener that is added after awaitMembers", async () => {
    const a = await joinTest(settings("a"))
    const b = await joinSettled("b", a)
    await b.awaitMembers(2)
    assert.deepStrictEqual(names(await next(b, "up")), ["a"])
  })

  it("don't keep join() from resolving if a listed address is unreachable", async () => {
    const silent = { ...settings("a"), discovery: { static: { nodes: ["127.0.0.1:1"] } } }
    const cluster = await joinTest(silent, { settle: 0 })
    assert.deepStrictEqual(names(cluster.members), ["a"])
    const refused = await joinTest({ ...silent, node: "b@127.0.0.1" })
    assert.deepStrictEqual(names(refused.members), ["b"])
  })
})
