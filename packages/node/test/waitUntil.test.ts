import * as CoreCluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import type { LogEntry } from "@gc/node"
import { make } from "@gc/node/effect"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import { setTimeout as sleep } from "node:timers/promises"
import { describe, expect, it } from "vitest"
import { hang, simulate } from "./support/simulated.ts"

/** Starts two nodes. `after` returns a promise that resolves in some virtual seconds, without advancing the clock. */
const start = async () => {
  const problems: Array<string> = []
  const log = ({ level, message }: LogEntry) => void ((level === "warn" || level === "error") && problems.push(message))
  const net = await simulate(["a", "b"], { configuration: { drainTimeout: "20s" }, log })
  const { a, b } = net.nodes
  const after = (seconds: number) => b.awaitMembers(3, { timeout: seconds * 1_000 }).catch(() => {})
  /** Makes `a` leave, and returns how many seconds that took. */
  const leave = async () => {
    const before = net.now.getTime()
    await net.run(a.leave())
    return (net.now.getTime() - before) / 1_000
  }
  return { a, after, b, leave, net, problems }
}

describe("waitUntil", () => {
  it("keeps a leaving node until the work has ended, which can call, publish and read meanwhile", async () => {
    const { a, after, b, leave, net, problems } = await start()
    a.serve("own", () => "own")
    b.serve("other", () => "other")
    b.channel("questions").on("message", ({ from }) => void b.channel("replies").send(from, "reply"))
    const replies = a.channel("replies")[Symbol.asyncIterator]()
    await net.advance("1 second")
    const results: Array<unknown> = []
    const work = async () => {
      await after(10)
      results.push(await a.call("own"), await a.call("other"))
      await a.channel("questions").send(b.self.name, "question")
      results.push((await replies.next()).value.message)
      await replies.return?.()
    }
    a.waitUntil(work())
    expect(await leave()).toBeLessThan(12)
    expect([results, problems]).toEqual([["own", "other", "reply"], []])
  })

  it("waits for work that a handler starts while its node is leaving", async () => {
    const { a, after, b, leave, net, problems } = await start()
    let result: unknown
    a.serve("own", () => "own")
    a.serve("export", async () => {
      await after(5)
      a.waitUntil(after(5).then(async () => (result = await a.call("own"))))
    })
    await net.advance("1 second")
    const answer = b.call("export")
    await net.advance(10)
    await Promise.all([leave(), answer])
    expect([result, problems]).toEqual(["own", []])
  })

  it("logs the work that outlasts drainTimeout, which calls still get in full", async () => {
    const { a, after, b, leave, net, problems } = await start()
    a.serve("slow", () => after(18).then(() => "done"))
    await net.advance("1 second")
    const answer = b.call("slow")
    await net.advance(10)
    a.waitUntil(hang())
    a.waitUntil(hang())
    expect(await leave()).toBeLessThan(21)
    expect(await answer).toBe("done")
    expect(problems).toEqual([
      expect.stringMatching(/stopped waiting for 2 tasks of waitUntil\(\).*raise drainTimeout/)
    ])
  })

  it("says goodbye in time although each task starts another", async () => {
    const { a, after, b, leave, net } = await start()
    const seen: Array<string> = []
    b.on("left", () => seen.push("left")).on("down", () => seen.push("down"))
    const startTask = () => {
      const work = after(0.3)
      a.waitUntil(work)
      // The next task begins just after gc has seen this one end.
      void work.then(() => sleep(0)).then(() => seen.length === 0 && startTask())
    }
    startTask()
    expect(await leave()).toBeLessThan(21.5)
    await net.advance("1 second")
    expect(seen).toEqual(["left"])
  })

  it("logs a rejection, and carries on", async () => {
    const { a, leave, problems } = await start()
    a.waitUntil(Promise.reject(new Error("the disk is full")))
    expect(await leave()).toBeLessThan(1)
    expect(problems).toEqual([expect.stringMatching(/a task of waitUntil\(\) has failed.*the disk is full/s)])
  })

  it("warns of work that begins after the node has left", async () => {
    const { a, leave, problems } = await start()
    await leave()
    a.waitUntil(hang())
    expect(problems).toEqual([expect.stringContaining("because this node has left")])
  })

  it("rejects a function in place of its promise", async () => {
    const { a } = await start()
    expect(() => a.waitUntil(hang as never)).toThrow("expected a promise; call the function")
  })

  it("keeps the cluster object of an Effect app until the work has ended", async () => {
    const layer = CoreCluster.layer({
      cluster: "tests",
      cookie: Redacted.make(`hex:${"5a".repeat(32)}`),
      drainTimeout: "1 hour"
    })
    let result: unknown
    const program = Effect.map(make, (cluster) => {
      cluster.serve("own", () => "own")
      cluster.waitUntil(sleep(50).then(async () => (result = await cluster.call("own"))))
    })
    const ClusterLive = Layer.provide(layer, [Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
    await Effect.runPromise(Effect.provide(Effect.scoped(program), ClusterLive))
    expect(result).toBe("own")
  })
})
