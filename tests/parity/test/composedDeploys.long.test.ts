/**
 * Deploys of apps whose pieces depend on each other. Each seed composes an app from the pieces in `composed/app.mjs`, runs it in
 * three real processes, and stops one, two or all of them under load. Each process has its own API and its own way of stopping.
 *
 * With `TEST_RELEASED=1`, the processes run the last release instead.
 */
import { Child, node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { seeds } from "@gc/harness/size"
import { beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { cookie } from "./support/sockets.ts"

/** The ways in which a process stops, each with the forms of its readers. */
const ways = [
  { api: "node", way: "gc", signal: "SIGTERM", forms: ["loop", "listener"] },
  { api: "effect", way: "Program.run", signal: "SIGTERM", forms: ["handler"] },
  { api: "node", way: "own handler", signal: "SIGTERM", forms: ["loop", "listener"] },
  { api: "effect", way: "runMain", signal: "SIGTERM", forms: ["handler"] },
  { api: "node", way: "gc", signal: "SIGHUP", forms: ["loop", "listener"] },
  { api: "effect", way: "ManagedRuntime", signal: "SIGTERM", forms: ["handler"] },
  { api: "effect", way: "Program.run", signal: "SIGHUP", forms: ["handler"] }
] as const

/** It is long enough for a busy machine, and so long that a node which waits it out fails the test. */
const drainTimeout = 40_000

const isReleased = process.env["TEST_RELEASED"] === "1"

const planOf = (seed: number) => {
  let state = seed * 7_919
  const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit
  const some = (all: ReadonlyArray<string>): Array<string> => {
    const certain = below(all.length)
    return all.filter((_, index) => index === certain || below(2) === 0)
  }
  const pieces = [
    ...some(["calls", "pipeline"]),
    ...some(["replies", "progress"]),
    ...some(["broadcasts", "news", "job", "schedule"])
  ]
  const pace = { answer: 5 + below(25), save: 5 + below(15), call: 150 + below(250), order: 20 + below(80) }
  const processes = [0, 1, 2].map((index) => {
    const { forms, ...way } = ways[(seed + 2 * index + below(2) * index) % ways.length] as (typeof ways)[number]
    return { ...way, name: `web${index}`, form: forms[below(forms.length)], delay: below(1_200) }
  })
  const pause = below(2) * below(150)
  pieces.push(...some(["devices", "background"]))
  return { pieces, pace, processes, stopped: 1 + (seed % 3), pause }
}

type Plan = ReturnType<typeof planOf>

const launch = ({ pace, pieces }: Plan, own: Plan["processes"][number], peers: ReadonlyArray<string>): Child => {
  const settings = JSON.stringify({ ...own, pace, pieces, drainTimeout, seeds: peers })
  const command = node(new URL("composed/main.mjs", import.meta.url), settings)
  const child = new Child(isReleased ? asReleased(command) : command, {
    name: own.name,
    env: { GC_COOKIE: cookie }
  })
  onTestFinished(async () => void (await child.kill()))
  return child
}

/** Returns what follows a word in the lines that start with it. */
const said = (children: ReadonlyArray<Child>, word: string): Array<string> =>
  children.flatMap(({ lines }) =>
    lines.filter((line) => line.startsWith(`${word} `)).map((line) => line.slice(word.length + 1))
  )

const repeated = (all: ReadonlyArray<string>): Array<string> => all.filter((each, index) => all.indexOf(each) < index)

beforeAll(unpackReleased)

describe("a deploy of an app whose pieces depend on each other", () => {
  it.for(seeds("1-7", 60))(
    "finishes all accepted work once, and disturbs no other node, with seed %i",
    async (seed) => {
      const plan = planOf(seed)
      const [first, ...others] = plan.processes as [Plan["processes"][number], ...Plan["processes"]]
      const children = [launch(plan, first, [])]
      const [, address = ""] = await (children[0] as Child).matched(/^ready (\S+)\n/m)
      children.push(...others.map((each) => launch(plan, each, [address])))
      for (const child of children) await child.said("ready ")
      for (const child of children) child.type(String(children.length))
      const isWork = (item: string): boolean => /^(call|picking) /.test(item)
      for (const child of children)
        await child.until("some work", () => said([child], "done").filter(isWork).length >= 2)
      const unstarted = (): Array<string> =>
        plan.pieces.filter(
          (piece) =>
            (piece === "job" && !said(children, "begun").join().includes("term ")) ||
            (piece === "schedule" && said(children, "ran").length === 0)
        )
      await expect.poll(unstarted, { timeout: 30_000 }).toEqual([])

      const [stopped, healthy] = [children.slice(0, plan.stopped), children.slice(plan.stopped)]
      const outcomes = await Promise.all(
        stopped.map(async (child, index) => {
          // The pause is a part of the situation, which is whether the signals come together or one after the other.
          await new Promise((resolve) => setTimeout(resolve, index * plan.pause))
          const { code, signal } = await child.stop(plan.processes[index]?.signal, drainTimeout / 2)
          return signal ?? code
        })
      )
      const failures = outcomes.filter((outcome) => ![0, 130, "SIGTERM", "SIGHUP"].includes(outcome as string | number))
      expect({ plan, failures }).toEqual({ plan, failures: [] })

      // The other nodes carry on, and take over the schedule.
      const runs = said(healthy, "ran").length
      for (const child of healthy) {
        const before = said([child], "done").length
        await child.until("more work", () => said([child], "done").length > before)
        if (plan.pieces.includes("schedule"))
          await child.until("a run", () => said(healthy, "ran").length > runs || child.outcome)
      }
      for (const child of healthy) child.type("rest")
      for (const child of healthy) await child.said("resting")
      const unfinished = (): Array<string> => {
        const done = new Set(said(children, "done"))
        const isRunningJob = (item: string): boolean => healthy.some(({ name }) => item.startsWith(`term ${name}-`))
        return said(children, "begun").filter((item) => !done.has(item) && !isRunningJob(item))
      }
      await expect.poll(unfinished, { timeout: 20_000, message: JSON.stringify(plan) }).toEqual([])

      const dues = said(children, "run")
        .map(Number)
        .toSorted((a, b) => a - b)
      expect({
        plan,
        repeated: [...repeated(said(children, "done")), ...repeated(said(children, "run"))],
        skippedRuns: dues.filter((due, index) => index > 0 && due - (dues[index - 1] as number) > 1_000),
        gaps: [...said(children, "gap"), ...said(children, "down")],
        crashed: healthy.filter(({ outcome }) => outcome !== undefined).map(({ stderr }) => stderr),
        warnings: children.flatMap(
          ({ stderr, stdout }) => `${stdout}${stderr}`.match(/^.*(WARN|ERROR|Error).*$/gim) ?? []
        )
      }).toEqual({ plan, repeated: [], skippedRuns: [], gaps: [], crashed: [], warnings: [] })
    }
  )
})
