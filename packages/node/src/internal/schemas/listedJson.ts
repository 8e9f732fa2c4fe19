/** Writes an answer with only the fields that its schema lists. `shape.ts` explains the mechanism. */
import { muteStreams, textOf, tooDeep } from "@gc/core/unstable/Safeguards"
import type { StandardSchema } from "../../Cluster.ts"
import { type Decoded, isTooLarge, payloadOf, validate } from "../codecs.ts"
import { ListedCopy } from "./listedCopy.ts"
import { Unlisted } from "./shape.ts"
import { shapeOf } from "./shapeOf.ts"

/** The number of times that an answer is copied again, which limits how deeply asynchronous unions can be nested. */
const maxRounds = 32

/** A member that throws on its own, such as one that refers to its parent, is left to the whole schema. */
const isAccepted = (checked: Decoded<unknown>): boolean => "value" in checked || checked.thrown !== undefined

/** The copy for a member that doesn't apply may contain a bigint. */
const keyOf = (copy: unknown): string =>
  JSON.stringify(copy, (_, part: unknown) => (typeof part === "bigint" ? `${part}n` : part))

/** The verdicts of the members of unions. If one is asynchronous, the answer is copied again once that verdict is known. */
class Verdicts {
  readonly pending: Array<Promise<unknown>> = []
  #awaited: Map<object, Map<string, boolean>> | undefined

  of(schema: StandardSchema<unknown>, copy: unknown): boolean {
    const known = this.#awaited?.get(schema)?.get(keyOf(copy))
    if (known !== undefined) return known
    const checked = validate(schema, copy)
    if (!(checked instanceof Promise)) return isAccepted(checked)
    const json = keyOf(copy)
    const byJson = (this.#awaited ??= new Map()).get(schema) ?? new Map<string, boolean>()
    this.#awaited.set(schema, byJson.set(json, false))
    this.pending.push(checked.then((result) => byJson.set(json, isAccepted(result))))
    return false
  }
}

const ifMatching = (checked: Decoded<unknown>, json: string): string => {
  if ("value" in checked) return json
  throw new Error(`it does not match the procedure's schema: ${checked.why}`)
}

const refusalOf = (error: unknown): unknown => {
  if (isTooLarge(error)) return error
  if (error instanceof Unlisted)
    return new Error(`cannot tell which fields its schema allows, because ${error.message}`)
  return new Error(tooDeep(error) ?? textOf(error))
}

const write = (
  result: unknown,
  schema: StandardSchema<unknown>,
  limit: number,
  verdicts: Verdicts,
  round: number
): string | Promise<string> => {
  const listed = new ListedCopy(limit, (member, part) => verdicts.of(member, part))
  let copy: unknown
  try {
    copy = listed.visit(result, shapeOf(schema), "", 0)
  } catch (error) {
    muteStreams(result)
    throw refusalOf(error)
  }
  if (verdicts.pending.length > 0) {
    if (round === maxRounds) throw new Error("its asynchronous unions are nested too deeply")
    return Promise.all(verdicts.pending.splice(0)).then(() => write(result, schema, limit, verdicts, round + 1))
  }
  // The JSON is written first, because some schemas modify their input.
  const json = listed.isJson ? (JSON.stringify(copy) ?? "") : payloadOf(copy, limit)
  const checked = validate(schema, listed.isJson ? copy : JSON.parse(json))
  return checked instanceof Promise ? checked.then((each) => ifMatching(each, json)) : ifMatching(checked, json)
}

/** Returns the JSON of a result or an item. It throws or rejects if the listed fields can't be sent, or don't match the schema. */
export const listedJson = (result: unknown, schema: StandardSchema<unknown>, limit: number): string | Promise<string> =>
  write(result, schema, limit, new Verdicts(), 0)
