import type { Diagnosis, DiagnosisReason, PeerStatus } from "@gc/core/Cluster"
import type { ConnectError } from "@gc/core/ClusterError"
import { Reason } from "@gc/core/unstable/Errors"
import type { Obstacle } from "./update.ts"

/** Why a peer cannot be reached: an obstacle, with the details of the step that failed. */
export interface DetailedObstacle extends Obstacle {
  readonly detail?: string
}

/**
 * Converts a reason code to the text that the page shows. For an unknown code from a newer node, it uses that node's
 * own text.
 */
export const causeOf = (reason: string | undefined, { detail = "", remedy = "" } = {}): DetailedObstacle => {
  const known = reason !== undefined && Reason.isReason(reason) ? Reason.explain(reason) : { detail, remedy }
  const advice = remedy || known.remedy
  return { why: `${known.detail}.`, ...(advice !== "" && { remedy: advice }) }
}

/**
 * The reasons that may only mean that a node isn't running or is busy. Any other reason shows that it runs but cannot
 * join.
 */
const away: ReadonlySet<DiagnosisReason | undefined> = new Set([
  undefined,
  "name_unknown",
  "host_unknown",
  "refused",
  "no_answer",
  "no_connection",
  "no_transport",
  "no_gc_node",
  "hangs",
  "busy",
  "shutting_down"
])

/** The usual advice for a closed port is to start the node, which is wrong for a node that is known to be running. */
const advertise =
  "the node is running, so check that its transport's advertise and host options give an address that other machines can reach, and that no firewall is in the way"

/** Why a node has no link to a member; `undefined` if it has one, or does not know. */
export const obstacleOf = ({ failure, heldBecause }: PeerStatus): Obstacle | undefined => {
  if (heldBecause !== undefined) return { why: `${heldBecause}.` }
  return failure && causeOf(failure.reason, failure.reason === "refused" ? { remedy: advertise } : failure)
}

/** Why the server can't connect to a member that other nodes see. */
export const connectObstacleOf = ({ detail, reason }: ConnectError): Obstacle => {
  if (reason === "refused") return causeOf(reason, { remedy: advertise })
  return { why: `${detail}.`, ...(reason === "failed" && { remedy: advertise }) }
}

/** The result of a diagnosis that failed. */
interface Found {
  readonly cause: DetailedObstacle
  readonly reason: DiagnosisReason | undefined
  /** Whether a node is running at the diagnosed address, but cannot join. */
  readonly isShutOut: boolean
}

/** The step of a diagnosis that failed; `undefined` if all succeeded. */
export const findFailedStep = ({ steps }: Diagnosis): Found | undefined => {
  const step = steps.findLast(({ ok }) => !ok)
  if (step === undefined) return undefined
  const { detail, reason } = step
  return { cause: { ...causeOf(reason, step), detail }, reason, isShutOut: !away.has(reason) }
}
