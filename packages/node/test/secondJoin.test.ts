import { type Cluster, type Configuration, join } from "@gc/node"
import { randomUUID } from "node:crypto"
import { describe, expect, it } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

const onPortOf = ({ self }: Cluster): Configuration => ({
  ...settings("app"),
  transport: { tcp: { host: "127.0.0.1", port: Number(self.addresses[0]?.split(":").at(-1)) } }
})

describe("a second join() in one process", () => {
  it("replaces the earlier node if it has the same replace label, even when reloads overlap", async () => {
    const replace = randomUUID()
    const other = await joinTest(settings("other"))
    const closed: Array<number> = []
    const load = async (version: number) => {
      const cluster = await joinTest(settings("app", [other]), { replace })
      cluster.serve("version", () => version)
      return cluster.on("closed", () => closed.push(version))
    }
    await load(1)
    const [, newest] = await Promise.all([load(2), load(3)])
    expect(closed).toEqual([1, 2])
    expect(await Promise.all([newest, other].map((node) => node.call("version")))).toEqual([3, 3])
  })

  it("succeeds after an earlier join() with the same replace label has failed", async () => {
    const replace = randomUUID()
    await failureOf(join({ cluster: "" }, { environment: false, replace }))
    expect((await joinTest(settings("app"), { replace })).members).toHaveLength(1)
  })

  it("fails on the same port, with an error that names the earlier node and the replace option", async () => {
    const first = await joinTest(settings("first"))
    const error = await failureOf(join(onPortOf(first), { environment: false }))
    expect(error.code).toBe("ListenFailed")
    expect(error.message).toMatch(/this process has already joined as first@127\.0\.0\.1.*replace/)
  })
})
