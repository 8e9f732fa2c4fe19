import type { Cluster } from "@gc/node"
import { assert, describe, it } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const count = 24

/**
 * Reads until every other member has sent a message, and asserts that each sender's `up` came
 * first.
 */
const hearAll = async (cluster: Cluster): Promise<void> => {
  const up = new Set(cluster.members.map(({ name }) => name))
  cluster.on("up", ({ name }) => void up.add(name))
  cluster.on("down", ({ name }) => void up.delete(name))
  const heard = new Set<string>()
  for await (const { from } of cluster.channel("hello")) {
    assert.isTrue(up.has(from), `${cluster.self.name} heard ${from} before its up`)
    assert.isTrue(cluster.members.some(({ name }) => name === from))
    if (heard.add(from).size === count - 1) return
  }
}

describe("the first message of a member", () => {
  it(`follows its up while ${count} nodes join and broadcast`, async () => {
    const seed = await joinTest(settings("n0"))
    const hearing = [hearAll(seed)]
    const join = async (index: number): Promise<void> => {
      const cluster = await joinTest({ ...settings(`n${index}`, [seed]), detector: "wan" })
      hearing.push(hearAll(cluster))
      const hello = cluster.channel("hello")
      cluster.on("up", ({ name }) => void hello.send(name, "hello").catch(() => {}))
      await hello.broadcast("hello")
    }
    seed.on(
      "up",
      ({ name }) =>
        void seed
          .channel("hello")
          .send(name, "hello")
          .catch(() => {})
    )
    await Promise.all(Array.from({ length: count - 1 }, (_, index) => join(index + 1)))
    await Promise.all(hearing)
  })
})
