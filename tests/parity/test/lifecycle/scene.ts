/** The nodes of one plan, and the checks that all features share: everything settles, and what has been closed is over. */
import { setImmediate as turn, setTimeout as sleep } from "node:timers/promises"
import type { App, Thing } from "./app.ts"
import { joinWithEffect, joinWrapped } from "./effectApp.ts"
import { joinWithNode } from "./nodeApp.ts"
import type { Api, chooser, Plan, Step } from "./plan.ts"

/** How long anything may take, in milliseconds. */
const patience = 12_000

/** One run of a node, from its join to its leave. */
export interface Run extends App {
  readonly api: Api
  /** The lines of its log that report a loss. */
  readonly drops: Array<string>
  readonly warnings: Array<string>
  isLeaving: boolean
  hasLeft: boolean
  /** The milliseconds that leaving has taken. */
  leftIn: number
}

/** A thing as the judge sees it. */
export interface Held<T extends Thing = Thing> {
  readonly thing: T
  isClosing: boolean
  closingSince: number
  hasClosed: boolean
  readonly close: () => Promise<unknown>
  /** Call this when one of its callbacks starts. */
  readonly onCallback: () => void
}

export type Choice = ReturnType<typeof chooser>

/** The steps of a feature, and its part of the judge. */
export interface Feature {
  readonly verbs: Record<string, (run: Run, step: Step, choice: Choice) => unknown>
  /** Removes whatever would keep the feature's work from ending, once the steps are over. */
  readonly calm?: () => void
  /** Checks the feature once all work has ended. */
  readonly atRest?: () => Promise<void>
  /** Checks it once all nodes have left. */
  readonly atEnd?: () => void
}

export const turns = async (count: number): Promise<void> => {
  for (; count > 0; count--) await turn()
}

export class Scene {
  readonly faults = new Set<string>()
  readonly plan: Plan
  /** The latest run in each place, and all runs. */
  readonly places: Array<Run> = []
  readonly runs: Array<Run> = []
  /** What stuck readers are waiting for. */
  readonly stuck = Promise.withResolvers<void>()
  /** Whether the steps are over. Callbacks then close nothing any more. */
  isResting = false
  readonly #pending = new Map<Promise<unknown>, { readonly what: string; readonly isDue: () => boolean }>()
  #joins = 0

  constructor(plan: Plan) {
    this.plan = plan
  }

  get running(): Array<Run> {
    return this.runs.filter(({ isLeaving }) => !isLeaving)
  }

  check(holds: boolean, fault: string): void {
    if (!holds && this.faults.size < 8) this.faults.add(fault)
  }

  /** Waits for a condition, unless the plan has already failed. */
  async until(what: string | (() => string), holds: () => unknown): Promise<void> {
    const end = performance.now() + patience
    while (this.faults.size === 0 && !(await holds())) {
      if (performance.now() > end) this.check(false, `waited in vain for ${typeof what === "string" ? what : what()}`)
      await sleep(3)
    }
  }

  /** Expects an action to settle once it is due. It may only fail with one of the `codes` that fit at that moment. */
  settles<A>(what: string, action: () => A, codes: () => ReadonlyArray<string> = () => [], isDue = () => true) {
    const outcome: Promise<{ readonly value?: Awaited<A>; readonly error?: Error }> = (async () => action())().then(
      (value) => ({ value }),
      (error) => {
        this.check(codes().includes(error?.code), `${what} failed with ${error?.code}: ${error?.stack}`)
        return { error }
      }
    )
    this.#pending.set(outcome, { what, isDue })
    return outcome.finally(() => this.#pending.delete(outcome))
  }

  /** Waits until everything has settled that is due. */
  settled(): Promise<void> {
    const due = () => [...this.#pending.values()].filter(({ isDue }) => isDue()).map(({ what }) => what)
    return this.until(
      () => [...new Set(due())].join(", "),
      () => due().length === 0
    )
  }

  /** Opens a thing. It returns `undefined` if that throws, which only a node that has left may do. */
  open<T extends Thing>(
    run: Run,
    kind: string,
    open: () => T,
    mayFail: ReadonlyArray<string> = []
  ): Held<T> | undefined {
    const what = `${kind} on ${run.name} (${run.api})`
    const codes = () => [...mayFail, ...(run.isLeaving ? ["Left"] : []), ...(held?.isClosing ? ["cancelled"] : [])]
    let held: Held<T> | undefined
    void this.settles(
      `opening ${what}`,
      () => {
        const thing = open()
        held = {
          thing,
          isClosing: false,
          closingSince: Infinity,
          hasClosed: false,
          close: async () => {
            held.isClosing = true
            held.closingSince = Math.min(held.closingSince, performance.now())
            await this.settles(`closing ${what}`, thing.close, codes)
            held.hasClosed = true
          },
          onCallback: () => this.check(!held.hasClosed && !run.hasLeft, `a callback of ${what} started after its end`)
        }
        const isOver = () => held.hasClosed || run.hasLeft
        void this.settles(`the end of ${what}`, () => thing.ended, codes, isOver)
        return thing.ready
      },
      codes
    )
    return held
  }

  async join(place: number, signal?: AbortSignal): Promise<void> {
    const api = this.plan.apis[place]
    const name = `n${place}-${++this.#joins}@127.0.0.1`
    const drops: Array<string> = []
    const warnings: Array<string> = []
    const app = await { node: joinWithNode, effect: joinWithEffect, wrapped: joinWrapped }[api]({
      name,
      signal,
      seeds: this.running.flatMap(({ addresses }) => addresses),
      maxOps: this.plan.maxOps,
      usesGroups: this.plan.apis.every((each) => each === "effect") && this.plan.seed % 20 < 10,
      replace: `${this.plan.seed}/${place}`,
      log: (level, text) => {
        this.check(level !== "error" && level !== "fatal", `${name} logged an error: ${text}`)
        if (text.startsWith("dropped")) drops.push(text)
        if (level === "warn") warnings.push(text)
      }
    })
    const run: Run = { ...app, api, drops, warnings, isLeaving: false, hasLeft: false, leftIn: 0 }
    this.runs.push(run)
    await this.agree()
    this.places[place] = run
  }

  /** Lets a node leave. `leave` is for an action that has this effect. */
  async leave(run: Run, leave: () => Promise<unknown>): Promise<void> {
    const since = performance.now()
    const isFirst = !run.isLeaving
    run.isLeaving = true
    await this.settles(`${run.name} (${run.api}) to leave`, leave)
    if (isFirst) run.leftIn = performance.now() - since
    run.hasLeft = true
  }

  /** Waits until all running nodes have each other as members, and none that has left. */
  agree(): Promise<void> {
    const agrees = async (run: Run): Promise<boolean> => {
      const names = (await run.members()).map(({ name }) => name)
      return this.runs.every((each) =>
        each.isLeaving ? !each.hasLeft || !names.includes(each.name) : names.includes(each.name)
      )
    }
    return this.until("the nodes to agree about their members", async () =>
      (await Promise.all(this.running.map(agrees))).every(Boolean)
    )
  }
}
