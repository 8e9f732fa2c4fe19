/** Judges a history, line by line. It reads no clock and no file, and forgets what is older than some minutes. */
import { faultKinds, type Id, kindsWithVictim, type Line } from "../history.ts"
import { calls } from "./calls.ts"
import { guests } from "./guests.ts"
import { healing } from "./healing.ts"
import { leaks } from "./leaks.ts"
import { mailing } from "./mailing.ts"
import { members } from "./members.ts"
import { messages } from "./messages.ts"
import { presence } from "./presence.ts"
import type { Court, Rule } from "./rule.ts"
import { streams } from "./streams.ts"
import { topics } from "./topics.ts"
import { entities, job, schedule } from "./work.ts"
import { World } from "./world.ts"

export interface Verdict {
  readonly counts: Readonly<Record<string, number>>
  /** The counts that have to be above 0. */
  readonly required: ReadonlyArray<string>
  readonly violations: number
  /** The first violations. */
  readonly examples: ReadonlyArray<string>
}

const maxExamples = 20

const bothWays = (guest: string, ...kinds: ReadonlyArray<string>): ReadonlyArray<string> =>
  kinds.flatMap((what) => [`${guest}: ${what} from it`, `${guest}: ${what} to it`])

/** The counts that must be above 0 in each run. */
const always = [
  "nodes at the start",
  "faults",
  "recoveries",
  "messages by channel",
  "messages by socket.io",
  "messages by topic",
  "calls answered",
  "states of presence",
  "starts of the job",
  "runs of the schedule",
  "runs of the mailing: stored",
  "runs of the mailing: failed",
  "calls of entities",
  "items of streams",
  "streams: complete",
  "streams: thrown",
  "streams: abandoned",
  ...bothWays("last release", "messages", "topics", "calls"),
  ...bothWays("Bun", "messages", "topics", "calls", "streamed calls")
]

/** More such counts, for runs of `longMinutes` or longer. */
const inLongRuns = [
  ...faultKinds.map((kind) => `faults: ${kind}`),
  ...kindsWithVictim.map((kind) => `Bun: hit by ${kind}`),
  "streams: broken after some items",
  "events Down",
  "losses of topics",
  "checks for leaks"
]

/** More such counts, for runs that retire the seeds and keep a node busy. */
const withLastingFaults = [
  "without the seeds: members found again",
  "without the seeds: recoveries",
  "busy node: blocks",
  "busy node: ends that it reported",
  "busy node: recoveries"
]

const longMinutes = 20

const rules = [
  members,
  healing,
  messages("channel"),
  messages("socket.io"),
  topics,
  calls,
  streams,
  presence,
  job,
  schedule,
  mailing,
  entities,
  leaks,
  guests
]

export class Checker {
  /** Whether each process, and then the cluster, has shown all that the rules ask for since the faults ended. */
  hasRecovered = false
  readonly #world = new World()
  readonly #rules: ReadonlyArray<Rule>
  readonly #counts = new Map<string, number>()
  readonly #examples: Array<string> = []
  readonly #onViolation: (violation: string) => void
  readonly #waiting: Array<Parameters<Court["checkLater"]>> = []
  /** The processes that have yet to recover. `undefined` while faults last. */
  #recovering: Set<Id> | undefined
  #plan: Extract<Line, { is: "plan" }> = { is: "plan", at: 0, seed: 0, minutes: 0 }
  #checks = 0
  #violations = 0
  #isFinished = false

  constructor(onViolation: (violation: string) => void = () => {}) {
    this.#onViolation = onViolation
    const court: Court = {
      world: this.#world,
      count: (what, amount) => this.#count(what, amount),
      check: (holds, at, violation) => this.#check(holds, at, violation),
      checkLater: (...check) => void this.#waiting.push(check)
    }
    this.#rules = rules.map((rule) => rule(court))
  }

  /** Whether a process has ended before it recovered, so that waiting is of no use. */
  get hasLostProcess(): boolean {
    return [...(this.#recovering ?? [])].some((id) => this.#world.isDead(id))
  }

  read(line: Line): void {
    this.#world.read(line)
    for (const rule of this.#rules) rule.read(line)
    switch (line.is) {
      case "plan":
        this.#plan = line
        return
      case "fault":
        this.#count("faults")
        return this.#count(`faults: ${line.kind}`)
      case "healed":
        this.hasRecovered = false
        this.#recovering = new Set(this.#world.live.map(({ id }) => id))
        return
      case "pulse":
      case "ended":
        this.#follow(line.by)
        return this.#checkWaiting()
      case "deadline":
        this.#check(this.hasRecovered, line.at, `recovery: still missing: ${this.#lacks().slice(0, 12).join("; ")}`)
        if (!this.#counts.has("nodes at the start")) this.#count("nodes at the start", this.#world.live.length)
        if (this.hasRecovered) this.#count("recoveries")
        this.#recovering = undefined
        return
      case "finished":
        this.#isFinished = true
    }
  }

  /** Judges the history as a whole. Call it once, after the last line. */
  verdict(): Verdict {
    const { at, hasLastingFaults = false, minutes } = this.#plan
    this.#check(this.#isFinished && this.#waiting.length === 0, at, "too little: the run has not finished")
    const required = [
      ...(minutes >= longMinutes ? inLongRuns : []),
      ...(hasLastingFaults ? withLastingFaults : []),
      ...always
    ]
    const countOf = (what: string): number => this.#counts.get(what) ?? 0
    for (const what of required) this.#check(countOf(what) > 0, at, `too little: no ${what}`)
    const others = [...this.#counts.keys()].filter((what) => !required.includes(what)).toSorted()
    const counts = {
      ...Object.fromEntries([...others, ...required].map((what) => [what, countOf(what)])),
      checks: this.#checks
    }
    return { counts, required, violations: this.#violations, examples: this.#examples }
  }

  #count(what: string, amount = 1): void {
    this.#counts.set(what, (this.#counts.get(what) ?? 0) + amount)
  }

  #check(holds: boolean, at: number, violation: string): void {
    this.#checks++
    if (holds) return
    const text = `${violation} (at ${at}, after ${((at - this.#plan.at) / 1_000).toFixed(1)} s)`
    if (this.#violations++ < maxExamples) this.#examples.push(text)
    this.#onViolation(text)
  }

  #checkWaiting(): void {
    while (this.#waiting[0] !== undefined && this.#world.isKnownUntil(this.#waiting[0][1])) {
      const [holds, at, violation] = this.#waiting[0]
      this.#waiting.shift()
      this.#check(holds(), at, violation)
    }
  }

  #lacksAt(id: Id): ReadonlyArray<string> {
    const process = this.#world.processes.get(id)
    if (process === undefined || this.#world.isDead(id)) return ["its process"]
    return this.#rules.flatMap((rule) => rule.lacksAt?.(process) ?? [])
  }

  #lacks(): ReadonlyArray<string> {
    return [
      ...this.#rules.flatMap((rule) => rule.lacks?.() ?? []),
      ...[...(this.#recovering ?? [])].map((id) => `at ${id} ${this.#lacksAt(id).join(", ")}`)
    ]
  }

  #follow(id: Id): void {
    if (this.#recovering === undefined || this.hasRecovered) return
    if (this.#lacksAt(id).length === 0) this.#recovering.delete(id)
    this.hasRecovered = this.#recovering.size === 0 && this.#lacks().length === 0
  }
}
