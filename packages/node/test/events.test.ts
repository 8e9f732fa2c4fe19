import type { Cluster, Member } from "@gc/node"
import { assert, describe, it } from "vitest"
import { failureOf, joinPair, joinTest, next, settings } from "./support/nodes.ts"

const names = (members: ReadonlyArray<Member>): ReadonlyArray<string> =>
  members.map(({ name }) => name.split("@")[0] ?? "")

/** Updates a list of members by their events, as a program would. */
const follow = (cluster: Cluster): (() => ReadonlyArray<string>) => {
  const known = new Set(names(cluster.members))
  cluster.on("up", (member) => {
    const [name = ""] = names([member])
    assert.isFalse(known.has(name), `${name} was told twice`)
    known.add(name)
    assert.deepStrictEqual(names(cluster.members), [...known])
  })
  for (const event of ["down", "left"] as const) {
    cluster.on(event, (member: Member) => {
      for (const name of names([member])) assert.isTrue(known.delete(name), `${name} was not known`)
      assert.deepStrictEqual(names(cluster.members), [...known])
    })
  }
  return () => [...known]
}

describe("the events of a cluster", () => {
  it("describe all changes of its members, whenever a program subscribes", async () => {
    const a = await joinTest(settings("a"))
    const followed = [follow(a)]
    for (const name of ["b", "c", "d"]) {
      await joinTest(settings(name, [a]))
      followed.push(follow(a))
    }
    await a.awaitMembers(4)
    const b = await joinTest(settings("e", [a]))
    followed.push(follow(a))
    await a.awaitMembers(5)
    const left = next(a, "left")
    await b.leave()
    await left
    assert.deepStrictEqual(names(a.members), ["a", "b", "c", "d"])
    for (const known of followed) assert.deepStrictEqual(known().toSorted(), ["a", "b", "c", "d"])
  })

  it("include changes of metadata", async () => {
    const { a, b } = await joinPair()
    const [there, here] = [next(a, "updated"), next(b, "updated")]
    await b.updateMetadata({ role: "api" })
    assert.deepStrictEqual((await there)[0].metadata, { role: "api" })
    assert.deepStrictEqual((await here)[0], b.self)
    const refused = await failureOf(b.updateMetadata({ "a key": "" }))
    assert.match(refused.message, /^option "metadata/)
  })

  it("include updated when annotate() sets, replaces or removes a metadata entry", async () => {
    const { a } = await joinPair()
    const metadata = () => ({ ...a.self.metadata })
    const changed = async (value: string | undefined) => {
      const told = next(a, "updated")
      await a.annotate("role", value)
      await told
      return metadata()
    }
    assert.deepStrictEqual(await changed("api"), { role: "api" })
    assert.deepStrictEqual(await changed("web"), { role: "web" })
    assert.strictEqual((await failureOf(a.annotate("role", "x".repeat(5_000)))).code, "OptionInvalid")
    assert.deepStrictEqual(metadata(), { role: "web" })
    assert.deepStrictEqual(await changed(undefined), {})
  })

  it("end with closed when the node leaves, which also rejects pending promises", async () => {
    const { a, b } = await joinPair()
    const waiting = failureOf(b.awaitMembers(3, { timeout: "1 minute" }))
    const [closed, left] = [next(b, "closed"), next(a, "left")]
    await Promise.all([b.leave(), b.leave()])
    await closed
    assert.include(["Left", "AwaitTimeout"], (await waiting).code)
    assert.deepStrictEqual(names(b.members), ["b"])
    const late = await failureOf(b.channel("chat").send("a@127.0.0.1", "hi"))
    assert.strictEqual(late.code, "Left")
    assert.strictEqual((await failureOf(b.channel("chat").broadcast("hi"))).code, "Left")
    await left
    assert.deepStrictEqual(names(a.members), ["a"])
  })

  it("make awaitMembers fail if a member doesn't come up in time, or if its options are invalid", async () => {
    const a = await joinTest(settings("a"))
    const error = (timeout: string | number) => failureOf(a.awaitMembers(["b@127.0.0.1"], { timeout }))
    const late = await error(10)
    assert.strictEqual(late.code, "AwaitTimeout")
    assert.match(late.message, /^b@127\.0\.0\.1 did not join within 10 ms \(current members: a@127\.0\.0\.1\)/)
    assert.match((await error("soon")).message, /^option "timeout" is "soon": expected a duration/)
    const number = await failureOf(a.awaitMembers(2, 100 as never))
    assert.match(number.message, /^option "options" is 100: expected an object/)
  })
})
