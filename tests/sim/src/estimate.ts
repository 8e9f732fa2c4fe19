/**
 * The seconds of CPU time that one run takes with 50 nodes, measured on an ordinary server. Scenarios that are not listed take
 * about half a second, and the detector makes little difference.
 */
const costs: Readonly<Record<string, number>> = {
  kill: 0.7,
  "silent-loss1": 0.3,
  "silent-loss5": 0.3,
  "silent-loss20": 0.7,
  start: 0.1,
  "start-slow": 1.5,
  still: 1.4,
  loss1: 1.5,
  loss5: 1.5,
  cost: 0.3,
  proxy: 0.1,
  blocked: 0.3,
  "one-way": 0.8,
  flap: 0.9,
  listener: 0.3,
  duplicates: 1,
  "cut-off": 0.8,
  "seed-firewalled": 0.2,
  "seed-unadvertised": 0.2,
  half: 0.8,
  ring: 1.5,
  blink: 0.8,
  restart: 1.1,
  "restart-graceful": 1.1,
  "restart-moved": 0.3,
  "restart-unseen": 0.2,
  "clock-ahead": 0.3,
  "clock-behind": 0.2,
  "discovery-empty": 0.2,
  "discovery-failing": 0.1,
  "discovery-half": 0.3,
  "discovery-chain": 0.2,
  "move-all": 1.5,
  "move-exchange": 0.9,
  "move-exchange-listed": 1.1,
  "advertise-bridge": 0.3,
  "advertise-same": 0.3,
  "start-two": 0.1,
  "start-silent": 0.1,
  chaos: 2.1,
  outage2: 0.3,
  busy: 0.3,
  firewalled: 0.7,
  "pause-and-death": 0.7,
  "host-dies": 1.1,
  "in-step": 0.8,
  "in-step-long": 1.3,
  "rolling-pauses": 1.1
}

/** The time grows faster than the number of pairs, because caches hold a smaller part of the memory. */
const growth = (size: number): number => (Math.min(size, 200) / 50) ** 2.3 * Math.max(1, size / 200) ** 2.6

/** Scenarios with a fixed number of node-hours: a run with more nodes is shorter. */
const fixedHours = new Set(["still", "loss1", "loss5"])

/** Scenarios that repeat in a small mesh what they do only once in a large one. */
const shortened: Readonly<Record<string, number>> = { kill: 4, leave: 3, proxy: 3, flap: 2 }

/** The estimated time of a run on one thread, in seconds. */
export const costOf = ({ scenario, size }: { readonly scenario: string; readonly size: number }): number => {
  const cost = costs[scenario.replace(/-(?:lan|quick)$/, "")] ?? 0.5
  if (fixedHours.has(scenario)) return cost * Math.max(0.3, size / 50) ** 1.8
  const once = size > 100 ? (shortened[scenario] ?? 1) : 1
  return 0.01 + (cost / once) * growth(size)
}

/** Formats seconds, in minutes if there are many. */
export const minutes = (seconds: number): string =>
  seconds < 90 ? `${Math.ceil(seconds)} s` : `${Math.round(seconds / 60)} min`
