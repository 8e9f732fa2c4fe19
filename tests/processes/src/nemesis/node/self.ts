/** This process: its role, its pulse, its wall clock, and the orders of the harness. */
import { now } from "@gc/harness/clock"
import { readdirSync } from "node:fs"
import { createInterface } from "node:readline"
import { writerOf } from "../../harness/historyFile.ts"
import { type Delivery, type Fact, type Id, pulseInterval } from "../history.ts"
import type { Order, Role } from "./role.ts"

export const role = JSON.parse(process.argv[2] as string) as Role

export const by = role.id

/** In Bun, `hrtime` starts with the process, whereas the history needs one clock for all. */
const startedAt = "bun" in process.versions ? Date.now() - role.epoch - now() : 0

export const write = writerOf<Fact>(role.history, startedAt)

/** The messages since the last pulse. */
export const heard: Array<readonly [Id, number]> = []

/** The messages of topics that have not been recorded yet. */
export const delivered: Array<Delivery> = []

export const writeDelivered = (): void => {
  if (delivered.length > 0) write({ is: "delivered", by, all: delivered.splice(0) })
}

/** The time of the machine, which never jumps. */
export const trueTime = Date.now

let offset = 0

Date.now = () => trueTime() + offset
globalThis.Date = new Proxy(Date, {
  construct: (target, args, heir) => Reflect.construct(target, args.length === 0 ? [Date.now()] : args, heir)
})

/** The interval of the timer that measures the lag, in milliseconds. A tick counts if it is late by more than that. */
const tick = 100

/** The number of punctual ticks for which a busy process runs between two blocks. */
const restingTicks = 5

let tickedAt = now()
let pulsedAt = tickedAt
let lag = 0
let punctualTicks = 0
/** The length of each block while this process is busy, in milliseconds, and otherwise 0. */
let blockMillis = 0

const measureLag = (): void => {
  const at = now()
  const isLate = at - tickedAt > 2 * tick
  if (isLate) lag += at - tickedAt - tick
  punctualTicks = isLate ? 0 : punctualTicks + 1
  tickedAt = at
}

const pulse = (blocked = 0): void => {
  if (heard.length > 0) write({ is: "heard", by, over: "channel", all: heard.splice(0) })
  writeDelivered()
  write({ is: "pulse", by, lag: Math.round(lag), ...(blocked > 0 && { blocked }) })
  pulsedAt = tickedAt
  lag = 0
}

/** Blocks the event loop without using the CPU that the other nodes need. */
const block = (): void => {
  // The checker takes lags in consecutive pulses for one pause, so a pulse without a lag has to show that the process has rested.
  if (lag > 0) pulse()
  pulse()
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, blockMillis)
  measureLag()
  pulse(blockMillis)
}

setInterval(() => {
  measureLag()
  if (blockMillis > 0 && punctualTicks >= restingTicks) block()
  else if (tickedAt - pulsedAt >= pulseInterval) pulse()
}, tick).unref()

process.on("exit", () => {
  measureLag()
  pulse()
})

const writeUsage = (): void => {
  globalThis.gc?.()
  const { external, heapUsed } = process.memoryUsage()
  const timers = process.getActiveResourcesInfo().filter((kind) => kind === "Timeout").length
  write({ is: "usage", by, heap: heapUsed + external, timers, descriptors: readdirSync("/proc/self/fd").length })
}

createInterface(process.stdin)
  .on("line", (line) => {
    const order = JSON.parse(line) as Order
    if (order.order === "clock") offset = order.offset
    else if (order.order === "busy") blockMillis = order.millis
    else writeUsage()
  })
  // The harness has ended.
  .on("close", () => process.exit(1))
process.stdin.unref()
