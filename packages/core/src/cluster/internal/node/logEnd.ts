import * as Cause from "effect/Cause"
import { errorMessage } from "../../../safeguards/internal/errorText.ts"
import { TransportError } from "../../../errors/TransportError.ts"
import type { Engine } from "./engine.ts"
import type { Link } from "../link/link.ts"

/** The message of the error in a cause. */
export const detailOf = (cause: Cause.Cause<unknown>): string => errorMessage(Cause.squash(cause))

/** Logs the end of a connection: a defect as an error, invalid frames or a close code as a warning, anything else as a debug line. */
export const logEnd = (engine: Engine, text: string, cause: Cause.Cause<unknown>, link: Link): void => {
  if (Cause.hasInterruptsOnly(cause)) return
  const fields = { peer: link.name, remote: link.connection.remote }
  if (Cause.hasDies(cause))
    return engine.log.write("Error", `${text} with an unexpected error: ${Cause.pretty(cause)}`, fields)
  const line = `${text}: ${detailOf(cause)}`
  const error = Cause.squash(cause)
  const closeDetail =
    error instanceof TransportError && error.reason._tag === "Closed" ? error.reason.detail : undefined
  const member = engine.state.members.get(link.name)
  if (member !== undefined) engine.closeDetails.set(member, closeDetail)
  if (closeDetail !== undefined) engine.log.warn(`closed ${link.name}`, line, fields)
  else if (isInvalidFrame(error)) engine.log.warn(`no frame ${link.name}`, line, fields)
  else engine.log.write("Debug", line, fields)
}

/** Whether the peer sent an invalid frame, because of a bug, or because it is another program. */
const isInvalidFrame = (error: unknown): boolean =>
  error instanceof TransportError && (error.reason._tag === "FrameTooLarge" || error.reason._tag === "FrameMalformed")
