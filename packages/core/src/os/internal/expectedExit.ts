/**
 * Keeps TLS streams free for the goodbye of a process that may exit at any moment.
 *
 * A TLS stream takes no second write until Node.js has reported the first as done. It does that in a callback of its own
 * at the start of the check phase, even if the kernel took the bytes immediately. If the app exits in between, the goodbye
 * can't be written.
 *
 * Node.js runs those callbacks in one batch, including the ones that are added meanwhile, and runs no timers, I/O or
 * microtasks between them. A write that starts within the batch is therefore done before the app runs again. So once an
 * exit is expected, writes wait for the next batch. The public way into it is the `destroy` hook of `node:async_hooks`,
 * which is only enabled while a write is waiting. If a runtime calls that hook at another time, or never, the writes
 * still happen, and only the goodbye is less certain.
 */
import { type AsyncHook, AsyncResource, createHook } from "node:async_hooks"
import { hasPsk } from "./tlsRuntime.ts"

let isExpected = false
let hook: AsyncHook | undefined
/**
 * How often the hook has been enabled. It lets a fallback `setImmediate` tell whether a newer request has replaced its
 * own.
 */
let requests = 0
const waiting = new Set<() => void>()

/** Records whether the process has been told to stop, so that it may exit before its nodes have said goodbye. */
export const expectExit = (expected: boolean): void => {
  // Bun and Deno have a TLS of their own, and no such hook.
  isExpected = expected && hasPsk(process.versions)
  // Flush the waiting writes if the process exits without leaving. Adding the listener again puts it after the one that
  // says goodbye.
  process.off("exit", runWaiting)
  if (isExpected) process.on("exit", runWaiting)
}

export const isExitExpected = (): boolean => isExpected

const runWaiting = (): void => {
  hook?.disable()
  const writes = [...waiting]
  waiting.clear()
  for (const write of writes) write()
}

/**
 * Calls `write` once, in this turn of the event loop or the next, at a moment when the write completes before the app
 * runs again.
 */
export const writeBetweenTurns = (write: () => void): void => {
  const isFirst = waiting.size === 0
  waiting.add(write)
  if (!isFirst) return
  const asked = ++requests
  hook ??= createHook({ destroy: runWaiting })
  hook.enable()
  new AsyncResource("gc.write", { requireManualDestroy: true }).emitDestroy()
  // The hook alone wouldn't keep the event loop running. Two immediates are needed, because the first may run before
  // the hook.
  setImmediate(() => setImmediate(() => asked === requests && runWaiting()))
}
