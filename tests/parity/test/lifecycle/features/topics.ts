/** A subscription gets what is published after it is ready, in order or after a gap, and nothing once it is closed. */
import type { Step } from "../plan.ts"
import { type Choice, type Feature, type Held, type Run, type Scene, turns } from "../scene.ts"

interface Subscribed {
  readonly run: Run
  readonly topic: string
  held?: Held
  /** The number of each publisher's latest message, and the publishers from which a gap has come since. */
  readonly latest: Map<string, number>
  readonly gaps: Set<string>
  /** What each publisher had published when the subscription was ready. */
  before?: Map<string, number>
}

export const topics = (scene: Scene): Feature => {
  const all: Array<Subscribed> = []
  const published = new Map<string, Map<string, number>>()
  const countsOf = (topic: string) => published.get(topic) ?? published.set(topic, new Map()).get(topic)

  const subscribe = (run: Run, { name: topic }: Step, { below, pick }: Choice): Subscribed => {
    const each: Subscribed = { run, topic, latest: new Map(), gaps: new Set() }
    const pace = pick(["fast", "fast", "slow", "stuck"])
    let left = below(3) === 0 ? 1 + below(30) : Infinity
    const onMessage = (from: string, number: number | "gap", isLoop: boolean) => {
      if (!isLoop) each.held.onCallback()
      if (number === "gap") return void each.gaps.add(from)
      const last = each.latest.get(from)
      const highest = (last ?? (each.before === undefined ? Infinity : (each.before.get(from) ?? 0))) + 1
      const isInOrder = number > (last ?? 0) && (each.gaps.delete(from) || number <= highest)
      scene.check(isInOrder, `on ${run.name}, message ${number} from ${from} came after ${last} without a gap`)
      each.latest.set(from, number)
      if (--left === 0) void each.held.close()
      return pace === "stuck" ? scene.stuck.promise : pace === "slow" && number % 8 === 0 ? turns(1) : undefined
    }
    const reading = pick(["listener", "once", "loop"])
    each.held = scene.open(run, `a subscription to ${topic}`, () => run.subscribe(topic, reading, onMessage))
    each.held.thing.ready.then(
      () => (each.before = new Map(countsOf(topic))),
      () => {}
    )
    all.push(each)
    return each
  }

  const publish = (run: Run, topic: string, count: number): void => {
    const counts = countsOf(topic)
    for (; count > 0; count--) {
      const number = (counts.get(run.name) ?? 0) + 1
      counts.set(run.name, number)
      void scene.settles(
        `a publish of ${run.name}`,
        () => run.publish(topic, { number, padding: "x".repeat(500) }),
        () => (run.isLeaving ? ["Left", "NotConnected"] : [])
      )
    }
  }

  return {
    verbs: {
      subscribe: (...step) => void subscribe(...step),
      close: (run, _, { pick }) => void pick(all.filter((each) => each.run === run))?.held.close(),
      cycle: (run, step, choice) => {
        for (let left = Math.min(step.count, 40); left > 0; left--) void subscribe(run, step, choice).held.close()
      },
      publish: (run, { count, name }) => publish(run, name, count)
    },
    atRest: async () => {
      for (const run of scene.running) for (const topic of published.keys()) publish(run, topic, 1)
      for (const { gaps, held, latest, run, topic } of all) {
        for (const from of scene.running) {
          const last = countsOf(topic).get(from.name)
          const isOver = () => held.isClosing || run.isLeaving
          await scene.until(
            `a probe from ${from.name} to reach a subscription on ${run.name} (${run.api})`,
            () => isOver() || latest.get(from.name) === last || gaps.has(from.name)
          )
        }
      }
    }
  }
}
