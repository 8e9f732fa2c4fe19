import type { NodeOptions } from "@gc/core/protocol"
import type { Protocol, ReportedEvent } from "./types.ts"
import { type Host, World } from "./world.ts"

/** A measurement of a scenario with its bounds, times in milliseconds. `total` limits a count over the whole run. */
export interface Measurement {
  readonly name: string
  readonly p50?: number
  readonly p99?: number
  readonly max?: number
  readonly total?: number
  /** Shown without a bound: as a count, or as values. */
  readonly shown?: "total" | "values"
}

export interface Scenario {
  readonly name: string
  /** The row of GC/1 section 8 that it shows. */
  readonly title: string
  readonly measurements: (size: number) => ReadonlyArray<Measurement>
  readonly node?: Partial<NodeOptions>
  /** Whether it has no faults, so that every `Down` is false. */
  readonly faultless?: boolean
  /** The number of seeds for each number of nodes. */
  readonly plan: Readonly<Record<"short" | "default" | "long", Readonly<Record<number, number>>>>
  readonly run: (run: Run) => void
}

/** The result of one run. */
export interface Outcome {
  readonly scenario: string
  readonly size: number
  readonly seed: number
  readonly samples: Readonly<Record<string, ReadonlyArray<number>>>
  readonly problems: ReadonlyArray<string>
  readonly hash: string
  readonly events: number
  readonly nodeHours: number
  /** Real time, in milliseconds. */
  readonly tookMs: number
}

/** The maximum time until every view equals the truth, after the last fault. */
const quietTime = 40_000

/** One run: a world, and its measurements. */
export class Run {
  readonly world: World
  readonly size: number
  readonly problems: Array<string> = []
  readonly samples: Record<string, Array<number>> = {}
  /** When the last fault began. */
  since = 0

  constructor(protocol: Protocol, scenario: Scenario, size: number, seed: number) {
    this.size = size
    this.world = new World({ protocol, seed, size, ...(scenario.node !== undefined && { node: scenario.node }) })
  }

  /** Starts all nodes within a second, and waits until the mesh is complete and the lists of peers are exchanged. */
  form(): void {
    this.world.startAll(1_000)
    if (this.world.runUntil(() => this.world.isWhole(), 60_000) === Infinity) this.fail("the mesh did not form in 60 s")
    this.world.runFor(6_000)
  }

  /** Causes a fault. Later measurements count from this moment. */
  now(happens: () => void): void {
    this.world.runFor(1_000 * this.world.random.next())
    this.world.log.keep()
    this.since = this.world.now
    happens()
  }

  get events(): ReadonlyArray<ReportedEvent> {
    return this.world.log.kept
  }

  measure(name: string, value: number): void {
    this.samples[name] ??= []
    this.samples[name].push(value)
  }

  /** Measures when each node published this event about one of the subjects. */
  measureEvents(name: string, tag: ReportedEvent["tag"], subjects: ReadonlySet<number>): number {
    let found = 0
    for (const event of this.events) {
      if (event.tag !== tag || !subjects.has(event.subject)) continue
      this.measure(name, event.at - this.since)
      found++
    }
    return found
  }

  count(tag: ReportedEvent["tag"], which: (event: ReportedEvent) => boolean = () => true): number {
    let found = 0
    for (const event of this.events) if (event.tag === tag && which(event)) found++
    return found
  }

  /** Counts false events: those about nodes that are not subjects. */
  countFalse(name: string, tag: ReportedEvent["tag"], subjects: ReadonlySet<number> = new Set()): void {
    this.measure(
      name,
      this.count(tag, ({ subject }) => !subjects.has(subject))
    )
  }

  fail(problem: string): void {
    if (this.problems.length < 20) this.problems.push(problem)
  }

  expect(holds: boolean, problem: string): void {
    if (!holds) this.fail(problem)
  }

  /** Waits, without further faults, until every view equals the truth, which must happen within 40 s. */
  quiet(groupOf?: (host: number) => number): number {
    const took = this.world.runUntil(() => this.world.isWhole(groupOf), quietTime, 500)
    if (took === Infinity) {
      const wrong = this.world.wrongViews(groupOf)
      this.fail(`after 40 s of quiet ${wrong.length} views are wrong: ${wrong.slice(0, 3).join("; ")}`)
    }
    for (const node of this.world.nodes) this.world.invariants.audit(node, this.world.now)
    return took
  }

  /** A random selection of hosts. */
  pick(count: number): ReadonlyArray<Host> {
    const pool = [...this.world.hosts]
    for (let index = pool.length - 1; index > 0; index--) {
      const other = Math.floor(this.world.random.next() * (index + 1))
      const moved = pool[index] as Host
      pool[index] = pool[other] as Host
      pool[other] = moved
    }
    return pool.slice(0, Math.min(count, pool.length))
  }
}

/** Runs a scenario once. The seed decides everything. */
export const runScenario = (protocol: Protocol, scenario: Scenario, size: number, seed: number): Outcome => {
  const began = performance.now()
  const run = new Run(protocol, scenario, size, seed)
  try {
    scenario.run(run)
  } catch (error) {
    run.fail(`it threw ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`)
  }
  const { invariants, log, now } = run.world
  return {
    scenario: scenario.name,
    size,
    seed,
    samples: run.samples,
    problems: [...run.problems, ...invariants.broken.slice(0, 10)],
    hash: log.hash,
    events: log.size,
    nodeHours: (size * now) / 3_600_000,
    tookMs: performance.now() - began
  }
}
