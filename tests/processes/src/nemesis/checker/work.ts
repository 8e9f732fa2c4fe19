/** The job, each run of the schedule and each entity have one process, except where the pages say otherwise. */
import * as Quarantine from "@gc/core/unstable/Quarantine"
import { carts, type Id, runInterval } from "../history.ts"
import { aftermath, canSeparate, type Court, type Rule, longPause } from "./rule.ts"
import type { World } from "./world.ts"

/** The processes that run something, with one entry for each start. */
const runnersIn = (world: World) => {
  const runners = new Map<string, ReadonlyArray<Id>>()
  const of = (what: string) => (runners.get(what) ?? []).filter((id) => !world.isDead(id))
  return {
    of,
    set: (what: string, by: Id, runs: boolean) => {
      const all = of(what)
      runners.set(what, runs ? [...all, by] : all.filter((_, index) => index !== all.indexOf(by)))
    }
  }
}

/**
 * Returns a later check of whether two processes had a reason to both lead: the network separated them, one stood still, or they have
 * only just met. A suspected or unreachable member keeps its job, and so does a busy one.
 */
const divisionOf = (world: World, [one, other]: readonly [Id, Id], since: number, at: number): (() => boolean) => {
  const absences = [world.absence(one, other), world.absence(other, one)].filter(({ to }) => to >= since - aftermath)
  // A division lasts until the two have dialled again, so its cause can be older.
  const from = Math.min(since, ...absences.map((absence) => absence.from)) - aftermath
  return () =>
    from === -Infinity ||
    canSeparate(world, [one, other], from, at) ||
    [one, other].some((id) => world.lag(id, from, at, "without blocks") >= longPause)
}

/** Checks that two processes were divided, or that one ends. A process that repeats its own run must have yielded to any other. */
const checkDivided = ({ checkLater, world }: Court, pair: [Id, Id], since: number, at: number, violation: string) => {
  const [by, before] = pair
  const leaves = pair.some((id) => world.isDead(id) || world.processes.get(id)?.signal !== undefined)
  const rivals = by === before ? world.live.filter(({ id, isFull }) => id !== by && isFull) : [{ id: before }]
  const divisions = rivals.map(({ id }) => divisionOf(world, [by, id], since, at))
  checkLater(() => leaves || divisions.some((isDivided) => isDivided()), at, violation)
}

export const job = (court: Court): Rule => {
  const runners = runnersIn(court.world)
  /** When each process that hasn't stopped the job began it, since the job was last healthy. */
  const unstopped = new Map<Id, number>()
  let now = 0
  /** Whether gc may be pausing the job, because processes have died in a row while they ran it. */
  const mayBePaused = (): boolean => {
    const { processes } = court.world
    const deaths = [...unstopped.keys()].map((id) => processes.get(id)?.endedAt ?? now)
    return (
      deaths.length >= 2 &&
      now - Math.max(...deaths) < 1.5 * Quarantine.quarantineAfter(deaths.length, false) + aftermath
    )
  }
  return {
    read: (line) => {
      now = line.at
      if (line.is === "pulse" && now - (unstopped.get(line.by) ?? now) > Quarantine.healthyAfter + aftermath) {
        for (const id of unstopped.keys()) if (id !== line.by) unstopped.delete(id)
      }
      if (line.is !== "runs" || line.what !== "job") return
      const { at, by, runs } = line
      if (runs) unstopped.set(by, at)
      else unstopped.delete(by)
      if (runs) {
        court.count("starts of the job")
        for (const other of runners.of("job")) {
          court.count("starts of the job beside another")
          const violation = `job: ${by} started it while ${other} ran it`
          if (other === by) court.check(false, at, violation)
          else checkDivided(court, [by, other], at, at, violation)
        }
      }
      runners.set("job", by, runs)
    },
    lacks: () => {
      const all = runners.of("job")
      return all.length === 1 || (all.length === 0 && mayBePaused())
        ? []
        : [`one runner of the job, not [${all.join(", ")}]`]
    }
  }
}

export const schedule = (court: Court): Rule => {
  let last: { readonly at: number; readonly by: Id; readonly due: number } | undefined
  let hasRun = false
  return {
    read: (line) => {
      if (line.is === "healed") hasRun = false
      if (line.is !== "due") return
      const { at, by, due } = line
      if (last !== undefined && due <= last.due) {
        court.count("runs of the schedule repeated")
        return checkDivided(court, [by, last.by], last.at, at, `schedule: ${by} repeated the run ${due}`)
      }
      court.count("runs of the schedule")
      const expected = last === undefined ? due : last.due + runInterval
      court.check(due === expected, at, `schedule: ${by} skipped the run ${expected}`)
      last = line
      hasRun = true
    },
    lacks: () => (hasRun ? [] : ["a run of the schedule"])
  }
}

export const entities = ({ checkLater, count, world }: Court): Rule => {
  const runners = runnersIn(world)
  const answered = new Set<string>()
  return {
    read: (line) => {
      if (line.is === "healed") answered.clear()
      if (line.is === "answered") {
        count("calls of entities")
        answered.add(line.cart)
      }
      if (line.is !== "runs" || line.what === "job") return
      const { at, by, runs, what } = line
      if (runs) {
        count("starts of entities")
        for (const other of runners.of(what)) {
          count("starts of entities beside another")
          // Only a process that stood still may run an entity whose shard another one has.
          const stoodStill = () => [by, other].some((id) => world.lag(id, at - aftermath, at) >= longPause)
          checkLater(() => other !== by && stoodStill(), at, `entities: ${by} started ${what} while ${other} ran it`)
        }
      }
      runners.set(what, by, runs)
    },
    lacks: () => [
      ...carts.filter((cart) => !answered.has(cart)).map((cart) => `an answer of ${cart}`),
      ...carts.filter((cart) => runners.of(cart).length > 1).map((cart) => `one runner of ${cart}`)
    ]
  }
}
