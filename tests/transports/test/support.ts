import type * as Address from "@gc/core/Address"
import * as Transport from "@gc/core/Transport"
import { assert } from "@effect/vitest"
import { until as untilHolds } from "@gc/harness/until"
import * as Cause from "effect/Cause"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Metric from "effect/Metric"
import * as References from "effect/References"
import type * as Scope from "effect/Scope"

/** Waits for a condition, at most until the test times out. */
export const until = (condition: () => boolean): Effect.Effect<void> =>
  untilHolds(String(condition), condition, { interval: "2 millis", timeout: "50 seconds" }).pipe(
    // Some of these tests run on the test clock, while their sockets need real time.
    Effect.provideService(Clock.Clock, Clock.Clock.defaultValue())
  )

/** Waits a few turns of the event loop, in which everything in flight on loopback arrives. */
export const turns: Effect.Effect<void> = Effect.repeat(
  Effect.callback<void>((resume) => void setImmediate(() => resume(Effect.void))),
  { times: 4 }
).pipe(Effect.asVoid)

export const addressOf = (listener: Transport.Listener): Address.Address => {
  const [address, ...others] = listener.addresses
  assert(address !== undefined && others.length === 0)
  return address
}

/** Receives `count` frames, or more if they arrive together. */
export const receiveFrames = Effect.fnUntraced(function* (connection: Transport.Connection, count: number) {
  const frames: Array<Uint8Array> = []
  while (frames.length < count) frames.push(...(yield* connection.receive))
  return frames
})

/** Runs an effect that must fail, and returns its `TransportError`. */
export const errorOf = <A, R>(
  effect: Effect.Effect<A, Transport.TransportError, R>
): Effect.Effect<Transport.TransportError, never, R> =>
  Effect.map(Effect.exit(effect), (exit) => {
    assert(Exit.isFailure(exit), "it should have failed")
    const error = Cause.squash(exit.cause)
    assert(error instanceof Transport.TransportError, String(error))
    return error
  })

export const reasonOf = <A, R>(
  effect: Effect.Effect<A, Transport.TransportError, R>
): Effect.Effect<Transport.TransportReason, never, R> => Effect.map(errorOf(effect), (error) => error.reason)

/** Returns a frame whose bytes depend on its number, so that each lost or changed byte shows. */
export const numbered = (number: number, length: number): Uint8Array => {
  const frame = new Uint8Array(length)
  for (let index = 0; index < length; index++) frame[index] = (number * 31 + index * 7) & 0xff
  return frame
}

export const assertSameFrames = (actual: ReadonlyArray<Uint8Array>, expected: ReadonlyArray<Uint8Array>): void => {
  assert.strictEqual(actual.length, expected.length)
  for (const [index, frame] of actual.entries()) {
    assert(Buffer.compare(frame, expected[index]!) === 0, `frame ${index} differs`)
  }
}

/** Returns the length of a frame as on the wire, with these bytes behind it. */
export const declared = (length: number, ...bytes: ReadonlyArray<number>): Buffer => {
  const frame = Buffer.alloc(4 + bytes.length)
  frame.writeUInt32BE(length)
  frame.set(bytes, 4)
  return frame
}

/** Returns a frame as on the wire: `length u32 | frame`. */
export const onWire = (frame: Uint8Array): Buffer => Buffer.concat([declared(frame.length), frame])

/** Returns a generator of pseudo-random numbers in [0, 1), which depend on the seed only. */
export const random = (seed: number): (() => number) => {
  let state = seed >>> 0
  return () => {
    state = (state * 1664525 + 1013904223) >>> 0
    return state / 2 ** 32
  }
}

/** Returns the number of open TCP handles of this process. */
export const openSockets = (): number =>
  process.getActiveResourcesInfo().filter((name) => name.startsWith("TCP") || name.startsWith("TLS")).length

/** Returns the sum of a counter over all series with these attributes, in the metric registry of the test. */
export const counted = (name: string, attributes: Record<string, string> = {}): Effect.Effect<number> =>
  Effect.map(Metric.snapshot, (snapshot) => {
    let sum = 0
    for (const metric of snapshot) {
      const matches = Object.entries(attributes).every(([key, value]) => metric.attributes?.[key] === value)
      if (metric.id === name && metric.type === "Counter" && matches) sum += Number(metric.state.count)
    }
    return sum
  })

/** Waits until a counter has reached a value, at most until the test times out. */
export const untilCounted = Effect.fnUntraced(function* (
  name: string,
  least: number,
  attributes: Record<string, string> = {}
) {
  yield* untilHolds(`${name} reaches ${least}`, () => Effect.map(counted(name, attributes), (count) => count >= least))
})

/** Turns off the log, for tests in which listeners warn of refused connections. */
export const quietly = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.provideService(effect, References.MinimumLogLevel, "None")

/** Runs an effect with its own metric registry, because tests run concurrently, and without a log. */
export const withOwnMetrics = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.provideService(quietly(effect), Metric.MetricRegistry, new Map())

/**
 * Runs a phase of a test to its end. It has its own metrics, because nodes of the next phase may have the same names.
 */
export const apart = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, Exclude<R, Scope.Scope>> =>
  withOwnMetrics(Effect.scoped(effect))
