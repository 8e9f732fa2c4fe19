import type { Run, Scenario } from "../run.ts"
import type { Host } from "../world.ts"

/** Small clusters, in which each node watches all others, and larger ones, in which four members watch each node. */
const plan: Scenario["plan"] = {
  short: { 10: 5, 20: 10 },
  default: { 20: 10, 50: 2, 200: 1 },
  long: { 10: 50, 20: 50, 50: 10, 200: 1 }
}

/** For scenarios that need no large cluster. */
const small: Scenario["plan"] = { ...plan, default: { 20: 10, 50: 2 } }

/**
 * The maximum time until both ends notice that their link is dead in one or both directions, without any other fault.
 */
export const deadLinkBound = (size: number, oneWay: boolean): number => (size <= 16 ? 8_000 : oneWay ? 28_000 : 17_000)

/** Removes machines without a sign, as a loss of power does. */
export const lose = (run: Run, victims: ReadonlyArray<Host>): void =>
  run.now(() => {
    for (const victim of victims) {
      run.world.network.blackhole(victim.index)
      run.world.kill(victim)
    }
  })

/** Expects one `Down` from each live node for each dead one, and none for any other. */
export const expectDown = (run: Run, victims: ReadonlyArray<Host>): void => {
  const dead = new Set(victims.map(({ index }) => index))
  const found = run.measureEvents("Down", "Down", dead)
  const due = (run.size - dead.size) * dead.size
  run.expect(found === due, `${found} Down instead of ${due}`)
  run.countFalse("false Down", "Down", dead)
}

const pair: Scenario = {
  name: "pair",
  title: "two live nodes cannot reach each other for a minute: both Unreachable",
  measurements: (size) => [
    { name: "Unreachable", max: deadLinkBound(size, false) },
    { name: "Down", total: 0 }
  ],
  plan: small,
  run: (run) => {
    run.form()
    const [one, other] = run.pick(2)
    if (one === undefined || other === undefined) return
    run.now(() => run.world.network.cut(one.index, other.index))
    run.world.runFor(60_000)
    const found = run.measureEvents("Unreachable", "Unreachable", new Set([one.index, other.index]))
    run.expect(found === 2, `${found} Unreachable instead of 2`)
    run.countFalse("Down", "Down")
    run.world.network.heal()
    run.quiet()
  }
}

const block: Scenario = {
  name: "watchers",
  title: "silent death of a node and of the four that watch it, at once: every survivor's Down",
  measurements: () => [
    { name: "Down", max: 7_000 },
    { name: "false Down", total: 0 }
  ],
  plan,
  run: (run) => {
    run.form()
    const { hosts } = run.world
    const [{ index }] = run.pick(1) as [Host]
    // Instances are in the order of the hosts, and so is the ring.
    const victims = [0, 1, 2, 3, 4].map((back) => hosts[(index - back + run.size) % run.size] as Host)
    lose(run, victims)
    run.world.runFor(12_000)
    expectDown(run, victims)
    run.world.network.heal()
    for (const victim of victims) run.world.start(victim)
    run.quiet()
  }
}

const cutOff: Scenario = {
  name: "cut-off",
  title: "half of the nodes are cut off from the others: each side's Down of the other side",
  measurements: () => [
    { name: "Down", max: 7_000 },
    { name: "false Down", total: 0 }
  ],
  plan,
  run: (run) => {
    run.form()
    const side = new Map(run.pick(run.size).map(({ index }, place) => [index, place % 2]))
    const sideOf = (host: number): number => side.get(host) ?? 0
    run.now(() => run.world.network.partition(sideOf))
    run.world.runFor(12_000)
    let found = 0
    for (const { at, reporter, subject, tag } of run.events) {
      if (tag !== "Down" || sideOf(reporter) === sideOf(subject)) continue
      run.measure("Down", at - run.since)
      found++
    }
    const half = run.size >> 1
    run.expect(found === 2 * half * (run.size - half), `${found} Down between the halves`)
    run.measure(
      "false Down",
      run.count("Down", ({ reporter, subject }) => sideOf(reporter) === sideOf(subject))
    )
    run.world.network.heal()
    run.quiet()
  }
}

const afterPause: Scenario = {
  name: "death-after-pause",
  title: "a machine with 8 nodes pauses for 3 s, and a second later another node dies silently: every survivor's Down",
  measurements: () => [
    { name: "Down", max: 7_000 },
    { name: "false Down", total: 0 }
  ],
  plan: { ...small, short: { 20: 3 } },
  run: (run) => {
    run.form()
    const [victim, ...slow] = run.pick(9) as [Host, ...Array<Host>]
    for (const { node } of slow) node?.pause()
    run.world.runFor(3_000)
    for (const { node } of slow) node?.resume()
    run.world.runFor(1_000)
    lose(run, [victim])
    run.world.runFor(12_000)
    expectDown(run, [victim])
  }
}

export const watching: ReadonlyArray<Scenario> = [pair, block, afterPause, cutOff]
