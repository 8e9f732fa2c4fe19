/**
 * Tells a feature that has to ask every member whether there may be one that only the neighbours reach.
 *
 * The lists of the neighbours name such members, but can lag behind a broken link by half a second. A member that is down here
 * therefore counts too, until a survey has shown that all have lost it.
 */
import type { MemberRecord, NodeState } from "../base/state.ts"
import { isLostToAll, isSurveyed } from "./surveys.ts"

/** How long a survey that has found a member still holds, in milliseconds. After a crash, some witnesses notice later than others. */
const surveyInterval = 100

const isLacked = (state: NodeState, member: MemberRecord): boolean =>
  member.state === "unreachable" ||
  (member.state === "down" && isLostToAll(state, member.name, member.endedAt) !== true)

/** Whether a neighbour may reach a member that this node doesn't, because they have yet to meet or their link is broken. */
export const lacksMember = (state: NodeState): boolean =>
  state.members.values().some((member) => isLacked(state, member)) ||
  state.candidates
    .values()
    .some(({ name, reports }) => reports > 0 && (state.members.get(name)?.state ?? "down") === "down")

/** Returns the members about which `lacksMember` needs a new survey. */
export const toSurvey = (state: NodeState, now: number): ReadonlyArray<string> => {
  const isDue = ({ endedAt, name }: MemberRecord): boolean =>
    !isSurveyed(state, name, isLostToAll(state, name, endedAt) === false ? now - surveyInterval : endedAt)
  return [...state.members.values()]
    .filter((member) => member.state === "down" && isDue(member))
    .map(({ name }) => name)
}
