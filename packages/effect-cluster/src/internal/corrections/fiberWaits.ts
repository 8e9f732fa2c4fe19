/**
 * Tells whether one fiber may be waiting for another, or has only forked it and gone on with other work.
 *
 * Effect's `Supervisor` reports what a fiber is blocked on. That is certain for a join, a race or a timeout, and for a timer or I/O. Anybody
 * can complete a `Deferred` or fill a `Queue`, so such a wait counts for every fiber, but only once it has lasted for some time.
 */
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { combine, Supervisor } from "effect/Supervisor"

export type AnyFiber = Fiber.Fiber<unknown, unknown>

interface Wait {
  readonly on: object | undefined
  readonly since: number
}

export interface FiberWaits {
  /** Records the waits of the fibers that an effect starts. */
  readonly superviseForks: <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, R>
  /** Records the waits of a fiber that is already running. */
  readonly adopt: (fiber: AnyFiber) => void
  /** Advances the time by which waits are measured. */
  readonly tick: () => void
  /** Whether `fiber` may be waiting for `other`, directly or through other fibers. That is assumed if it isn't supervised. */
  readonly mayWaitFor: (fiber: AnyFiber, other: AnyFiber | undefined) => boolean
}

const isCollection = (on: object): on is Iterable<unknown> => Array.isArray(on) || on instanceof Set

/** `isRelevant` selects the fibers whose waits are recorded. A wait whose cause is unknown only counts after `minTicks`. */
export const makeFiberWaits = (isRelevant: (fiber: AnyFiber) => boolean, minTicks: number): FiberWaits => {
  const waits = new WeakMap<AnyFiber, Wait>()
  /** The root fiber that a fiber has started since it last waited. An RPC client sends with one, and then waits for a callback. */
  const roots = new WeakMap<AnyFiber, AnyFiber>()
  const running: Wait = { on: undefined, since: 0 }
  let now = 0

  const supervisor: Supervisor = {
    onStart: (fiber, parent) => {
      const starter = parent === undefined ? Fiber.getCurrent() : undefined
      if (starter !== undefined && isRelevant(starter)) roots.set(starter, fiber)
    },
    onBlock: (fiber, on) => {
      if (!isRelevant(fiber)) return
      waits.set(fiber, { on: on ?? roots.get(fiber), since: now })
      roots.delete(fiber)
    },
    onUnblock: (fiber) => void (waits.has(fiber) && waits.set(fiber, running)),
    onEnd: () => {}
  }

  const mayWaitFor = (fiber: AnyFiber, other: AnyFiber | undefined): boolean => {
    // A set visits the members that are added during its iteration.
    const awaited = new Set<unknown>([fiber])
    for (const each of awaited) {
      if (each === other || !Fiber.isFiber(each)) return true
      const wait = waits.get(each)
      if (wait === undefined && each === fiber) return true
      if (wait?.on === undefined) continue
      if (Fiber.isFiber(wait.on)) awaited.add(wait.on)
      else if (isCollection(wait.on)) for (const member of wait.on) awaited.add(member)
      else if (now - wait.since >= minTicks) return true
    }
    return false
  }

  const addedTo = (outer: Supervisor | undefined): Supervisor =>
    outer === undefined ? supervisor : combine(outer, supervisor)

  return {
    superviseForks: (effect) => Effect.updateService(effect, Supervisor, addedTo),
    // Effect has no function for this. If it stops reading the field, the fiber only counts as one that isn't supervised.
    adopt: (fiber) =>
      void Object.assign(fiber, { supervisor: addedTo((fiber as { readonly supervisor?: Supervisor }).supervisor) }),
    tick: () => void now++,
    mayWaitFor
  }
}
