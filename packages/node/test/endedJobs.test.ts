import { describe, expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

const fail = (): never => {
  throw new Error("the mail server is restarting")
}

describe("a leader that has ended", () => {
  it("rejects another run after end(), and a new leader runs the job", async () => {
    const net = await simulate(["a"])
    const { a } = net.nodes
    const leader = a.leader("mail", { settle: 0 })
    await net.run(leader.run(() => void leader.end()))
    await expect(leader.run(fail)).rejects.toMatchObject({
      code: "Left",
      message: expect.stringContaining('call cluster.leader("mail") again')
    })
    await net.run(new Promise((started) => void a.leader("mail").run(started)))
  })

  it("resolves the first run() after the node has left, and rejects the second", async () => {
    const { a } = (await simulate(["a"])).nodes
    const leader = a.leader("mail")
    await a.leave()
    await leader.run(fail)
    await expect(leader.run(fail)).rejects.toMatchObject({ code: "Left", message: expect.stringContaining("join()") })
  })

  it("can't be created again while its job is still stopping, but can once run() has resolved", async () => {
    const net = await simulate(["a"])
    const { a } = net.nodes
    const leader = a.leader("mail", { settle: 0 })
    const job = async (): Promise<void> => {
      await Promise.resolve()
      void leader.end()
      early = await (async () => a.leader("mail"))().catch((error: unknown) => error)
    }
    let early: unknown
    const next = await net.run(leader.run(job).then(() => a.leader("mail")))
    expect(early).toMatchObject({ code: "OptionInvalid", message: expect.stringContaining("is still ending") })
    expect(next).not.toBe(leader)
  })
})

describe("the metrics of a node", () => {
  it("keep the series of running jobs, and of the latest 64 that have ended", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const start = (node: typeof a, name: string) => node.schedule(name, { cron: "@daily" }, () => {})
    const countOf = (node: typeof a, name: string): number =>
      node.metrics("json").filter(({ labels }) => labels["name"] === name).length
    await start(a, "back").end()
    start(a, "back")
    start(b, "0")
    for (let index = 0; index < 66; index++) await start(a, String(index)).end()
    expect(["0", "1", "2", "65", "back"].map((name) => countOf(a, name))).toEqual([0, 0, 4, 4, 4])
    expect(countOf(b, "0")).toBe(4)
    start(a, "0")
    expect(countOf(a, "0")).toBe(4)
  })
})
