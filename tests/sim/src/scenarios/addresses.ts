import type { Run, Scenario } from "../run.ts"
import { bridgeAddress, type Host, inSecondNetwork } from "../world.ts"

/** Few seeds, because each run has several rounds. */
const plan: Scenario["plan"] = {
  short: { 10: 4 },
  default: { 10: 10, 50: 1 },
  long: { 10: 100, 50: 4 }
}

const whole = { name: "whole again", max: 40_000 }

/** Gives machines new addresses at once, and measures the time until the mesh is complete. */
const move = (run: Run, moves: ReadonlyMap<Host, string>): void => {
  run.now(() => run.world.move(moves))
  run.measure("whole again", run.quiet())
  run.world.runFor(15_000)
}

/** Machines without the first one, which is the only listed one if discovery has a seed. */
const pickMembers = (run: Run): ReadonlyArray<Host> => run.pick(run.size).filter(({ index }) => index !== 0)

const moved: Scenario = {
  name: "move-all",
  title: "all machines except the listed one get other addresses at once while their nodes run, three times",
  measurements: () => [whole],
  plan,
  run: (run) => {
    run.world.directory.mode = "seed"
    run.form()
    for (let round = 0; round < 3; round++) {
      move(run, new Map(pickMembers(run).map((host) => [host, run.world.freshAddress()])))
    }
  }
}

/** Kills a node, measures when the others notice, and restarts it. */
const killOnce = (run: Run, host: Host): void => {
  run.now(() => run.world.kill(host))
  run.world.runFor(10_000)
  run.measureEvents("Down", "Down", new Set([host.index]))
  run.world.start(host)
  run.quiet()
  run.world.runFor(15_000)
}

const down = { name: "Down", p50: 50, p99: 1_000 }

const exchanged = (name: string, mode: "whole" | "seed"): Scenario => ({
  name,
  title: "two running nodes swap their addresses, and then get others; one of them is killed",
  measurements: () => [whole, down],
  plan,
  run: (run) => {
    run.world.directory.mode = mode
    run.form()
    for (let round = 0; round < 4; round++) {
      const [a, b] = pickMembers(run)
      if (a === undefined || b === undefined) return
      const exchange = new Map([
        [a, b.address],
        [b, a.address]
      ])
      move(run, exchange)
      move(
        run,
        new Map([
          [b, a.address],
          [a, run.world.freshAddress()]
        ])
      )
      killOnce(run, b)
    }
  }
})

const advertising = (name: string, what: string, further: (host: Host) => ReadonlyArray<string>): Scenario => ({
  name,
  title: `each node advertises ${what} before its own address`,
  measurements: () => [{ name: "full mesh", max: 10_000 }, down],
  plan: { ...plan, short: { 10: 4, 50: 1 } },
  run: (run) => {
    run.world.advertised = (host) => [...further(host), host.address]
    run.world.directory.mode = "seed"
    run.now(() => run.world.startAll(1_000))
    run.measure(
      "full mesh",
      run.world.runUntil(() => run.world.isWhole(), 60_000)
    )
    run.world.runFor(16_000)
    for (const host of run.pick(4)) killOnce(run, host)
  }
})

/** An address at which no machine answers. */
const silentAddress = ({ index }: Host, which = 0): string => `tcp://10.20${which}.0.${index}:4370`

const same: Scenario = {
  name: "advertise-same",
  title: "two nodes advertise each other's address in addition to their own, and lose all links, five times",
  measurements: () => [whole],
  plan,
  run: (run) => {
    const pair = run.world.hosts.slice(1, 3)
    const both = pair.map(({ address }) => address)
    run.world.advertised = (host) => (pair.includes(host) ? both : [host.address])
    run.world.directory.mode = "seed"
    run.form()
    for (let round = 0; round < 5; round++) {
      run.now(() => {
        for (const { node } of pair) if (node !== undefined) run.world.cutLinks(node)
      })
      run.world.runFor(1)
      run.measure("whole again", run.quiet())
      run.world.runFor(2_000)
    }
  }
}

const crowd = (name: string, what: string, second: (host: Host) => string): Scenario => ({
  name,
  title: `all start at once, and each advertises ${what} after its own address`,
  measurements: () => [
    { name: "full mesh", max: 10_000 },
    { name: "handshakes a pair", max: 1.3 }
  ],
  plan: { short: { 50: 1 }, default: { 50: 2 }, long: { 50: 2, 200: 1 } },
  run: (run) => {
    run.world.advertised = (host) => [host.address, second(host)]
    run.now(() => run.world.startAll(100))
    run.measure(
      "full mesh",
      run.world.runUntil(() => run.world.isWhole(), 60_000)
    )
    run.measure("handshakes a pair", run.world.handshakes / ((run.size * (run.size - 1)) / 2))
    run.quiet()
  }
})

/** Scenarios about the addresses of nodes (GC/1 section 4.5). */
export const addresses: ReadonlyArray<Scenario> = [
  moved,
  exchanged("move-exchange", "seed"),
  exchanged("move-exchange-listed", "whole"),
  advertising("advertise-bridge", "the address of a bridge that every machine has", () => [bridgeAddress]),
  advertising("advertise-silent", "two silent addresses", (host) => [0, 1].map((which) => silentAddress(host, which))),
  same,
  crowd("start-two", "a second one that works", ({ address }) => inSecondNetwork(address)),
  crowd("start-silent", "a silent one", (host) => silentAddress(host))
]
