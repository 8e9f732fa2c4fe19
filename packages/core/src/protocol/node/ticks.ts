/**
 * Decides when the next tick runs. A **tick** is one run of the detector (`tick` in `detector/failureDetector.ts`),
 * which visits every link and member, and finds the deadlines that have passed.
 *
 * Ticks have to be punctual, but they are also most of what an idle node costs. Three rules set `state.nextTick`, and
 * the earliest one wins:
 *
 * 1. After each tick, the next one is due within `times.idleTick`, which is a second by default.
 * 2. A rule that knows its deadline asks for a tick at that time with `tickBy`. Most rules do so during the previous
 *    tick.
 * 3. Any other step may have started a deadline that no tick has seen yet, so one follows within `times.tick`.
 *
 * The third rule is a safety net, and is too expensive for a large mesh. There, one event such as a join causes a step
 * for each link, and a tick after each step would cost the square of the number of members. The two lists below name
 * the frequent steps that are known not to need it.
 *
 * A new input, frame or output is safe without an entry in these lists, because it then gets its tick. Only add one if
 * it occurs once for each link, and either starts no deadline shorter than `idleTick` or calls `tickBy` itself.
 *
 * This file owns `state.changes`, from which the shell can tell that a node is idle.
 */
import type { LinkFrame } from "../wire/linkFrames.ts"
import { tickSoon } from "./base/emit.ts"
import type { Input, MemberEvent, Output } from "./base/inputsAndOutputs.ts"
import { limits } from "./base/limits.ts"
import type { NodeState } from "./base/state.ts"

/** When the detector runs next. An earlier `Wake` is for dials, and needs no activity of the links. */
export const tickDueAt = (state: NodeState): number => Math.min(state.nextTick, state.probeAt)

export const isHeartbeat = (input: Input): boolean =>
  input._tag === "Frame" && (input.frame._tag === "Heartbeat" || input.frame._tag === "HeartbeatAck")

/**
 * Counts a step that was more than an idle node's routine, and schedules a tick if the step may have started a
 * deadline.
 */
export const planTickAfter = (state: NodeState, input: Input, now: number): void => {
  const changed = !isRoutine(state, input)
  if (changed) state.changes++
  if ((changed || state.dials.size > 0) && !canWaitForIdleTick(state, input)) tickSoon(state, now)
}

/** Whether a step only handled a heartbeat or the timer, and did nothing but send frames. */
const isRoutine = (state: NodeState, input: Input): boolean =>
  (isHeartbeat(input) || input._tag === "Wake") && state.outputs.every(({ _tag }) => _tag === "Send")

/**
 * Whether this node has so many links that it saves ticks, and neither the input nor any output of the step needs one.
 */
const canWaitForIdleTick = (state: NodeState, input: Input): boolean =>
  state.current.size >= limits.ringFrom &&
  inputsThatCanWait.has(input._tag === "Frame" ? input.frame._tag : input._tag) &&
  state.outputs.every((output) => outputsThatCanWait.has(output._tag === "Event" ? output.event._tag : output._tag))

/**
 * The frequent inputs and frames that start no deadline before the next idle tick, or schedule their own tick if they
 * do.
 */
const inputsThatCanWait: ReadonlySet<Input["_tag"] | LinkFrame["_tag"]> = new Set([
  // A tick has scheduled whatever it found pending.
  "Wake",
  // A new link has 5 s for its first frame, and dials have a timer of their own.
  "Authenticated",
  "Welcomed",
  "Ready",
  "DialFailed",
  // `onNewNeighbour` and `onDigest` schedule a tick if a list of peers is urgent.
  "Meta",
  "PeersDigest",
  // These only send or record something.
  "UpdateMetadata",
  "Heartbeat",
  "HeartbeatAck",
  // These ask a member for a reply, for which it gets at least a heartbeat interval.
  "Confirm",
  "Check",
  // This only concerns a suspect, and ticks are frequent while there is one.
  "Vouch"
] as const)

/**
 * The outputs and events of a mesh that is forming. Any other, such as `Close` or `Suspected`, may begin a timed wait.
 */
const outputsThatCanWait: ReadonlySet<Output["_tag"] | MemberEvent["_tag"]> = new Set([
  "Send",
  "Dial",
  "CancelDial",
  "Verdict",
  "Current",
  "Up",
  "Updated"
] as const)
