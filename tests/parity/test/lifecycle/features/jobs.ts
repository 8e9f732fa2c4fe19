/** A job runs on one node at a time, has stopped once its close has resolved, and runs somewhere while it has a candidate. */
import { once } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"
import type { Choice, Feature, Held, Run, Scene } from "../scene.ts"

export const jobs = (scene: Scene): Feature => {
  const candidates = new Map<string, { readonly run: Run; readonly name: string; readonly held: Held }>()
  const closings = new Map<string, Promise<unknown>>()
  /** The node on which each job is running, and the schedules that have run. */
  const runningOn = new Map<string, Run>()
  const haveRun = new Set<string>()

  const close = (run: Run, name: string): void => {
    const key = `${run.name} ${name}`
    const closing = candidates.get(key)?.held.close()
    candidates.delete(key)
    if (closing !== undefined)
      closings.set(
        key,
        closing.finally(() => closings.delete(key))
      )
  }

  const enter = async (run: Run, name: string, { below }: Choice): Promise<void> => {
    const key = `${run.name} ${name}`
    // A name is only free again once its job has stopped.
    await closings.get(key)
    if (candidates.has(key)) return
    const isSchedule = name.startsWith("schedule")
    const [stopTime, closesItself] = [below(3) * 15, below(6) === 0]
    const work = async (signal: AbortSignal): Promise<void> => {
      held.onCallback()
      scene.check(!runningOn.has(name), `${name} started on ${run.name} while it ran on ${runningOn.get(name)?.name}`)
      runningOn.set(name, run)
      haveRun.add(name)
      if (closesItself && !scene.isResting && candidates.get(key)?.held === held) close(run, name)
      if (!isSchedule && !signal.aborted) await once(signal, "abort")
      await sleep(stopTime)
      scene.check(
        !held.hasClosed && !run.hasLeft,
        `${name} was still running on ${run.name} (${run.api}) after its end`
      )
      runningOn.delete(name)
    }
    const held = scene.open(run, name, () => (isSchedule ? run.schedule(name, work) : run.lead(name, work)))
    if (held !== undefined) candidates.set(key, { run, name, held })
  }

  return {
    verbs: {
      lead: (run, { name }, choice) =>
        enter(run, `job-${name}`, choice).then(() => sleep(choice.below(4) === 0 ? 130 : 0)),
      schedule: (run, { name }, choice) => enter(run, `schedule-${name}`, choice),
      close: (run, { name }, { pick }) => close(run, `${pick(["job", "job", "schedule"])}-${name}`),
      cycle: async (run, { count, name }, choice) => {
        for (let left = Math.min(count, 40); left > 0; left--) {
          close(run, `job-${name}`)
          await enter(run, `job-${name}`, choice)
        }
      }
    },
    atRest: async () => {
      haveRun.clear()
      for (const { name, run } of candidates.values()) {
        await scene.until(`${name} to run`, () => run.isLeaving || runningOn.has(name) || haveRun.has(name))
      }
    }
  }
}
