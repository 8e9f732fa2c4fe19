import type { Run, Scenario } from "../run.ts"
import { usual } from "./plans.ts"

const counted = (run: Run, counter: string): number =>
  run.world.nodes.reduce((sum, { state }) => sum + (state.counters.get(counter) ?? 0), 0)

const start: Scenario = {
  name: "start",
  title: "all start at once: full mesh",
  measurements: (size) => [
    { name: "full mesh", max: size <= 50 ? 5_000 : size <= 200 ? 15_000 : 30_000 },
    { name: "handshakes a pair", ...(size > 200 ? { shown: "values" } : size < 10 ? { p50: 1.3 } : { max: 1.3 }) },
    { name: "dials a pair", shown: "values" }
  ],
  plan: usual,
  run: (run) => {
    run.now(() => run.world.startAll(20))
    run.world.runUntil(() => run.world.isWhole(), 60_000)
    run.measure("full mesh", run.world.now - run.since)
    const pairs = (run.size * (run.size - 1)) / 2
    run.measure("handshakes a pair", run.world.handshakes / pairs)
    run.measure("dials a pair", counted(run, "dials") / pairs)
    run.quiet()
    run.expect(run.count("Up") === run.size * (run.size - 1), `${run.count("Up")} Up`)
  }
}

const littleCpu: Scenario = {
  name: "start-slow",
  title: "all start at once, and each handshake occupies the thread for a second",
  measurements: () => [{ name: "full mesh", max: 300_000 }],
  plan: { short: { 30: 2 }, default: { 10: 10, 30: 5 }, long: { 10: 50, 30: 20 } },
  run: (run) => {
    run.world.network.handshakeWork = 1_000
    run.now(() => run.world.startAll(100))
    run.measure(
      "full mesh",
      run.world.runUntil(() => run.world.isWhole(), 600_000, 100)
    )
  }
}

/** In milliseconds. The twenty seeds of `loss5` give the 200 node-hours of section 8. */
const tenNodeHours = 36_000_000

const still = (name: string, loss: number, plan: Scenario["plan"]): Scenario => ({
  name,
  title: `no fault, ${loss * 100} % loss: false Down`,
  measurements: () => [
    { name: "false Down", total: 0 },
    { name: "Suspected", ...(loss > 0 ? { shown: "total" } : { total: 0 }) },
    { name: "Unreachable", shown: "total" }
  ],
  faultless: true,
  plan,
  run: (run) => {
    run.form()
    run.world.network.loss = loss
    run.now(() => run.world.runFor(tenNodeHours / run.size))
    run.countFalse("false Down", "Down")
    run.countFalse("Suspected", "Suspected")
    run.countFalse("Unreachable", "Unreachable")
    run.world.network.loss = 0
    run.quiet()
  }
})

/**
 * The number of messages in each heartbeat: one to every node, or to the four watchers and to a tenth of the others.
 */
export const restingMessages = (size: number): number => (size <= 16 ? size - 1 : 4 + (size - 1) / 10)

const cost: Scenario = {
  name: "cost",
  title: "steady cost of a node",
  measurements: (size) => [
    { name: "messages/s", max: 1.2 * restingMessages(size) },
    { name: "bytes/s", max: 150 * restingMessages(size) }
  ],
  plan: { short: { 10: 1 }, default: { 10: 3, 50: 2, 200: 1 }, long: { 10: 5, 50: 5, 200: 2, 500: 1 } },
  run: (run) => {
    run.form()
    // The last digests of the start travel with the first probes.
    run.world.runFor(15_000)
    const { streams } = run.world
    const { bytes, sent } = streams
    run.world.runFor(30_000)
    run.measure("messages/s", (streams.sent - sent) / 30 / run.size)
    run.measure("bytes/s", (streams.bytes - bytes) / 30 / run.size)
  }
}

export const quiet: ReadonlyArray<Scenario> = [
  start,
  littleCpu,
  still("still", 0, { short: { 10: 1 }, default: { 10: 2, 50: 1, 200: 1 }, long: { 10: 20, 50: 10, 200: 2 } }),
  still("loss1", 0.01, { short: { 10: 1 }, default: { 10: 2, 50: 1 }, long: { 10: 20, 50: 10, 200: 2 } }),
  still("loss5", 0.05, { short: { 10: 2 }, default: { 10: 14, 50: 5, 200: 1 }, long: { 10: 20, 50: 10, 200: 3 } }),
  cost
]
