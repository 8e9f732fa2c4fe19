/** A backlog of short, synchronous handlers, which would block the event loop for much longer than the failure detector allows. */
import { Channel, Cluster, Topics } from "@gc/core"
import { Effect, Schema, Stream } from "effect"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { type Code, same } from "./support/situations.ts"
import { start } from "./support/sockets.ts"

const total = 80

/** Returns the jobs that were done, and the most that ran without a turn of the event loop. */
const makeWorker = () => {
  const seen = { jobs: [] as Array<unknown>, longest: 0 }
  let inARow = 0
  const timer = setInterval(() => (inARow = 0), 1)
  onTestFinished(() => clearInterval(timer))
  const work = (job: unknown): void => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 40)
    seen.jobs.push(job)
    seen.longest = Math.max(seen.longest, ++inARow)
  }
  return { seen, work }
}

const jobs = Array.from({ length: total }, (_, index) => index)

const outcomeOf = async (api: "node" | "effect", code: (work: (job: unknown) => void) => Code<unknown>) => {
  const app = await start(api, [])
  const { seen, work } = makeWorker()
  await app.on(code(work))
  await vi.waitUntil(() => seen.jobs.length === total, 60_000)
  // Each job takes at least 40 ms, so two seconds hold at most 50 and the one that was in progress.
  return { jobs: seen.jobs, hasBreak: seen.longest <= 52 }
}

const expected = { jobs, hasBreak: true }

describe("a long backlog lets timers run, and stays in order", () => {
  same("on a channel", expected, (api) =>
    outcomeOf(api, (work) => ({
      node: (cluster) => {
        const channel = cluster.channel("jobs")
        for (const job of jobs) void channel.send(cluster.self.name, job)
        void (async () => {
          for await (const { message } of channel) work(message)
        })()
      },
      effect: Effect.gen(function* () {
        const { self } = yield* Cluster.Cluster
        const channel = yield* Channel.make("jobs", Schema.Int)
        yield* Effect.forEach(jobs, (job) => channel.send(self.name, job))
        yield* Effect.forkScoped(Stream.runForEach(channel.messages, ({ message }) => Effect.sync(() => work(message))))
      })
    }))
  )

  same("on a topic", expected, (api) =>
    outcomeOf(api, (work) => ({
      node: async (cluster) => {
        const topics = cluster.topics("jobs")
        const subscription = await topics.subscribe("all")
        subscription.on("message", ({ message }) => work(message))
        for (const job of jobs) topics.publish("all", job)
      },
      effect: Effect.gen(function* () {
        const topics = yield* Topics.make("jobs", Schema.Int)
        const events = yield* topics.subscribe("all")
        yield* Effect.forEach(jobs, (job) => topics.publish("all", job))
        yield* Effect.forkScoped(
          Stream.runForEach(events, (event) => Effect.sync(() => work("message" in event && event.message)))
        )
      })
    }))
  )

  it("for a listener whose channel is closed during a break", async () => {
    const outcome = await outcomeOf("node", (work) => ({
      node: (cluster) => {
        const channel = cluster.channel("jobs")
        channel.once("message", () => setTimeout(() => void channel.close()))
        channel.on("message", ({ message }) => work(message))
        for (const job of jobs) void channel.send(cluster.self.name, job)
      },
      effect: Effect.die("only @gc/node has listeners")
    }))
    expect(outcome).toEqual(expected)
  })
})
