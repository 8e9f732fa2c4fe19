import * as Effect from "effect/Effect"

/** The round trips and requests of a client in Effect. */
export const calling = <E>(call: (size: number) => Effect.Effect<unknown, E>) => ({
  /** Calls one at a time, and returns the time of each in microseconds. */
  pings: Effect.fnUntraced(function* (size: number, count: number) {
    const micros: Array<number> = []
    for (let index = 0; index < count; index++) {
      const before = performance.now()
      yield* call(size)
      micros.push((performance.now() - before) * 1_000)
    }
    return micros
  }),
  requests: (size: number, count: number, concurrency: number): Effect.Effect<void, E> => {
    let begun = 0
    const worker = Effect.gen(function* () {
      while (begun++ < count) yield* call(size)
    })
    return Effect.all(
      Array.from({ length: concurrency }, () => worker),
      { concurrency: "unbounded", discard: true }
    )
  }
})
