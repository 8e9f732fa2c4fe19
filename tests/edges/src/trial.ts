/** The process that tries combinations. It ends when one has left it in doubt. */
import { writeSync } from "node:fs"
import { setImmediate as turn } from "node:timers/promises"
import { Worker } from "node:worker_threads"
import { type Callback, callbacks, sources, values } from "./awkward.ts"
import { expectThat, Failure, maxMessageSize, type Stage } from "./checks.ts"
import { type Combination, combinationsOf } from "./combinations.ts"
import { Actor, type Place } from "./place.ts"
import type { Report, Task } from "./supervise.ts"

/** What one combination may take: milliseconds of CPU time, which other processes don't affect, and bytes of further memory. */
const budget = { millis: 1_500, bytes: 80_000_000 }

const task = JSON.parse(process.argv[2] as string) as Task

/** Holds the CPU time and the memory at which the present combination is over its budget. */
const limits = new Float64Array(new SharedArrayBuffer(16)).fill(Infinity)

// A thread of its own also notices a loop that never ends.
const watchdog = `
  const { workerData: limits } = require("node:worker_threads")
  setInterval(() => {
    const { user, system } = process.cpuUsage()
    const kind = process.memoryUsage.rss() > limits[1] ? "memory" : user + system > limits[0] ? "time" : undefined
    if (kind === undefined) return
    require("node:fs").writeSync(3, JSON.stringify({ kind, detail: "it is over the budget" }) + "\\n")
    process.kill(process.pid, "SIGKILL")
  }, 50)`
new Worker(watchdog, { eval: true, workerData: limits }).unref()

let escaped: Array<{ readonly error: unknown; readonly how: string }> = []
process.on("uncaughtException", (error, origin) => void escaped.push({ error, how: origin }))
process.on("unhandledRejection", (error) => void escaped.push({ error, how: "unhandledRejection" }))

const textOf = (error: unknown): string => {
  try {
    return String((error as Error).stack).slice(0, 600)
  } catch {
    return "an awkward value"
  }
}

const prepare = (place: Place<Stage>, entry: string): { run: (scene: Stage) => Promise<unknown>; own?: unknown } => {
  if ("source" in place) return { run: (scene) => place.source(scene, sources[entry] as never) }
  const callback = callbacks[entry] as Callback
  const value = "value" in place ? values[entry]?.() : callback.value?.()
  if ("value" in place) return { run: (scene) => place.value(scene, value as never) }
  const run = (scene: Stage) => place.callback(scene, new Actor(callback, value))
  return place.isListener && callback.kind !== "returns" ? { run, own: value } : { run }
}

let last: { readonly scene: Stage; readonly start: unknown; readonly isTraced: boolean } | undefined

/** Reuses the nodes for a while, because starting them takes longer than most combinations. */
const sceneFor = async ({ place: { isTraced = false }, start }: Combination): Promise<Stage> => {
  if (last?.start === start && last.isTraced === isTraced && !last.scene.isOver && ++last.scene.uses < 40)
    return last.scene
  void last?.scene.close().catch(() => {})
  last = { scene: await start(task.seed, isTraced), start, isTraced }
  return last.scene
}

/** The places that this process has used. The first use of one may load modules, so it gets more time. */
const used = new Set<unknown>()

const attempt = async (combination: Combination): Promise<void> => {
  const { entry, place } = combination
  const scene = await sceneFor(combination)
  const prepared = prepare(place, entry)
  const millis = (used.has(place) ? 1 : 3) * budget.millis
  used.add(place)
  escaped = []
  const { system, user } = process.cpuUsage()
  limits.set([user + system + 1_000 * millis, process.memoryUsage.rss() + budget.bytes])
  try {
    await prepared.run(scene)
    await scene.expectWorking()
    const { line } = scene.longest
    expectThat(line <= maxMessageSize, "text", `a line in the log has ${line} characters`)
    expectThat(process.memoryUsage.rss() <= (limits[1] as number), "memory", "it is over the budget")
  } finally {
    await turn()
    limits.fill(Infinity)
    const crash = escaped.find(({ error }) => !("own" in prepared && Object.is(error, prepared.own)))
    expectThat(crash === undefined, "crash", `${crash?.how}: ${textOf(crash?.error)}`)
  }
}

const report = (what: Report): void => {
  try {
    writeSync(3, `${JSON.stringify(what)}\n`)
  } catch {
    // The supervisor has gone.
    process.exit(1)
  }
}

const own = combinationsOf(task).filter((_, index) => Math.floor(index / 40) % task.parts === task.part)
for (const combination of own.slice(task.skipped)) {
  report({ begun: combination.name })
  try {
    await attempt(combination)
  } catch (error) {
    const isKnown = error instanceof Failure
    report({ kind: isKnown ? error.kind : "setup", detail: isKnown ? error.message : textOf(error) })
    if (isKnown && error.kind === "memory") process.exit(1)
    if (last !== undefined) last.scene.isOver = true
  }
}
report({ isDone: true })
process.exit(0)
