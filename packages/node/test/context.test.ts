import { AsyncLocalStorage } from "node:async_hooks"
import { describe, expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

/** A storage such as those in which servers keep the user of a request. */
const storage = () => {
  const user = new AsyncLocalStorage<string>()
  onTestFinished(() => user.disable())
  return { user, current: () => user.getStore() ?? "none" }
}

describe("AsyncLocalStorage", () => {
  it("does not leak a request's store into a handler, whether the caller is local or remote", async () => {
    const { current, user } = storage()
    const a = await user.run("joins", () => joinTest(settings("a")))
    const b = await user.run("joins too", () => joinTest(settings("b", [a])))
    user.run("serves", () => a.serve("user", async () => [current(), await Promise.resolve().then(current)]))
    const calls = [a, a, a, b, b].map((node, index) =>
      user.run(`request ${index}`, async () => [await node.call("user"), current()])
    )
    expect(await Promise.all(calls)).toEqual(calls.map((_, index) => [["none", "none"], `request ${index}`]))
  })

  it("does not leak a store that one handler enters into the next handler", async () => {
    const { current, user } = storage()
    const a = await joinTest(settings("a"))
    a.serve("enter", (name: string) => {
      const before = current()
      user.enterWith(name)
      return before
    })
    expect(await Promise.all(["ada", "bob"].map((name) => a.call("enter", name)))).toEqual(["none", "none"])
  })

  it("does not leak a request's store into listeners, scheduled runs or the log function", async () => {
    const { current, user } = storage()
    const seen = new Map<string, Set<string>>()
    const note = (where: string) => () => void seen.set(where, (seen.get(where) ?? new Set()).add(current()))
    await user.run("request", async () => {
      const a = await joinTest(settings("a"), { log: note("log") })
      a.on("up", note("up")).on("updated", note("updated")).on("leaving", note("leaving"))
      a.channel("news").on("message", note("message"))
      ;(await a.presence("online")).on("change", note("presence")).publish("ada")
      a.leader("mail", { settle: 10 }).on("change", note("leader"))
      const lastRun = () => (note("lastRun")(), Date.now() - 2_000)
      const job = a.schedule("report", { cron: "* * * * * *", settle: 10, lastRun }, note("run"))
      a.serve("hang", (_, { signal }) => new Promise(() => signal.addEventListener("abort", note("abort"))))
      await a.call("hang", undefined, { timeout: 20 }).catch(() => {})
      const b = await joinTest(settings("b", [a]))
      await b.awaitMembers(2)
      await b.channel("news").broadcast("hello")
      await expect.poll(() => seen.size, { timeout: 20_000 }).toBe(9)
      await job.end()
      await a.leave()
    })
    expect(seen.size).toBe(10)
    expect([...seen].filter(([, users]) => [...users].join() !== "none")).toEqual([])
  })
})
