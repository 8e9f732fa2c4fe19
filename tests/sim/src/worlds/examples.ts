import { type Discovery, type Fault, type Plan, upTo } from "./plan.ts"

const list = (...hosts: ReadonlyArray<number>): Discovery => ({ kind: "list", hosts, follows: true, named: false })

const balancer = { kind: "balancer" } as const

const world = (seed: number, size: number, source: Discovery, ...faults: ReadonlyArray<Fault>): Plan => ({
  seed,
  size,
  latency: 0.25,
  startWithin: 1_000,
  detector: "lan",
  options: "default",
  sources: [source],
  faults
})

const withoutExchange = (plan: Plan): Plan => ({ ...plan, options: "no-exchange" })

const droppedAndReset: Plan = world(
  46,
  3,
  list(0, 1, 2),
  { kind: "new-list", at: 13_701, hosts: [2] },
  { kind: "reset-pair", at: 135_494, hosts: [0, 1] }
)

const redialAtFirewall: Plan = world(
  7_100_521,
  2,
  balancer,
  { kind: "firewalled", at: 0, hosts: [0] },
  { kind: "busy", at: 21_583, hosts: [0], lasts: 2_000, rests: 314 },
  // The load balancer passes only half of the redials to the firewall, so a single reset would leave it to chance.
  ...upTo(10).map((index): Fault => ({ kind: "reset", at: 103_447 + index * 30_000, hosts: [1] }))
)

const resetBesideReleasedWitnesses = (seed: number): Plan =>
  withoutExchange({
    ...world(seed, 6, balancer, { kind: "released", at: 0, hosts: [1, 4] }, { kind: "reset", at: 2_584, hosts: [5] }),
    sources: [
      { kind: "balancer", isRoundRobin: true },
      { kind: "host-name", records: 3, cachedFor: 10_000 }
    ]
  })

/** The smallest world of each kind that has broken the promise. Some are too rare to count on the generator for them. */
export const examples: Readonly<Record<string, Plan>> = {
  "a split after the seed has crashed": world(
    17,
    3,
    list(0),
    { kind: "split", at: 2_753, hosts: [1], lasts: 83_000 },
    { kind: "crash", at: 14_081, hosts: [0], lasts: 0, back: "never" }
  ),
  "a split of two survivors that each remember 100 dead members": world(
    1,
    4,
    list(0),
    { kind: "crash-loop", at: 5_000, hosts: [3], lasts: 300_000 },
    { kind: "leave", at: 320_000, hosts: [0, 3], lasts: 0, back: "never" },
    { kind: "split", at: 400_000, hosts: [1], lasts: 120_000 }
  ),
  "a reset between nodes that the list has dropped": droppedAndReset,
  "the same reset without peer exchange, where they stay apart": withoutExchange(droppedAndReset),
  "a silent death beside a busy node": world(
    62,
    2,
    list(0, 1),
    { kind: "busy", at: 21_405, hosts: [1], lasts: 3_500, rests: 531 },
    { kind: "power-loss", at: 118_765, hosts: [0], lasts: 0, back: "never" }
  ),
  "a silent death of the spokes of a busy hub": withoutExchange(
    world(
      1_001_372,
      18,
      list(0),
      { kind: "busy", at: 20_000, hosts: [0], lasts: 4_400, rests: 300 },
      { kind: "power-loss", at: 45_639, hosts: [5, 7], lasts: 0, back: "never" }
    )
  ),
  "a silent death beside a busy witness of the last release": {
    ...world(
      4_000_147,
      3,
      list(0, 1, 2),
      { kind: "released", at: 0, hosts: [2] },
      { kind: "busy", at: 43_089, hosts: [2], lasts: 4_400, rests: 353 },
      { kind: "power-loss", at: 93_523, hosts: [0], lasts: 0, back: "never" }
    ),
    detector: "wan"
  },
  "a long pause during the dial of a dead member": {
    ...world(
      25,
      6,
      list(1),
      { kind: "power-loss", at: 10_000, hosts: [2], lasts: 0, back: "never" },
      { kind: "pause", at: 21_020, hosts: [0], lasts: 87_253 },
      { kind: "split", at: 21_030, hosts: [0], lasts: 62_253 }
    ),
    latency: 5
  },
  "a start of two nodes behind a load balancer": world(50, 2, balancer),
  ...Object.fromEntries(
    upTo(3).map((seed) => [`a start of ten nodes behind a load balancer, seed ${seed}`, world(seed, 10, balancer)])
  ),
  "a start of four nodes behind a round-robin load balancer": world(1, 4, { ...balancer, isRoundRobin: true }),
  "a split of two nodes that a round-robin load balancer leads to themselves": world(
    3_000_301,
    2,
    { ...balancer, isRoundRobin: true },
    { kind: "split", at: 87_377, hosts: [1], lasts: 227_054 },
    { kind: "leave", at: 113_108, hosts: [0], lasts: 103_947, back: "replaced" }
  ),
  "a reset of a link that a load balancer has forwarded": world(2, 4, balancer, {
    kind: "reset",
    at: 30_000,
    hosts: [0, 1]
  }),
  "a restart of a load balancer": world(2, 4, balancer, {
    kind: "balancer-restart",
    at: 2_000,
    hosts: [],
    lasts: 3_000
  }),
  "a restart of a load balancer while nodes behind it are paused": world(
    2,
    4,
    balancer,
    { kind: "pause", at: 1_900, hosts: [0, 1], lasts: 3_000 },
    { kind: "balancer-restart", at: 2_000, hosts: [], lasts: 3_000 }
  ),
  "a restart of a load balancer in front of a node that advertises no address": {
    ...world(
      9_000_439,
      2,
      { ...balancer, isRoundRobin: true },
      { kind: "unadvertised", at: 0, hosts: [1] },
      { kind: "balancer-restart", at: 30_052, hosts: [], lasts: 3_000 }
    ),
    startWithin: 30_000
  },
  "a redial that a load balancer passes to a firewall": redialAtFirewall,
  "the same redial, if only a second discovery knows the member's address": {
    ...redialAtFirewall,
    seed: 1,
    sources: [balancer, { kind: "list", hosts: [1], follows: true, named: true }],
    faults: [
      { kind: "unadvertised", at: 0, hosts: [1] },
      { kind: "lookups-fail", at: 0, hosts: [], lasts: 20_000, source: 1 },
      ...redialAtFirewall.faults
    ]
  },
  "a split after a disconnect that the unlisted node has ended": withoutExchange(
    world(
      1,
      2,
      list(1),
      { kind: "disconnect", at: 10_000, hosts: [1, 0], lasts: 1_000 },
      { kind: "split", at: 30_000, hosts: [0], lasts: 20_000 }
    )
  ),
  "a disconnect behind a load balancer": world(1, 4, balancer, {
    kind: "disconnect",
    at: 30_000,
    hosts: [0, 1],
    lasts: 300_000
  }),
  "a reset with an infinite interval, after which nothing is dialed": {
    ...world(1, 3, list(0, 1, 2), { kind: "reset", at: 20_000, hosts: [0] }),
    options: "infinity"
  },
  "a silent death beside nodes that block for 15 s at a time": {
    ...world(
      20_428,
      4,
      balancer,
      { kind: "busy", at: 57_420, hosts: [1, 0, 2], lasts: 15_000, rests: 310 },
      { kind: "split", at: 58_364, hosts: [3], lasts: 51_000 },
      { kind: "power-loss", at: 58_438, hosts: [0], lasts: 0, back: "never" }
    ),
    latency: 20,
    detector: "wan"
  },
  "a restart at the former address of another node": withoutExchange(
    world(107_098, 3, list(0, 1), { kind: "crash", at: 177_474, hosts: [0, 1], lasts: 6_000, back: "reused" })
  ),
  "a reset after discovery has dropped an address that has changed hands": withoutExchange(
    world(
      130_000_945,
      3,
      { kind: "list", hosts: [0, 1, 2], follows: false, named: false },
      { kind: "new-list", at: 46_178, hosts: [2] },
      { kind: "crash", at: 51_543, hosts: [1, 0], lasts: 2_000, back: "reused" },
      { kind: "reset", at: 138_872, hosts: [2] }
    )
  ),
  "a split from a node that has moved away from its listed address": withoutExchange(
    world(
      1,
      2,
      { kind: "list", hosts: [0], follows: false, named: false },
      { kind: "move", at: 10_000, hosts: [0] },
      { kind: "split", at: 60_000, hosts: [0], lasts: 30_000 }
    )
  ),
  "a lost link to a paused node, which a witness took for crashed at an earlier firewall": {
    ...world(
      130_000_607,
      3,
      balancer,
      { kind: "rejecting-split", at: 35_854, hosts: [0], lasts: 2_000 },
      { kind: "pause", at: 36_730, hosts: [2], lasts: 48_040 },
      { kind: "balancer-restart", at: 49_155, hosts: [], lasts: 40_249 }
    ),
    detector: "wan"
  },
  "a reset beside witnesses of the last release behind a load balancer": resetBesideReleasedWitnesses(12_300_001),
  "the same reset, if the load balancer answers while the member's own address is being dialed":
    resetBesideReleasedWitnesses(16)
}
