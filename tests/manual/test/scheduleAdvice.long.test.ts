/** Runs the nightly report from the guide to schedules on an app that is scaled to zero, and with work that crashes it. */
import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { Daemon } from "@gc/discovery-epmd"
import { start, type Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { Effect } from "effect"
import { readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { saveProject, sharedCookie } from "./support/project.ts"
import { extensions, found, recipe } from "@gc/examples/test/support/recipes.ts"
import { type Edit, edited } from "./support/workflowsGuide.ts"

type Extension = (typeof extensions)[number]

/** Lets a process believe that it has started at the time in `NOW`. */
const clock = `const [now, shift] = [Date.now, Date.parse(process.env.NOW) - Date.now()]
  Date.now = () => now() + shift`

/** The work crashes its process, or lasts until a file exists. */
const work = `import { createReadStream, existsSync } from "node:fs"
  import { setTimeout } from "node:timers/promises"
  export async function work(signal) {
    console.log("working")
    if (process.env.CRASHES) createReadStream("missing.csv")
    while (!existsSync("finish")) await setTimeout(20, undefined, { signal })
  }`
const importWork: Edit = ["import ", 'import { work } from "./work.mjs"\nimport ']

const working: Record<Extension, ReadonlyArray<Edit>> = {
  mjs: [importWork, ["(due) => console.log(", "async (due, { signal }) => (await work(signal)) ?? console.log("]],
  ts: [
    importWork,
    ["(due) => Effect.log(", "(due) => Effect.andThen(Effect.promise(work), Effect.log("],
    ["due.toISOString()}`)", "due.toISOString()}`))"]
  ]
}

/** Whether the report's database has a starting time, which is one of 1 March. */
const hasStarted = (cwd: string): boolean =>
  readdirSync(cwd).some(
    (file) => /^reports\.sqlite(-wal)?$/.test(file) && readFileSync(join(cwd, file)).includes("2027-03-01T08")
  )

const outputOf = (nodes: ReadonlyArray<Started>) => nodes.map(({ child }) => child.stdout + child.stderr).join("")
const reportsOf = (nodes: ReadonlyArray<Started>) => nodes.flatMap((each) => found(each, /report of (\S+)/g))
const stop = (each: Started) => Effect.suspend(() => (each.child.signal("SIGTERM"), each.ended))

describe.each(extensions)("nightly.%s", { concurrent: true }, (extension) => {
  /** Saves the edited report, and runs it once on the morning of 1 March, until gc has stored a starting time. */
  const deploy = Effect.fnUntraced(function* (edits: ReadonlyArray<Edit>) {
    const file = `nightly.${extension}`
    const code = edited(readFileSync(recipe(file), "utf8"), edits)
    const cwd = yield* saveProject({ [file]: code, "work.mjs": work, "clock.mjs": clock })
    const { port } = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
    const shared = { ...sharedCookie, ERL_EPMD_PORT: String(port), HOME: cwd, TZ: "Asia/Tokyo" }
    const startOn = (day: number, env = {}) =>
      start(node("--import=./clock.mjs", file), {
        cwd,
        env: { ...shared, NOW: `2027-03-0${day}T08:00:00Z`, ...env }
      })

    const first = yield* startOn(1)
    yield* until("a starting time", () => hasStarted(cwd), { timeout: "1 minute" })
    yield* stop(first)
    return { cwd, first, startOn }
  })

  it.live("catches up on its first run, and does no earlier one", () =>
    Effect.gen(function* () {
      const { first, startOn } = yield* deploy([])
      const next = yield* startOn(2)
      yield* next.said("report of 2027-03-02")
      yield* stop(next)
      assert.deepStrictEqual(reportsOf([first, next]), ["2027-03-02T03:00:00.000Z"])
      assert.notInclude(outputOf([first, next]), "skipped the runs")
    })
  )

  it.live("loses two of three processes to a run that crashes them, and then quarantines it", () =>
    Effect.gen(function* () {
      const { startOn } = yield* deploy(working[extension])
      const nodes = yield* Effect.forEach([1, 2, 3], () => startOn(2, { CRASHES: "1" }))
      const running = () => nodes.filter(({ child }) => child.outcome === undefined)
      yield* until(
        "the last process quarantines the run",
        () => running().length === 1 && outputOf(running()).includes("the schedule report is quarantined"),
        {
          timeout: "1 minute",
          details: () => outputOf(nodes)
        }
      )
      assert.lengthOf(outputOf(nodes).match(/working/g) ?? [], 2)
    })
  )

  it.live("finishes a run that three deploys have interrupted, without a quarantine", () =>
    Effect.gen(function* () {
      const { cwd, startOn } = yield* deploy(working[extension])
      for (let deploys = 0; deploys < 3; deploys++) {
        const interrupted = yield* startOn(2)
        yield* interrupted.said("working")
        yield* stop(interrupted)
      }
      writeFileSync(join(cwd, "finish"), "")
      const last = yield* startOn(2)
      yield* last.said("report of 2027-03-02")
      assert.notInclude(outputOf([last]), "went down")
    })
  )
})
