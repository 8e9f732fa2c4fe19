import * as Effect from "effect/Effect"

/** The time for which the number of members must be unchanged. */
const settleTime = "5 seconds"

/** The largest heap that is collected, in bytes. The pause grows with the heap, and the gain does not. */
const maxHeap = 64 * 1024 * 1024

/** Whether a node of this process has collected the heap. */
let isTrimmed = false

/** Only this collection also shrinks V8's young generation at once, and it needs no flag. The session opens no port. */
const collect = (): void => {
  const session = new (process.getBuiltinModule("node:inspector").Session)()
  session.connect()
  // Node deadlocks if the session ends inside of this callback.
  session.post("HeapProfiler.collectGarbage", () => setImmediate(() => session.disconnect()).unref())
}

/** Returns the memory of the start to the system once the cluster has formed. V8 would keep it for minutes. */
export const trimMemory = Effect.fnUntraced(function* (countMembers: () => number) {
  let before: number
  do {
    before = countMembers()
    yield* Effect.sleep(settleTime)
  } while (countMembers() !== before)
  if (isTrimmed || process.memoryUsage().heapUsed > maxHeap) return
  isTrimmed = true
  yield* Effect.try(collect).pipe(
    Effect.catch(({ cause }) =>
      Effect.logInfo(`option "trimMemory" has no effect, because node:inspector is not available: ${String(cause)}`)
    )
  )
})
