import { limits, presets } from "@gc/core/protocol"
import type { Measurement, Run, Scenario } from "../run.ts"
import type { Host } from "../world.ts"
import { chaos } from "./chaos.ts"
import { overlaps } from "./overlaps.ts"
import { blink } from "./partitions.ts"
import { expectDown, lose } from "./watching.ts"

/** The detectors that these scenarios compare. */
export const detectors = ["lan", "quick"] as const

type Detector = (typeof detectors)[number]

/** A cluster in which each node watches all others, and ones with a ring. */
const plan: Scenario["plan"] = { short: { 10: 2, 20: 1 }, default: { 10: 5, 20: 2 }, long: { 10: 20, 50: 2 } }

const noDown = (): ReadonlyArray<Measurement> => [{ name: "false Down", total: 0 }]

const noEarlyDown: Measurement = { name: "early Down", total: 0 }

/** Removes a machine. A `Down` is early before one of the nodes that watch it has had `silence` milliseconds without a byte. */
const loseMachine = (run: Run, victim: Host, silence: number): void => {
  lose(run, [victim])
  const silences = run.world.nodes.flatMap(({ clock, state }) => {
    const isWatcher = state.ring?.places?.watched.has(victim.name) !== false
    return isWatcher ? clock - (state.members.get(victim.name)?.heardAt ?? clock) : []
  })
  // Reports round the silence up to a millisecond.
  const afterSilence = run.since - Math.max(...silences) + silence - 1
  // In a ring, another node may happen to probe the member just after the fault. It has D − heartbeat to reply to that.
  const afterProbe = run.since + presets.lan.downAfter - presets.lan.heartbeat - 1
  const earliest = run.size > limits.ringFrom ? Math.min(afterSilence, afterProbe) : afterSilence
  run.world.runFor(8_000)
  expectDown(run, [victim])
  run.measure(
    "early Down",
    run.count("Down", ({ at }) => at < earliest)
  )
}

const gone = (detector: Detector): Scenario => ({
  name: "gone",
  title: "a machine is gone: every survivor's Down",
  measurements: () => [{ name: "Down", max: detector === "quick" ? 4_300 : 6_600 }, ...noDown(), noEarlyDown],
  plan: { short: { 3: 5, 10: 5, 20: 2 }, default: { 3: 20, 10: 20, 50: 2 }, long: { 3: 100, 10: 100, 50: 5 } },
  run: (run) => {
    run.form()
    // The machine is lost at any point between two rounds of routine probes.
    run.world.runFor(10_000 * run.world.random.next())
    const [victim] = run.pick(1) as [Host]
    loseMachine(run, victim, detector === "quick" ? 4_000 : 6_000)
  }
})

/** Causes a fault repeatedly, each time with a whole mesh, and counts every `Down` as false. */
const repeat = (run: Run, rounds: number, fault: () => void): void => {
  run.form()
  run.now(() => undefined)
  for (let round = 0; round < rounds; round++) {
    fault()
    run.world.runFor(7_000 + 1_000 * run.world.random.next())
    run.quiet()
  }
  run.countFalse("false Down", "Down")
}

const outage = (ms: number, isTolerated: boolean): Scenario => ({
  name: `outage${ms / 1_000}`,
  title: `a live node has no network for ${ms / 1_000} s, repeatedly`,
  measurements: isTolerated ? noDown : () => [{ name: "false Down", shown: "total" }],
  plan,
  run: (run) =>
    repeat(run, 4, () => {
      const [{ index }] = run.pick(1) as [Host]
      run.world.network.blackhole(index)
      run.world.runFor(ms)
      run.world.network.heal()
    })
})

const pause = (run: Run, { node }: Host, ms: number): void => {
  if (node === undefined || node.paused) return
  node.pause()
  run.world.after(ms, () => node.resume())
}

interface Pauses {
  /** The length of a pause in milliseconds, from a random number below 1. */
  readonly length: (random: number) => number
  readonly interval: number
  /** The share of the nodes that pause together. Default: one node. */
  readonly share?: number
  readonly loss?: number
}

const pauses = (name: string, title: string, { interval, length, loss = 0, share = 0 }: Pauses): Scenario => ({
  name,
  title,
  measurements: noDown,
  plan,
  run: (run) => {
    const { world } = run
    run.form()
    run.now(() => (world.network.loss = loss))
    while (world.now - run.since < 1_200_000 / run.size) {
      for (const host of run.pick(Math.max(1, share * run.size))) pause(run, host, length(world.random.next()))
      world.runFor(interval * (0.5 + world.random.next()))
    }
    world.runFor(7_000)
    run.countFalse("false Down", "Down")
  }
})

const firewalled: Scenario = {
  name: "firewalled",
  title: "a firewall drops all connections to a node, which dials the others and pauses for 4.5 s",
  measurements: noDown,
  plan,
  run: (run) => {
    const [host] = run.pick(1) as [Host]
    run.world.network.dropSyn(host.index)
    repeat(run, 3, () => pause(run, host, 4_500))
  }
}

const cutFromSome: Scenario = {
  name: "cut-from-some",
  title: "the packets of a live node to a third of the others are lost, among them three that watch it",
  measurements: noDown,
  plan,
  run: (run) => {
    run.form()
    const [{ index }] = run.pick(1) as [Host]
    run.now(() => {
      // Instances are in the order of the hosts, and so is the ring.
      for (let back = 1; back <= Math.max(3, run.size / 3); back++)
        run.world.network.cutOneWay(index, (index - back + run.size) % run.size)
    })
    run.world.runFor(5_000)
    run.countFalse("false Down", "Down")
    run.world.network.heal()
    run.quiet()
  }
}

const withDetector = (detector: Detector, scenario: Scenario): Scenario => ({
  ...scenario,
  name: `${scenario.name}-${detector}`,
  title: `${scenario.title} (${detector})`,
  node: { figures: presets[detector] }
})

/** The same faults for each detector, in the same order. */
export const faultsFor = (detector: Detector): ReadonlyArray<Scenario> =>
  [
    gone(detector),
    { ...blink, plan: { ...plan, default: { ...plan.default, 50: 2, 200: 1 } } },
    outage(2_000, true),
    outage(2_500, true),
    outage(3_000, detector === "lan"),
    outage(4_000, false),
    pauses("pauses", "event loops pause for 3 to 4.9 s, often several at a time", {
      length: (random) => 3_000 + 1_900 * random,
      interval: 2_000
    }),
    pauses("pauses-loss20", "event loops pause for 2 s, under 20 % loss", {
      length: () => 2_000,
      interval: 3_000,
      loss: 0.2
    }),
    pauses("busy", "most nodes wait up to 1.5 s for a processor", {
      length: (random) => 1_500 * random,
      interval: 700,
      share: 0.7
    }),
    firewalled,
    cutFromSome,
    ...overlaps
  ].map((scenario) => withDetector(detector, scenario))

const mixed: Scenario = {
  name: "mixed-quick",
  title: "nodes with quick and with lan: none is down after 3 s without network unless both have quick",
  measurements: () => [{ name: "Down", max: 6_600 }, ...noDown(), noEarlyDown],
  plan,
  run: (run) => {
    const { world } = run
    const isQuick = (index: number): boolean => index % 5 > 1
    world.figuresOf = ({ index }) => (isQuick(index) ? presets.quick : presets.lan)
    run.form()
    for (const { index } of run.pick(5)) {
      run.now(() => world.network.blackhole(index))
      world.runFor(3_000)
      world.network.heal()
      world.runFor(7_000)
      run.measure(
        "false Down",
        run.count("Down", ({ reporter, subject }) => !isQuick(reporter) || !isQuick(subject))
      )
      run.quiet()
    }
    world.runFor(3_000)
    loseMachine(run, world.hosts[1] as Host, 6_000)
  }
}

export const ofDetectors: ReadonlyArray<Scenario> = [
  ...detectors.flatMap(faultsFor),
  mixed,
  withDetector("quick", {
    ...chaos,
    plan: { short: { 5: 10, 20: 1 }, default: { 5: 50, 20: 3 }, long: { 5: 500, 20: 20 } }
  })
]
