import * as Effect from "effect/Effect"

/** How long the number of members has to stay the same before the cluster counts as formed. */
const settleTime = "5 seconds"

/**
 * Garbage is only collected if the heap is at most this many bytes. A larger heap means a longer pause, but no more
 * gain.
 */
const maxHeap = 64 * 1024 * 1024

/** Whether a node of this process has collected the heap. */
let isTrimmed = false

/**
 * Runs a full garbage collection through the inspector, which needs no flag and opens no port. Unlike other ways, this
 * also shrinks V8's young generation immediately.
 */
const collect = (): void => {
  // oxlint-disable-next-line no-restricted-properties -- the inspector is only loaded when it is needed
  const session = new (process.getBuiltinModule("node:inspector").Session)()
  session.connect()
  // Node deadlocks if the session ends inside of this callback.
  session.post("HeapProfiler.collectGarbage", () => setImmediate(() => session.disconnect()).unref())
}

/** Frees the memory that was only needed for starting, once the cluster has formed. V8 would keep it for minutes. */
export const trimMemory = Effect.fnUntraced(function* (countMembers: () => number) {
  let before: number
  do {
    before = countMembers()
    yield* Effect.sleep(settleTime)
  } while (countMembers() !== before)
  yield* Effect.try(() => {
    // On a Linux without /proc, even measuring the heap throws.
    if (isTrimmed || process.memoryUsage().heapUsed > maxHeap) return
    isTrimmed = true
    collect()
  }).pipe(
    Effect.catch(({ cause }) =>
      Effect.logInfo(
        `option "trimMemory" has no effect, because this process cannot inspect its heap: ${String(cause)}`
      )
    )
  )
})
