/**
 * Lets a process exit even though gc still has sockets and timers open.
 */

/**
 * Anything that keeps a process alive until you call its `unref` method, such as a socket, a server, a timer or a
 * database client.
 */
export interface Handle {
  unref(): unknown
  ref?(): unknown
}

/** The state that all copies of this module in a process share. */
interface Shared {
  readonly handles: Set<Handle>
  isReleased: boolean
}

const key = Symbol.for("@gc/core/KeepAlive")

const shared = ((globalThis as { [key]?: Shared })[key] ??= { handles: new Set(), isReleased: false })

/**
 * Registers a handle that your package has opened, and returns it. The handle keeps the process alive until `release`
 * is called.
 *
 * **Gotchas**
 *
 * The handle stays in memory until it emits `close` or you call `untrack`. Call `untrack` whenever you give up a handle
 * for which that event may not arrive, or a retry will leak one with every attempt. That applies to timers, to most
 * database clients, to a server that has failed to listen, and to a socket on which you have called
 * `removeAllListeners()`.
 */
export const track = <H extends object>(handle: H): H => {
  const { once, unref } = handle as { readonly once?: unknown; readonly unref?: unknown }
  if (typeof unref !== "function") return handle
  const tracked = handle as H & Handle
  if (shared.isReleased) tracked.unref()
  shared.handles.add(tracked)
  if (typeof once === "function") Reflect.apply(once, handle, ["close", () => shared.handles.delete(tracked)])
  return handle
}

/**
 * Unregisters a handle that you have closed, or that has failed to open. It does nothing if the handle isn't registered.
 */
export const untrack = (handle: object): void => void shared.handles.delete(handle as Handle)

/**
 * Stops all of gc's handles from keeping the process alive, including any that are opened later. The process then exits
 * as soon as the app has finished its own work. Call `retain` to undo this.
 */
export const release = (): void => {
  shared.isReleased = true
  for (const handle of shared.handles) handle.unref()
}

/** Undoes `release`, so that gc's handles keep the process alive again. */
export const retain = (): void => {
  shared.isReleased = false
  for (const handle of shared.handles) handle.ref?.()
}
