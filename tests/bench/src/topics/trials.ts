/** The kinds of traffic between publishers and subscribers. The benchmark's own process paces them, so no subject carries confirmations. */
import { percentile } from "@gc/harness/statistics"
import { now } from "../clock.ts"
import { ask, askAll } from "../cluster/workers.ts"
import type { Cpu, Team } from "./team.ts"

interface Result {
  /** The number of published messages or answered calls. */
  readonly count: number
  /** The delays of messages or the durations of calls, in milliseconds. */
  readonly delays?: { readonly p50: number; readonly p99: number }
}

export interface Trial {
  readonly what: string
  readonly kind: "messages" | "calls" | "members"
  /** The duration of a sample, and that of the warm-up, in milliseconds. */
  readonly millis: number
  readonly warmUp: number
  readonly run: (team: Team, millis: number) => Promise<Result>
  /** The figures of a sample by their units, given the time and the CPU time that it took. */
  readonly figures: (
    team: Team,
    result: Result & { readonly seconds: number; readonly writes: number },
    cpu: Cpu
  ) => Readonly<Record<string, number>>
}

/**
 * Publishes batches of messages, `perTurn` in each turn. The publisher may be `ahead` batches ahead of the subscribers, which keeps
 * every process busy, but stays far below the backlog at which a broker disconnects a subscriber.
 */
export const flood =
  (batch: number, perTurn: number, ahead: number): Trial["run"] =>
  async (team, millis) => {
    const [before, start] = [team.published, now()]
    const orders: Array<Promise<unknown>> = []
    const failure = Promise.withResolvers<never>()
    do {
      orders.push(team.publish(batch, perTurn).catch(failure.reject))
      await Promise.race([failure.promise, team.receive(team.published - (ahead - 1) * batch)])
    } while (now() - start < millis)
    await Promise.race([failure.promise, Promise.all([...orders, team.receive()])])
    return { count: team.published - before }
  }

/** `send` returns the time at which each message began. Its delay lasts until the last subscriber has it. */
const timed = async (team: Team, count: number, send: () => Promise<ReadonlyArray<number>>): Promise<Result> => {
  await askAll(team.subscribers, { order: "startTiming", from: team.published, count })
  const sent = await send()
  await team.receive()
  const arrivals = await askAll(team.subscribers, { order: "stopTiming" })
  const delays = sent.map((at, index) => Math.max(...arrivals.map((times) => times[index] ?? NaN)) - at)
  return { count, delays: { p50: percentile(delays, 0.5), p99: percentile(delays, 0.99) } }
}

/** A timer in the publisher publishes one message every `interval` milliseconds. */
export const trickle =
  (interval: number): Trial["run"] =>
  (team, millis) => {
    const count = Math.ceil(millis / interval)
    return timed(team, count, () => {
      team.published += count
      return ask(team.publisher, { order: "trickle", count, interval })
    })
  }

const neverNotified = new Int32Array(new SharedArrayBuffer(4))

/**
 * Sends evenly spaced requests, whether or not the publisher keeps up, so a delay includes the time for which a request has waited.
 * It blocks this process between them, because a timer can't wait for less than a millisecond.
 */
export const requests =
  (perSecond: number): Trial["run"] =>
  (team, millis) => {
    const count = Math.ceil((perSecond * millis) / 1_000)
    return timed(team, count, async () => {
      const start = now()
      return Array.from({ length: count }, (_, index) => {
        Atomics.wait(neverNotified, 0, 0, start + (1_000 * index) / perSecond - now())
        const at = now()
        team.request()
        return at
      })
    })
  }

export const calls =
  (concurrency: number): Trial["run"] =>
  (team, millis) =>
    ask(team.publisher, { order: "call", concurrency, millis })
