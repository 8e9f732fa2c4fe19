import { Leader } from "@gc/core"
import { Effect, Layer } from "effect"
import { once } from "node:events"
import { describe, expect } from "vitest"
import { simulate } from "./support/simulated.ts"
import { type Api, differs, logged, same } from "./support/situations.ts"

const hosts = ["a", "b", "c"] as const

const cron = "*/5 * * * * *"

describe("a schedule", () => {
  /** Runs a schedule through an outage of 30 seconds, and counts the runs in the minute after it has caught up. */
  const throughOutage = async (api: Api, failing: "run" | "lastRun"): Promise<unknown> => {
    const net = await simulate(api, hosts)
    const runs: Array<number> = []
    let isDown = false
    const query = (what: string): void => {
      if (isDown && what === failing) throw new Error("the database is down")
    }
    const lastRun = async (): Promise<number | undefined> => (query("lastRun"), runs.at(-1))
    const run = async (due: Date): Promise<unknown> => (query("run"), runs.push(due.getTime()))
    const layer = Leader.layerSchedule("report", { cron, lastRun: Effect.tryPromise(lastRun) }, (due) =>
      Effect.tryPromise(() => run(due))
    )
    for (const host of hosts) {
      await net.on<unknown>(host, {
        node: (cluster) => cluster.schedule("report", { cron, lastRun }, run),
        effect: Layer.build(layer)
      })
    }
    await net.advance(15)
    isDown = true
    await net.advance(30)
    isDown = false
    await net.advance(35)
    const before = runs.length
    await net.advance(60)
    return { runs: runs.length - before, logs: net.logs }
  }
  const recovered = { runs: 12, logs: logged(/the database is down/) }

  same("logs a failed run, and continues", recovered, (api) => throughOutage(api, "run"))

  same("logs a failed lastRun, and continues", recovered, (api) => throughOutage(api, "lastRun"))

  same("needs no lastRun, and does each run once although its leader is killed", new Set([5_000]), async (api) => {
    const net = await simulate(api, hosts)
    const runs: Array<{ readonly host: (typeof hosts)[number]; readonly due: number }> = []
    for (const host of hosts) {
      const run = (due: Date): unknown => runs.push({ host, due: due.getTime() })
      await net.on<unknown>(host, {
        node: (cluster) => cluster.schedule("report", { cron }, run),
        effect: Layer.build(Leader.layerSchedule("report", { cron }, (due) => Effect.sync(() => run(due))))
      })
    }
    await net.advance(22)
    await net.kill(runs[0]?.host ?? "a")
    await net.advance(30)
    const delays = runs.slice(1).map(({ due }, index) => due - (runs[index]?.due ?? 0))
    return new Set(runs.at(-1)?.host === runs[0]?.host ? [] : delays)
  })
})

describe("a schedule with a store", () => {
  const stored = { runs: ["00:01:00"], values: [["gc/schedule/test/report", "2026-01-01T00:01:00.000Z"]], logs: [] }

  same("catches up on a first run that fell due while no node was up", stored, async (api) => {
    const values = new Map<string, string>()
    const store = Effect.succeed<Leader.Store>({
      get: (key) => Effect.sync(() => values.get(key)),
      set: (key, value) => Effect.sync(() => void values.set(key, value))
    })
    const runs: Array<string> = []
    const run = (due: Date): unknown => runs.push(due.toISOString().slice(11, 19))
    const net = await simulate(api, ["a", "b"])
    for (const host of ["a", "b"] as const) {
      await net.on<unknown>(host, {
        node: (cluster) =>
          cluster.schedule(
            "report",
            {
              cron: "* * * * *",
              store: { get: async (key) => values.get(key) ?? null, set: async (key, value) => values.set(key, value) }
            },
            run
          ),
        effect: Layer.build(
          Leader.layerSchedule("report", { cron: "* * * * *", store }, (due) => Effect.sync(() => run(due)))
        )
      })
      await net.advance(10)
      await net.kill(host)
      await net.advance(60)
    }
    return {
      runs,
      values: [...values].filter(([key]) => key.startsWith("gc/schedule")),
      logs: net.logs.filter((line) => /\breport\b/.test(line))
    }
  })
})

describe("a wrong result of lastRun", () => {
  for (const [result, shown] of [
    ["1970", '"1970"'],
    [NaN, "NaN"]
  ] as const) {
    const cause = new RegExp(`the job report failed.*"lastRun" is ${shown}: expected it to return a Date`, "s")

    same(
      `is logged with its cause if it is ${shown}, and starts no run`,
      { runs: 0, logs: logged(cause) },
      async (api) => {
        const net = await simulate(api, ["a"])
        let runs = 0
        await net.on<unknown>("a", {
          node: (cluster) => cluster.schedule("report", { cron, lastRun: () => result as never }, () => runs++),
          effect: Layer.build(
            Leader.layerSchedule("report", { cron, lastRun: Effect.succeed(result as never) }, () =>
              Effect.sync(() => runs++)
            )
          )
        })
        await net.advance(20)
        return { runs, logs: net.logs }
      }
    )
  }
})

describe("the job of a leader", () => {
  /** Runs a job that fails at its first start, and returns the hosts that have started it. */
  const failingOnce = async (api: Api, on: ReadonlyArray<"a" | "b">) => {
    const net = await simulate(api, on)
    const starts: Array<string> = []
    for (const host of on) {
      const job = async (): Promise<void> => {
        if (starts.push(host) === 1) throw new Error("the mail server has hung up")
      }
      await net.start(host, {
        node: (cluster) => cluster.leader("mail").run(job),
        effect: Layer.launch(Leader.layer("mail", Effect.tryPromise(job)))
      })
      // Either of two nodes that start in the same instant can become the older candidate.
      await net.advance(0.5)
    }
    await net.advance(30)
    return { starts, logs: net.logs }
  }

  same(
    "moves to another node if it fails, with a log line",
    { starts: ["a", "b"], logs: logged(/has hung up/) },
    (api) => failingOnce(api, ["a", "b"])
  )

  same(
    "restarts on the only node after it has failed there",
    ["a", "a"],
    async (api) => (await failingOnce(api, ["a"])).starts
  )

  differs(
    "the shutdown of a node whose job takes a minute to stop",
    {
      node: { seconds: 3, logs: logged(/did not stop within 3 s/) },
      effect: { seconds: 60, logs: logged(/did not stop within 3 s/) },
      because: "abandoning the finalizers of a layer would close the services of the job under it"
    },
    async (api) => {
      const net = await simulate(api, ["a"])
      await net.start("a", {
        node: (cluster) =>
          cluster.leader("mail").run(async ({ signal }) => {
            await once(signal, "abort")
            await net.sleep(60)
          }),
        effect: Layer.launch(
          Leader.layer(
            "mail",
            Effect.addFinalizer(() => Effect.sleep("1 minute"))
          )
        )
      })
      await net.advance(10)
      return { seconds: await net.stop("a"), logs: net.logs }
    }
  )

  same('accepts "5s" as a duration, although the types of Effect don\'t', [0, 1], async (api) => {
    const net = await simulate(api, ["a"])
    let starts = 0
    await net.start("a", {
      node: (cluster) => cluster.leader("mail", { settle: "5s" }).run(() => starts++),
      effect: Layer.launch(
        Leader.layer(
          "mail",
          Effect.sync(() => starts++),
          // @ts-expect-error Duration.Input is the idiom of Effect, so only JavaScript can pass this.
          { settle: "5s" }
        )
      )
    })
    await net.advance(4)
    const early = starts
    await net.advance(2)
    return [early, starts]
  })
})

describe("the options of a schedule", () => {
  const outcomeOf = async (api: Api, options: { readonly cron: string; readonly timeZone?: string }) => {
    const net = await simulate(api, ["a"])
    const starting = net.on<unknown>("a", {
      node: (cluster) => cluster.schedule("report", options, () => {}),
      effect: Layer.build(Leader.layerSchedule("report", options, () => Effect.void))
    })
    return starting.then(() => net.logs, String)
  }

  same("are rejected if the time zone is ambiguous", expect.stringMatching(/"BST".*Asia\/Dhaka/), (api) =>
    outcomeOf(api, { cron: "0 3 * * *", timeZone: "BST" })
  )

  same("are rejected if the expression is in AWS's syntax", expect.stringMatching(/AWS's syntax/), (api) =>
    outcomeOf(api, { cron: "0 12 * * ? *" })
  )

  same("can have GMT and Quartz's syntax", [], (api) => outcomeOf(api, { cron: "0 0 12 ? * MON", timeZone: "GMT" }))
})

describe("schedules whose last runs don't all fit into the node's metadata", () => {
  type Host = (typeof hosts)[number]

  /** Starts schedules with long names, whose runs never store their time. Each has one run due within the first minute. */
  const crowded = async (api: Api, count: number) => {
    const net = await simulate(api, hosts)
    const names = Array.from({ length: count }, (_, index) => String(index).padStart(57, "x"))
    const starts: Array<string> = []
    const options = { cron: "40 0 0 * * *", timeZone: "UTC" }
    const stored = Date.UTC(2025, 11, 31, 0, 0, 40)
    const layerOf = (name: string) =>
      Leader.layerSchedule(name, { ...options, lastRun: Effect.succeed(stored) }, () =>
        Effect.sync(() => starts.push(name))
      )
    const enter = async (host: Host): Promise<void> => {
      await net.on<unknown>(host, {
        node: (cluster) =>
          names.map((name) => cluster.schedule(name, { ...options, lastRun: () => stored }, () => starts.push(name))),
        effect: Effect.forEach(names, (name) => Layer.build(layerOf(name)))
      })
      await net.advance(5)
    }
    await enter("a")
    return { net, enter, starts }
  }

  same("repeat no run after their leader has left", { starts: 36, warnings: [] }, async (api) => {
    const { enter, net, starts } = await crowded(api, 36)
    await enter("b")
    await net.advance(40)
    await net.stop("a")
    await net.advance(10)
    return { starts: starts.length, warnings: net.logs.filter((line) => line.includes("metadata")) }
  })

  same("repeat no run after a crash, even on a candidate that has started since that run", 36, async (api) => {
    const { enter, net, starts } = await crowded(api, 36)
    await net.advance(40)
    await enter("b")
    await net.kill("a")
    await net.advance(15)
    return starts.length
  })

  same("cause a warning if not even one fits", logged(/metadata is full/), async (api) => {
    const { net } = await crowded(api, 48)
    await net.advance(40)
    return net.logs
  })
})
