import type { Run, Scenario } from "../run.ts"
import type { Host } from "../world.ts"
import { sparse } from "./plans.ts"

/**
 * Restarts each host in turn. Measures the time from listening until all others have published `Up` of the new
 * incarnation.
 */
const rolling = (run: Run, restart: (host: Host) => void, hosts: ReadonlyArray<Host>): void => {
  run.form()
  for (const host of hosts) {
    run.now(() => restart(host))
    run.since = run.world.now
    run.world.runFor(3_000)
    const instance = host.node?.state.self.instance
    let ups = 0
    for (const event of run.events) {
      if (event.tag !== "Up" || event.subject !== host.index) continue
      run.expect(event.instance === instance, `Up of an old incarnation of ${host.name}`)
      run.measure("Up", event.at - run.since)
      ups++
    }
    run.expect(ups === run.size - 1, `${ups} Up of the new incarnation of ${host.name} instead of ${run.size - 1}`)
    run.measure(
      "Down of others",
      run.count("Down", ({ subject }) => subject !== host.index)
    )
    const downs = run.count("Down", ({ subject }) => subject === host.index)
    const lefts = run.count("Left", ({ subject }) => subject === host.index)
    run.expect(downs + lefts === run.size - 1, `${downs} Down and ${lefts} Left of the old incarnation of ${host.name}`)
  }
  run.quiet()
}

const measurements: Scenario["measurements"] = () => [
  { name: "Up", max: 1_500 },
  { name: "Down of others", total: 0 }
]

const killed = (run: Run, host: Host, downtime: number): void => {
  run.world.kill(host)
  run.world.runFor(downtime)
}

const plan: Scenario["plan"] = {
  short: { 10: 1 },
  default: { 10: 10, 30: 3, 50: 1 },
  long: { 10: 50, 30: 20, 50: 5 }
}

const restart: Scenario = {
  name: "restart",
  title: "rolling restart by SIGKILL: Down(old), Up(new) after it listens",
  measurements,
  plan,
  run: (run) =>
    rolling(
      run,
      (host) => {
        killed(run, host, 300 * run.world.random.next())
        run.world.start(host)
      },
      run.pick(30)
    )
}

const graceful: Scenario = {
  name: "restart-graceful",
  title: "rolling restart by SIGTERM: Left(old), Up(new) after it listens",
  measurements,
  plan,
  run: (run) =>
    rolling(
      run,
      (host) => {
        run.world.leave(host)
        run.world.runFor(500 + 300 * run.world.random.next())
        run.world.start(host)
      },
      run.pick(30)
    )
}

const moved: Scenario = {
  name: "restart-moved",
  title: "restarts at a new address",
  measurements,
  plan: sparse,
  run: (run) =>
    rolling(
      run,
      (host) => {
        killed(run, host, 300 * run.world.random.next())
        run.world.readdress(host)
        run.world.start(host)
      },
      run.pick(5)
    )
}

const clockBack: Scenario = {
  name: "restart-clock",
  title: "restarts with a clock that went back by an hour",
  measurements,
  plan: sparse,
  run: (run) =>
    rolling(
      run,
      (host) => {
        killed(run, host, 300 * run.world.random.next())
        host.clockOffset -= 3_600_000
        run.world.start(host)
      },
      run.pick(5)
    )
}

const unseen: Scenario = {
  name: "restart-unseen",
  title: "a machine that lost power restarts before the others notice",
  measurements: () => [
    { name: "Up", max: 5_000 },
    { name: "Down of others", total: 0 }
  ],
  plan: sparse,
  run: (run) =>
    rolling(
      run,
      (host) => {
        run.world.network.blackhole(host.index)
        run.world.kill(host)
        run.world.runFor(500 + 1_500 * run.world.random.next())
        run.world.forgetStreams(host)
        run.world.network.open(host.index)
        run.world.start(host)
      },
      run.pick(3)
    )
}

/**
 * Starts three incarnations of a node. The second one reaches only half of the mesh, and the other half does not notice
 * the end of the first.
 */
const threeIncarnations = (name: string, title: string, second: number, third: number): Scenario => ({
  name,
  title,
  measurements: () => [{ name: "whole again", max: 30_000 }],
  plan: sparse,
  run: (run) => {
    run.form()
    const [host] = run.pick(1)
    if (host === undefined) return
    for (let other = 0; other < run.size; other += 2) run.world.network.cut(host.index, other)
    run.world.kill(host)
    run.world.runFor(50)
    host.clockOffset = second
    run.world.start(host)
    run.world.runFor(500)
    run.world.kill(host)
    run.world.runFor(50)
    run.world.forgetStreams(host)
    run.world.network.heal()
    host.clockOffset = third
    run.now(() => run.world.start(host))
    run.measure("whole again", run.quiet())
  }
})

const hour = 3_600_000

/**
 * One half reports a conflict with the first incarnation to the third one. To the other half, the third is older than
 * the second.
 */
const clockAhead = threeIncarnations(
  "clock-ahead",
  "half of the mesh knows an incarnation whose clock was an hour ahead; for the other half, the one before seems alive",
  hour,
  0
)

/**
 * The third incarnation raises its generation for the half that knows the first one, and once more for the other half.
 */
const clockBehind = threeIncarnations(
  "clock-behind",
  "two incarnations have a clock that is an hour behind, and half of the mesh knows the first one",
  -hour,
  -hour
)

const crashLoop: Scenario = {
  name: "crash-loop",
  title: "a node dies and restarts every second for 30 s: time until the mesh is complete",
  measurements: () => [{ name: "whole again", max: 15_000 }],
  plan: sparse,
  run: (run) => {
    run.form()
    const [host] = run.pick(1)
    if (host === undefined) return
    for (let round = 0; round < 30; round++) {
      run.world.kill(host)
      run.world.runFor(500 * run.world.random.next())
      run.world.start(host)
      run.world.runFor(800 * run.world.random.next())
    }
    run.measure("whole again", run.quiet())
  }
}

/** All nodes redial a dead one for a minute. They must not do so at the same time. */
const herd: Scenario = {
  name: "herd",
  title: "redials of a dead node after 30 s: the maximum in 100 ms",
  measurements: (size) => [{ name: "dials in 100 ms", max: Math.max(4, Math.ceil(size / 8)) }],
  plan: { short: { 50: 1 }, default: { 50: 3 }, long: { 50: 20, 200: 2 } },
  run: (run) => {
    run.form()
    const [host] = run.pick(1)
    if (host === undefined) return
    run.now(() => run.world.kill(host))
    run.world.runFor(30_000)
    const dials = () => run.world.nodes.reduce((sum, { state }) => sum + (state.counters.get("dials_refused") ?? 0), 0)
    let most = 0
    for (let window = 0; window < 600; window++) {
      const before = dials()
      run.world.runFor(100)
      most = Math.max(most, dials() - before)
    }
    run.measure("dials in 100 ms", most)
    run.world.start(host)
    run.quiet()
  }
}

export const restarts: ReadonlyArray<Scenario> = [
  restart,
  graceful,
  moved,
  clockBack,
  unseen,
  clockAhead,
  clockBehind,
  crashLoop,
  herd
]
