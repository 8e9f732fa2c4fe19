/** The displays of the demo: a live view on a terminal, lines for a log, records for a program. */
import { duration, isScreen, openScreen } from "@gc/harness/screen"
import type { RunnerFleet } from "../harness/fleet.ts"
import { frame, type Scene } from "./frame.ts"
import { type Step, type StepName, type Summary, summaryLines, titleOf } from "./steps.ts"

export interface Display {
  readonly enter: (step: StepName, about: Step) => void
  readonly seen: (step: StepName, what: Step) => void
  readonly finish: (summary: Summary) => void
  /** Restores the terminal. */
  readonly close: () => void
}

/** Returns the fleet, as soon as there is one. */
export type GetFleet = () => RunnerFleet | undefined

const write = (text: string): void => void process.stdout.write(text)

const json: Display = {
  enter: (step, about) => write(`${JSON.stringify({ event: "begun", step, ...about })}\n`),
  seen: (step, what) => write(`${JSON.stringify({ event: "seen", step, ...what })}\n`),
  finish: (summary) => write(`${JSON.stringify(summary)}\n`),
  close: () => {}
}

const lines: Display = {
  enter: (step, about) => write(`${titleOf(step, about)}\n`),
  seen: (_, { millis = 0 }) => write(`  after ${duration(millis)}\n`),
  finish: (summary) => write(`\n${summaryLines(summary).join("\n")}\n`),
  close: () => {}
}

/** The current carts of each runner, according to the customer. */
const runnersOf = (fleet: RunnerFleet | undefined): Pick<Scene, "runners" | "waiting"> => {
  if (fleet === undefined || fleet.joined.length === 0) return { runners: [], waiting: [] }
  const { live } = fleet
  const byNumber = (carts: ReadonlyArray<string>) =>
    carts.toSorted((one, other) => one.length - other.length || (one < other ? -1 : 1))
  const runners = fleet.slots.map(({ name }) => {
    const runner = live.find((each) => each.name === name)
    return { name: name.split("@", 1)[0] ?? name, carts: runner && byNumber(fleet.cartsOf(runner)) }
  })
  const answered = new Set(runners.flatMap(({ carts = [] }) => carts))
  return { runners, waiting: byNumber([...fleet.customer.holders.keys()].filter((cart) => !answered.has(cart))) }
}

const live = (database: string, getFleet: GetFleet): Display => {
  const began = performance.now()
  const steps: Partial<Record<StepName, Step>> = {}
  let current: StepName | undefined
  const screen = openScreen(process.stdout, (canvas) =>
    frame({ database, elapsed: performance.now() - began, current, steps, ...runnersOf(getFleet()) }, canvas)
  )
  return {
    enter: (step, about) => {
      current = step
      steps[step] = about
    },
    seen: (step, what) => void (steps[step] = what),
    finish: (summary) => {
      current = undefined
      screen.finish(`\n${summaryLines(summary).join("\n")}\n`)
    },
    close: screen.close
  }
}

/** Chooses the display by the options and by the kind of stdout. */
export const displayFor = (wantsJson: boolean, database: string, getFleet: GetFleet): Display => {
  if (wantsJson) return json
  return isScreen(process.stdout) ? live(database, getFleet) : lines
}
