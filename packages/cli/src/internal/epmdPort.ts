import * as Field from "@gc/core/Field"
import * as Result from "effect/Result"

const port = Field.port({ description: "The port that epmd listens on.", default: 4_369 })

/**
 * Returns the port in `ERL_EPMD_PORT`, or else the default port of epmd. Returns `undefined` if the variable is wrong, which
 * the source `epmd` reports.
 */
export const epmdPort = (): number | undefined => {
  const text = process.env["ERL_EPMD_PORT"]
  return Result.getOrUndefined(port.read(text ? Number(text) : undefined, "ERL_EPMD_PORT"))
}
