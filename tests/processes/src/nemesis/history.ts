/** The facts that the history of a run consists of. */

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

/** The kinds of fault that have a victim among the nodes of this build. */
export const kindsWithVictim = faultKinds.filter((kind) => !["disk", "database", "dns", "release"].includes(kind))

/** What a process runs: this build with everything on top, this build with only a channel and topics, or the last release. */
export type Kind = "full" | "plain" | "released"

/** The entities that the nodes call. */
export const carts = Array.from({ length: 12 }, (_, index) => `cart-${index + 1}`)

/** The time between two runs of each schedule, in milliseconds. */
export const runInterval = 2_000

/** How long a node that is leaving waits for a run of the mailing, in milliseconds. */
export const stopTimeout = 3_000

/** The time between two pulses of a process, in milliseconds. */
export const pulseInterval = 1_000

/** A process: its slot and a number, such as `n3.2`. */
export type Id = string

export const slotOf = (id: Id): string => id.split(".", 1)[0] as string

/** The slot of a node's name, such as `n3@10.0.0.3`. */
export const slotOfNode = (name: string): string => name.split("@", 1)[0] as string

/** A message that a subscription has received. The message itself names its publisher, its topic and its number. */
export type Delivery = readonly [subscription: number, from: Id, topic: string, n: number]

/** The items of a stream are `length` numbers from `first` on. Then its handler returns or throws, or its caller leaves the loop. */
export interface StreamPlan {
  readonly first: number
  readonly length: number
  readonly ending: "complete" | "thrown" | "abandoned"
}

export interface Usage {
  readonly heap: number
  readonly timers: number
  readonly descriptors: number
}

export type Fact =
  // Of the harness:
  | { readonly is: "plan"; readonly seed: number; readonly minutes: number; readonly hasLastingFaults?: boolean }
  | { readonly is: "started"; readonly by: Id; readonly kind: Kind; readonly isBun?: boolean }
  | { readonly is: "signal"; readonly by: Id; readonly signal: "SIGKILL" | "SIGTERM" }
  | { readonly is: "ended"; readonly by: Id; readonly how: string }
  | { readonly is: "fault"; readonly kind: FaultKind; readonly seats: ReadonlyArray<string>; readonly how?: string }
  /** The seeds have ended, and no discovery lists a plain node. Or that is over. */
  | { readonly is: "seeds"; readonly areRetired: boolean }
  /** All faults have ended, although the seeds may still be retired and a node may still be busy. */
  | { readonly is: "healed" }
  /** The cluster has had its time to recover. */
  | { readonly is: "deadline" }
  | { readonly is: "finished" }
  // Of a process, or of its client of socket.io:
  /** `lag` is the time for which it stood still since its last pulse, of which it `blocked` a part on purpose. */
  | { readonly is: "pulse"; readonly by: Id; readonly lag: number; readonly blocked?: number }
  | { readonly is: "seen"; readonly by: Id; readonly peer: Id; readonly tag: string; readonly reason?: string }
  | { readonly is: "sent"; readonly by: Id; readonly over: Medium; readonly n: number }
  | { readonly is: "heard"; readonly by: Id; readonly over: Medium; readonly all: ReadonlyArray<readonly [Id, number]> }
  /** The process is about to publish its messages up to number `n`, to every topic. */
  | { readonly is: "posted"; readonly by: Id; readonly n: number }
  | { readonly is: "subscribing"; readonly by: Id; readonly subscription: number; readonly topic: string }
  | { readonly is: "subscribed" | "unsubscribed"; readonly by: Id; readonly subscription: number }
  | { readonly is: "delivered"; readonly by: Id; readonly all: ReadonlyArray<Delivery> }
  | { readonly is: "gap"; readonly by: Id; readonly subscription: number; readonly slot: string }
  | { readonly is: "served"; readonly by: Id; readonly caller: Id; readonly n: number }
  | { readonly is: "called"; readonly by: Id; readonly n: number; readonly outcome: CallOutcome }
  | ({ readonly is: "streaming"; readonly by: Id; readonly n: number } & StreamPlan)
  /** The handler of a stream starts or ends. */
  | { readonly is: "producing" | "produced"; readonly by: Id; readonly caller: Id; readonly n: number }
  | {
      readonly is: "streamed"
      readonly by: Id
      readonly n: number
      readonly items: ReadonlyArray<number>
      readonly outcome: StreamOutcome
    }
  /** A state has all entries of one process. */
  | { readonly is: "published"; readonly by: Id; readonly state: string }
  | { readonly is: "present"; readonly by: Id; readonly states: Readonly<Record<Id, string>> }
  /** `what` is `job`, or a cart. */
  | { readonly is: "runs"; readonly by: Id; readonly what: string; readonly runs: boolean }
  | { readonly is: "answered"; readonly by: Id; readonly cart: string }
  | { readonly is: "due"; readonly by: Id; readonly due: number }
  /** A run of the mailing starts, `late` milliseconds after it was due. */
  | { readonly is: "mailing"; readonly by: Id; readonly due: number; readonly late: number }
  | { readonly is: "mailed"; readonly by: Id; readonly due: number; readonly outcome: RunOutcome }
  | ({ readonly is: "usage"; readonly by: Id } & Usage)

export type Medium = "channel" | "socket.io"

export type CallOutcome = "answered" | "wrong answer" | "may have run" | "has not run"

export type StreamOutcome = StreamPlan["ending"] | "may have run" | "has not run"

/** A run is "cut short" if it was told to stop and has stored nothing. */
export type RunOutcome = "stored" | "failed" | "cut short"

/** A fact with its time on the machine's monotonic clock. */
export type Line = Fact & { readonly at: number }

export type Write = (fact: Fact) => void
