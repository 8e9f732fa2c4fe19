/** Adds the manual's starting time, and its counter for crashes, to the nightly report from the guide to schedules. */
import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { Daemon } from "@gc/discovery-epmd"
import { start, type Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { Effect } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { saveProject, sharedCookie } from "./support/project.ts"
import { extensions, found, recipe } from "./support/recipes.ts"
import { type Edit, edited } from "./support/workflowsGuide.ts"

type Extension = (typeof extensions)[number]

/** Lets a process believe that it has started at the time in `NOW`. */
const clock = `const [now, shift] = [Date.now, Date.parse(process.env.NOW) - Date.now()]
  Date.now = () => now() + shift`

const startingTime: Record<Extension, Edit> = {
  mjs: [
    "cluster.schedule(",
    'if (lastRun() === null) db.prepare("INSERT OR IGNORE INTO reports VALUES (?)").run(Date.now())\n' +
      'console.log("has a starting time")\ncluster.schedule('
  ],
  ts: [
    "store: KeyValueStore.KeyValueStore",
    `store: Effect.gen(function* () {
      const [store, key] = [yield* KeyValueStore.KeyValueStore, "gc/schedule/shop/report"]
      if (!(yield* store.has(key))) yield* store.set(key, new Date(Date.now()).toISOString())
      console.log("has a starting time")
      return store
    }).pipe(Effect.orDie)`
  ]
}

/** The work crashes its process, or lasts until a file exists. */
const attempts = `import { createReadStream, existsSync } from "node:fs"
  import { DatabaseSync } from "node:sqlite"
  import { setTimeout } from "node:timers/promises"
  const db = new DatabaseSync("attempts.sqlite", { timeout: 5_000 })
  db.exec("CREATE TABLE IF NOT EXISTS attempts (id text PRIMARY KEY, count integer)")
  const add = "INSERT INTO attempts VALUES (?, 1) ON CONFLICT DO UPDATE SET count = count + 1 RETURNING count"
  export const count = (due) => db.prepare(add).get(due.toISOString()).count
  export const forget = (due) => db.prepare("DELETE FROM attempts WHERE id = ?").run(due.toISOString())
  export async function work(signal) {
    console.log("working")
    if (process.env.CRASHES) createReadStream("missing.csv")
    while (!existsSync("finish")) await setTimeout(20, undefined, { signal })
  }`
const importAttempts: Edit = ["import ", 'import { count, forget, work } from "./attempts.mjs"\nimport ']

const counter: Record<Extension, ReadonlyArray<Edit>> = {
  mjs: [
    importAttempts,
    [
      "(due) => {",
      `async (due, { signal }) => {
        if (count(due) > 2) return console.log("skipped")
        await work(signal).finally(() => forget(due))`
    ]
  ],
  ts: [
    importAttempts,
    [
      "(due) => Effect.log(",
      `(due) => count(due) > 2 ? Effect.log("skipped") : Effect.andThen(
        Effect.ensuring(Effect.promise(work), Effect.sync(() => forget(due))),
        Effect.log(`
    ],
    ["due.toISOString()}`)", "due.toISOString()}`))"]
  ]
}

const outputOf = (nodes: ReadonlyArray<Started>) => nodes.map(({ child }) => child.stdout + child.stderr).join("")
const reportsOf = (nodes: ReadonlyArray<Started>) => nodes.flatMap((each) => found(each, /report of (\S+)/g))
const stop = (each: Started) => Effect.suspend(() => (each.child.signal("SIGTERM"), each.ended))

describe.each(extensions)("nightly.%s", { concurrent: true }, (extension) => {
  /** Saves the edited report, and runs it once on the morning of 1 March, long enough to store its starting time. */
  const deploy = Effect.fnUntraced(function* (edits: ReadonlyArray<Edit>) {
    const file = `nightly.${extension}`
    const code = edited(readFileSync(recipe(file), "utf8"), [startingTime[extension], ...edits])
    const cwd = yield* saveProject({ [file]: code, "attempts.mjs": attempts, "clock.mjs": clock })
    const { port } = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
    const shared = { ...sharedCookie, ERL_EPMD_PORT: String(port), HOME: cwd, TZ: "UTC" }
    const startOn = (day: number, env = {}) =>
      start(node("--import=./clock.mjs", file), {
        cwd,
        env: { ...shared, NOW: `2027-03-0${day}T08:00:00Z`, ...env }
      })

    const first = yield* startOn(1)
    yield* first.said("has a starting time")
    yield* stop(first)
    return { cwd, first, startOn }
  })

  it.live("catches up on its first run with a starting time, and does no earlier one", () =>
    Effect.gen(function* () {
      const { first, startOn } = yield* deploy([])
      const next = yield* startOn(2)
      yield* next.said("report of 2027-03-02")
      yield* stop(next)
      assert.deepStrictEqual(reportsOf([first, next]), ["2027-03-02T03:00:00.000Z"])
      assert.notInclude(outputOf([first, next]), "skipped the runs")
    })
  )

  it.live("loses two of three processes to a run that crashes them, if it counts its attempts", () =>
    Effect.gen(function* () {
      const { startOn } = yield* deploy(counter[extension])
      const nodes = yield* Effect.forEach([1, 2, 3], () => startOn(2, { CRASHES: "1" }))
      const running = () => nodes.filter(({ child }) => child.outcome === undefined)
      yield* until(
        "the last process skips the run",
        () => running().length === 1 && outputOf(running()).includes("skipped"),
        {
          timeout: "1 minute",
          details: () => outputOf(nodes)
        }
      )
      assert.lengthOf(outputOf(nodes).match(/working/g) ?? [], 2)
    })
  )

  it.live("finishes a run that three deploys have interrupted, although it counts its attempts", () =>
    Effect.gen(function* () {
      const { cwd, startOn } = yield* deploy(counter[extension])
      for (let deploys = 0; deploys < 3; deploys++) {
        const interrupted = yield* startOn(2)
        yield* interrupted.said("working")
        yield* stop(interrupted)
      }
      writeFileSync(join(cwd, "finish"), "")
      yield* (yield* startOn(2)).said("report of 2027-03-02")
    })
  )
})
