import * as Effect from "effect/Effect"
import type { Fleet } from "./fleet.ts"
import type { Fault, Plan } from "./plan.ts"

/** Causes the faults of a plan at their times, and completes when the last one has ended. */
export const causeFaults = ({ faults, hosts }: Plan, { network, start, stop }: Fleet): Effect.Effect<void> => {
  const holders = new Map<string, number>()
  /** Keeps up a condition for some time. Faults overlap, so it only ends with the last one that needs it. */
  const hold = Effect.fnUntraced(function* (
    key: string,
    lasts: number,
    begin: Effect.Effect<void>,
    end: Effect.Effect<void>
  ) {
    holders.set(key, (holders.get(key) ?? 0) + 1)
    yield* Effect.andThen(begin, Effect.sleep(lasts))
    holders.set(key, (holders.get(key) ?? 0) - 1)
    if (holders.get(key) === 0) yield* end
  })
  const together = (effects: ReadonlyArray<Effect.Effect<void>>) =>
    Effect.all(effects, { concurrency: "unbounded", discard: true })
  const drop = (from: string, to: string, lasts: number) =>
    hold(`${from} ${to}`, lasts, network.blackhole({ from, to }), network.reopen({ from, to }))
  const pause = (host: string, lasts: number) => hold(host, lasts, network.pause(host), network.resume(host))

  const cause = (fault: Fault): Effect.Effect<void> => {
    switch (fault.kind) {
      case "split": {
        const { lasts, side } = fault
        const rest = hosts.filter((host) => !side.includes(host))
        return together(
          side.flatMap((one) => rest.flatMap((other) => [drop(one, other, lasts), drop(other, one, lasts)]))
        )
      }
      case "oneWay":
        return together(fault.to.map((to) => drop(fault.from, to, fault.lasts)))
      case "loss":
        return hold("loss", fault.lasts, network.loss(fault.rate), network.loss(0))
      case "reset":
        return together(fault.to.map((to) => network.cut(fault.host, to)))
      case "pause":
        return pause(fault.host, fault.lasts)
      case "busy": {
        const { blocks, host, lasts, rests } = fault
        const turn = Effect.andThen(pause(host, blocks), Effect.sleep(rests))
        return Effect.repeat(turn, { times: Math.floor(lasts / (blocks + rests)) })
      }
      case "crash":
      case "leave": {
        const { host, kind, lasts } = fault
        return Effect.flatMap(stop(host, kind), (hasStopped) =>
          hasStopped && lasts !== undefined ? Effect.delay(start(host), lasts) : Effect.void
        )
      }
    }
  }
  return together(faults.map((fault) => Effect.delay(cause(fault), fault.at)))
}
