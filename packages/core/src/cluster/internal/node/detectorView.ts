import { confirmedAt } from "../../../protocol/node/detector/roundTrips.ts"
import { isLostToAll, isSurveyed } from "../../../protocol/node/detector/surveys.ts"
import type { Member } from "../../../nodes/Member.ts"
import type { Engine } from "./engine.ts"

/** The parts of the failure detector on which a lease depends. */
export interface DetectorView {
  /** The longest pause that never gets this node declared down, even if its whole machine is suspended, in milliseconds. */
  readonly safePause: number
  /** The latest time for which `hasConfirmed` is true. */
  readonly confirmedAt: (node: string) => number
  /** The members that are down here. */
  readonly downMembers: () => ReadonlyArray<Pick<Member, "instance" | "metadata"> & { readonly name: string }>
  /**
   * Whether all members had lost one that is down here, at some time after `since`. If that is unknown, they are asked once, and a
   * later call returns their answer.
   */
  readonly isLostToAll: (node: string, since: number) => boolean | undefined
}

export const detectorViewOf = (engine: Engine): DetectorView => {
  const { state } = engine
  const { goneAfter, heartbeat } = state.times
  return {
    safePause: Math.min(engine.toleratedPause, goneAfter - 1.5 * heartbeat),
    confirmedAt: (name) => confirmedAt(state, name),
    downMembers: () => [...state.members.values()].filter((member) => member.state === "down"),
    isLostToAll: (name, since) => {
      if (!isSurveyed(state, name, since)) engine.dispatch({ _tag: "Survey", name, since })
      return isLostToAll(state, name, since)
    }
  }
}
