/** The history of a run: one file to which all processes append lines of JSON. A cause stands before its effects. */
import { now } from "@gc/harness/clock"
import { closeSync, openSync, readSync, writeSync } from "node:fs"
import { StringDecoder } from "node:string_decoder"

export const faultKinds = [
  "kill",
  "term",
  "stop",
  "pauses",
  "isolate",
  "partition",
  "cut",
  "one-way",
  "loss",
  "delay",
  "clock",
  "disk",
  "database",
  "dns",
  "release"
] as const

export type FaultKind = (typeof faultKinds)[number]

/** The entities that the nodes call. */
export const carts = Array.from({ length: 12 }, (_, index) => `cart-${index + 1}`)

/** The time between two runs of the schedule, in milliseconds. */
export const runInterval = 2_000

/** The time between two pulses of a process, in milliseconds. */
export const pulseInterval = 1_000

/** A process: its slot and a number, such as `n3.2`. */
export type Id = string

export const slotOf = (id: Id): string => id.split(".", 1)[0] as string

export interface Usage {
  readonly heap: number
  readonly timers: number
  readonly descriptors: number
}

export type Fact =
  // Of the harness:
  | { readonly is: "plan"; readonly seed: number; readonly minutes: number }
  /** A plain node is of this build, but is only a member, like a node of a release. */
  | { readonly is: "started"; readonly by: Id; readonly isRelease: boolean; readonly isPlain?: boolean }
  | { readonly is: "signal"; readonly by: Id; readonly signal: "SIGKILL" | "SIGTERM" }
  | { readonly is: "ended"; readonly by: Id; readonly how: string }
  | { readonly is: "fault"; readonly kind: FaultKind; readonly seats: ReadonlyArray<string>; readonly how?: string }
  /** All faults have ended. */
  | { readonly is: "healed" }
  /** The cluster has had its time to recover. */
  | { readonly is: "deadline" }
  | { readonly is: "finished" }
  // Of a process, or of its client of socket.io:
  /** `lag` is the time for which it stood still since its last pulse. */
  | { readonly is: "pulse"; readonly by: Id; readonly lag: number }
  | { readonly is: "seen"; readonly by: Id; readonly peer: Id; readonly tag: string; readonly reason?: string }
  | { readonly is: "sent"; readonly by: Id; readonly over: Medium; readonly n: number }
  | { readonly is: "heard"; readonly by: Id; readonly over: Medium; readonly all: ReadonlyArray<readonly [Id, number]> }
  /** The slots for which a node of a release has queued messages that it does not write. */
  | { readonly is: "unsent"; readonly by: Id; readonly seats: ReadonlyArray<string> }
  | { readonly is: "served"; readonly by: Id; readonly caller: Id; readonly n: number }
  | { readonly is: "called"; readonly by: Id; readonly n: number; readonly outcome: CallOutcome }
  /** A state has all entries of one process. */
  | { readonly is: "published"; readonly by: Id; readonly state: string }
  | { readonly is: "present"; readonly by: Id; readonly states: Readonly<Record<Id, string>> }
  /** `what` is `job`, or a cart. */
  | { readonly is: "runs"; readonly by: Id; readonly what: string; readonly runs: boolean }
  | { readonly is: "answered"; readonly by: Id; readonly cart: string }
  | { readonly is: "due"; readonly by: Id; readonly due: number }
  | ({ readonly is: "usage"; readonly by: Id } & Usage)

export type Medium = "channel" | "socket.io"

export type CallOutcome = "answered" | "wrong answer" | "may have run" | "has not run"

/** A fact with its time on the machine's monotonic clock. */
export type Line = Fact & { readonly at: number }

export type Write = (fact: Fact) => void

/** Appends each fact at once, so that SIGKILL loses none. The file stays open until the process ends. */
export const writerOf = (path: string): Write => {
  const file = openSync(path, "a")
  return (fact) => void writeSync(file, `${JSON.stringify({ at: Math.round(now()), ...fact })}\n`)
}

/** Makes a function that reads the lines that are new since its last call. */
export const readerOf = (path: string, onLine: (line: Line) => void): (() => void) => {
  const buffer = Buffer.alloc(1 << 16)
  const decoder = new StringDecoder()
  let position = 0
  let rest = ""
  return () => {
    const file = openSync(path, "r")
    try {
      for (let size; (size = readSync(file, buffer, 0, buffer.length, position)) > 0; position += size) {
        const lines = (rest + decoder.write(buffer.subarray(0, size))).split("\n")
        rest = lines.pop() ?? ""
        for (const line of lines) onLine(JSON.parse(line) as Line)
      }
    } finally {
      closeSync(file)
    }
  }
}
