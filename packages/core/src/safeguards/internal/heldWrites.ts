/**
 * A link normally writes in a microtask. A server that lets the microtasks run between quick slices of its requests would then pay for
 * a write after each slice, so it holds the writes back until its last one. No timer or I/O comes in between.
 */
import { soon } from "./soon.ts"

let held: Array<() => void> | undefined

/** Begins to hold writes back, or lets them go. */
export const holdWrites = (isHeld: boolean): void => {
  const writes = held
  held = isHeld ? (writes ?? []) : undefined
  if (!isHeld && writes !== undefined) for (const write of writes) soon(write)
}

/** Returns whether writes are being held back. If so, it calls `write` once they no longer are. */
export const deferWrite = (write: () => void): boolean => held?.push(write) !== undefined
