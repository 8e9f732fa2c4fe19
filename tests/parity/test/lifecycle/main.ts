/**
 * Runs the plans that arrive on stdin, one at a time, and prints the faults of each as a line of JSON. It has a process to
 * itself, so that it can see what the nodes leave behind. After a fault, it exits.
 */
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { callsOrStreams } from "./features/calls.ts"
import { channels } from "./features/channels.ts"
import { jobs } from "./features/jobs.ts"
import { lastWords } from "./features/lastWords.ts"
import { members } from "./features/members.ts"
import { presence } from "./features/presence.ts"
import { stops } from "./features/stops.ts"
import { topics } from "./features/topics.ts"
import { transfers } from "./features/transfers.ts"
import { chooser, type Plan, type Step } from "./plan.ts"
import { Scene, turns } from "./scene.ts"

const makers = {
  members,
  channels,
  topics,
  calls: callsOrStreams(false),
  streams: callsOrStreams(true),
  presence,
  jobs,
  transfers,
  lastWords,
  stops
}

/** Performs the steps. Each one is started by the pause before it, so that a callback isn't replaced by a promise. */
const perform = (steps: ReadonlyArray<Step>, act: (step: Step) => unknown): Promise<void> =>
  new Promise((resolve, reject) => {
    const from = (index: number): void => {
      const step = steps[index]
      if (step === undefined) return resolve()
      const go = (): void => {
        const result = act(step)
        if (result instanceof Promise) result.then(() => from(index + 1), reject)
        else from(index + 1)
      }
      if (step.after === "nothing") go()
      else if (step.after === "callback") setImmediate(go)
      else if (step.after === "microtask") queueMicrotask(go)
      else void (step.after === "turns" ? turns(1 + (step.style % 4)) : sleep(step.style % 12)).then(go)
    }
    from(0)
  })

/** What keeps the process alive, and what listens to it. */
const footprint = (): string =>
  [
    ...process.getActiveResourcesInfo().filter((kind) => kind !== "PipeWrap"),
    ...process.eventNames().map((name) => `${String(name)}:${process.listenerCount(name)}`)
  ]
    .toSorted()
    .join()

const examine = async (scene: Scene): Promise<void> => {
  const before = footprint()
  for (const place of scene.plan.apis.keys()) await scene.join(place)
  const features = Object.fromEntries(Object.entries(makers).map(([name, make]) => [name, make(scene)]))
  await perform(scene.plan.steps, (step) =>
    features[step.feature].verbs[step.verb](scene.places[step.on], step, chooser(step.style))
  )
  // Half of the plans let their nodes give up on stuck readers.
  const haveLeft = () => scene.runs.every(({ hasLeft, isLeaving }) => hasLeft || !isLeaving)
  if (scene.plan.maxOps % 2 === 0) await scene.until("the nodes to leave", haveLeft)
  scene.isResting = true
  scene.stuck.resolve()
  for (const feature of Object.values(features)) feature.calm?.()
  await scene.settled()
  await scene.agree()
  for (const feature of Object.values(features)) await feature.atRest?.()
  for (const run of scene.running) void scene.leave(run, () => run.leave(scene.plan.seed % 3 === 0))
  await scene.until("the nodes to leave", haveLeft)
  await scene.settled()
  for (const feature of Object.values(features)) feature.atEnd?.()
  const since = performance.now()
  await scene.until(
    () => `the process to be as before (${before}), and not ${footprint()}`,
    () => footprint() === before
  )
  scene.check(performance.now() - since < 4_000, "something kept the process alive after all nodes had left")
}

let scene: Scene
for (const event of ["uncaughtException", "unhandledRejection", "warning"]) {
  process.on(event, (error) => scene.check(false, `${event}: ${error?.stack}`))
}
for await (const line of createInterface({ input: process.stdin })) {
  scene = new Scene(JSON.parse(line) as Plan)
  await examine(scene).catch((error) => scene.check(false, error.stack))
  await new Promise((resolve) => process.stdout.write(`${JSON.stringify([...scene.faults])}\n`, resolve))
  if (scene.faults.size > 0) process.exit(1)
}
