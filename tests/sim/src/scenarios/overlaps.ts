import type { Run, Scenario } from "../run.ts"
import type { Host } from "../world.ts"

/**
 * The longest pause in these scenarios: D − heartbeat, less a round trip. It is longer than the pause that gc promises to
 * tolerate, which leaves room for slow networks.
 */
const tolerated = 4_900

/** Faults that overlap. It records them, so that each `Down` can be judged. */
class Faults {
  readonly run: Run
  /** The instances that have ended, or have paused for longer than is tolerated. */
  readonly excused = new Set<string>()
  readonly #until: number

  constructor(run: Run, lasts: number) {
    this.run = run
    this.#until = run.world.now + lasts
  }

  between(least: number, most: number): number {
    return least + (most - least) * this.run.world.random.next()
  }

  /** Repeats a fault after each gap, until the time is over. The fault returns its length. */
  repeat(gap: () => number, fault: () => number): void {
    const { world } = this.run
    const next = (after: number): void => world.after(after + gap(), () => world.now < this.#until && next(fault()))
    next(0)
  }

  /** Gaps without memory, with this mean. */
  every(mean: number): () => number {
    return () => -mean * Math.log(1 - this.run.world.random.next())
  }

  pause(hosts: ReadonlyArray<Host>, ms: number): number {
    const { world } = this.run
    for (const { node } of hosts) {
      if (node === undefined || node.paused) continue
      if (ms > tolerated) this.excused.add(node.state.self.instance)
      node.pause()
      world.after(ms, () => node.resume())
    }
    return ms
  }

  /** Takes the power from hosts, and starts them again after 12 s. */
  lose(hosts: ReadonlyArray<Host>): number {
    const { world } = this.run
    for (const host of hosts) {
      this.excused.add(host.node?.state.self.instance ?? "")
      world.network.blackhole(host.index)
      world.kill(host)
    }
    world.after(12_000, () => {
      for (const host of hosts) world.forgetStreams(host)
      world.network.heal()
      for (const host of hosts) world.start(host)
    })
    return 12_000
  }

  /** Each node pauses once in five minutes, for 1 s to `tolerated`. */
  pauseEach(): void {
    for (const host of this.run.world.hosts)
      this.repeat(this.every(300_000), () => this.pause([host], this.between(1_000, tolerated)))
  }

  /** Machines with 8 nodes each, or 16 in a large cluster. Instances are random, so they are anywhere in the ring. */
  machines(): ReadonlyArray<ReadonlyArray<Host>> {
    const { size } = this.run
    const [all, each] = [this.run.pick(size), size < 100 ? 8 : 16]
    return Array.from({ length: Math.ceil(size / each) }, (_, index) => all.slice(index * each, (index + 1) * each))
  }

  /** The events about incarnations that have neither ended nor paused for too long. */
  wrong(tag: "Down" | "Unreachable"): Run["events"] {
    return this.run.events.filter((event) => event.tag === tag && !this.excused.has(event.instance))
  }
}

/** A quarter of the nodes, at most 32, pause in step, again and again. */
const inStep = (faults: Faults, ms: number, gaps: ReadonlyArray<number>): void => {
  const hosts = faults.run.pick(Math.min(32, faults.run.size >> 2))
  let round = 0
  faults.repeat(
    () => gaps[round++ % gaps.length] as number,
    () => faults.pause(hosts, ms)
  )
}

/** The faults by name, with their titles. */
const overlapping: Readonly<Record<string, readonly [title: string, begin: (faults: Faults) => void]>> = {
  "rare-pauses": ["each node pauses once in five minutes, for 1 to 4.9 s", (faults) => faults.pauseEach()],
  throttled: [
    "a tenth of the nodes runs for 0.1 s, and then waits up to 4.9 s",
    (faults) => {
      for (const host of faults.run.pick(Math.ceil(faults.run.size / 10)))
        faults.repeat(
          () => 100,
          () => faults.pause([host], faults.between(0, tolerated))
        )
    }
  ],
  "pause-and-death": [
    "a machine is lost, and within 3 s another node pauses for 3 to 4.9 s",
    (faults) =>
      faults.repeat(
        () => 8_000,
        () => {
          const [dead, slow] = faults.run.pick(2) as [Host, Host]
          const ms = faults.between(3_000, tolerated)
          faults.run.world.after(faults.between(0, 3_000), () => faults.pause([slow], ms))
          return faults.lose([dead])
        }
      )
  ],
  "noisy-hosts": [
    "each machine, with 8 or 16 nodes, pauses once a minute, for 1 to 4.9 s",
    (faults) => {
      for (const hosts of faults.machines())
        faults.repeat(faults.every(60_000), () => faults.pause(hosts, faults.between(1_000, tolerated)))
    }
  ],
  "host-dies": [
    "a machine with 8 or 16 nodes is lost, and within 3 s another one pauses for 3 to 4.9 s",
    (faults) =>
      faults.repeat(
        () => 8_000,
        () => {
          const [dead = [], slow = []] = faults.machines()
          const ms = faults.between(3_000, tolerated)
          faults.run.world.after(faults.between(0, 3_000), () => faults.pause(slow, ms))
          return faults.lose(dead)
        }
      )
  ],
  "in-step": [
    "a quarter of the nodes pauses for 4,096 ms, with gaps of 1 ms to 4 s",
    (faults) => inStep(faults, 4_096, [1, 4, 16, 64, 256, 1_024, 4_096])
  ],
  "in-step-long": [
    "the same for 8,192 ms: none of the others is down",
    (faults) => inStep(faults, 8_192, [1, 64, 1_024, 4_096])
  ],
  "rolling-pauses": [
    "a node restarts every 3 s, and each pauses once in five minutes",
    (faults) => {
      const { size, world } = faults.run
      const order = faults.run.pick(size)
      let turn = 0
      faults.pauseEach()
      faults.repeat(
        () => 1_000,
        () => {
          const host = order[turn++ % size] as Host
          faults.excused.add(host.node?.state.self.instance ?? "")
          world.leave(host)
          world.after(2_000, () => world.start(host))
          return 2_000
        }
      )
    }
  ]
}

/** Pauses that each are tolerated, at the same time as other faults. */
export const overlaps: ReadonlyArray<Scenario> = Object.entries(overlapping).map(([name, [title, begin]]) => ({
  name,
  title,
  measurements: () => [
    { name: "false Down", total: 0 },
    { name: "Unreachable", total: 0 }
  ],
  plan: { short: { 17: 1 }, default: { 16: 1, 17: 1, 50: 1 }, long: { 16: 5, 17: 5, 50: 2, 300: 1 } },
  run: (run) => {
    const lasts = Math.max(40_000, 2_500_000 / run.size)
    run.form()
    run.now(() => undefined)
    const faults = new Faults(run, lasts)
    begin(faults)
    run.world.runFor(lasts + 13_000)
    run.measure("false Down", faults.wrong("Down").length)
    run.measure("Unreachable", faults.wrong("Unreachable").length)
    run.quiet()
  }
}))
