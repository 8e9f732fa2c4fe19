/** Writes an answer with only the fields that its schema lists. `shape.ts` explains the mechanism. */
import * as AppValues from "@gc/core/unstable/AppValues"
import type { StandardSchema } from "../../Cluster.ts"
import { type Decoded, isTooLarge, payloadOf, validate } from "../codecs.ts"
import { countFields, expectKept } from "./freeForm.ts"
import { type Judge, ListedCopy } from "./listedCopy.ts"
import { resultJson } from "./resultJson.ts"
import { Unlisted } from "./shape.ts"
import { shapeOf } from "./shapeOf.ts"

/** The number of times that an answer is copied again, which limits how deeply asynchronous unions can be nested. */
const maxRounds = 32

type Verdict = ReturnType<Judge>

const verdictOf = (checked: Decoded<unknown>): Verdict => "value" in checked || (checked.thrown ? undefined : false)

/** The copy for a member that doesn't apply may contain a bigint. */
const keyOf = (copy: unknown): string =>
  JSON.stringify(copy, (_, part: unknown) => (typeof part === "bigint" ? `${part}n` : part))

/** The verdicts of the members of unions. If one is asynchronous, the answer is copied again once that verdict is known. */
class Verdicts {
  readonly pending: Array<Promise<unknown>> = []
  #awaited: Map<object, Map<string, Verdict>> | undefined

  of(schema: StandardSchema<unknown>, copy: unknown): Verdict {
    const known = this.#awaited?.get(schema)
    if (known?.has(keyOf(copy))) return known.get(keyOf(copy))
    const checked = validate(schema, copy)
    if (!(checked instanceof Promise)) return verdictOf(checked)
    const json = keyOf(copy)
    const byJson = (this.#awaited ??= new Map()).getOrInsert(schema, new Map()).set(json, false)
    this.pending.push(checked.then((result) => byJson.set(json, verdictOf(result))))
    return false
  }
}

const refusalOf = (error: unknown): unknown => {
  if (isTooLarge(error)) return error
  if (error instanceof Unlisted)
    return new Error(`cannot tell which fields its schema allows, because ${error.message}`)
  return new Error(AppValues.tooDeep(error) ?? AppValues.textOf(error))
}

/** An answer that is being written. */
interface Writing {
  readonly answer: unknown
  readonly schema: StandardSchema<unknown>
  readonly limit: number
  readonly wantsResult: boolean
  /** Whether a required field may come from a getter that a `toJSON` leaves out. That is only tried if the answer fails without it. */
  readonly readsGetters: boolean
  readonly verdicts: Verdicts
}

/**
 * If no member of a union accepts a value, the first copy has the fields of the nearest one, so that the schema can say what is wrong.
 * Should the schema accept that copy, the answer is written again without `mayGuess`.
 */
const write = (writing: Writing, round: number, mayGuess: boolean): string | Promise<string> => {
  const { answer, limit, readsGetters, schema, verdicts } = writing
  const listed = new ListedCopy(limit, (member, part) => verdicts.of(member, part), mayGuess, readsGetters)
  let copy: unknown
  try {
    copy = listed.visit(answer, shapeOf(schema), "", 0)
  } catch (error) {
    AppValues.muteStreams(answer)
    throw refusalOf(error)
  }
  if (verdicts.pending.length > 0) {
    if (round === maxRounds) throw new Error("its asynchronous unions are nested too deeply")
    return Promise.all(verdicts.pending.splice(0)).then(() => write(writing, round + 1, mayGuess))
  }
  // The JSON is written first, because some schemas modify their input.
  const json = !listed.isJson ? payloadOf(copy, limit) : writing.wantsResult ? "" : (JSON.stringify(copy) ?? "")
  const counts = listed.freeForm && !writing.wantsResult ? countFields(copy, listed.freeForm) : undefined
  const finish = (checked: Decoded<unknown>): string | Promise<string> => {
    if ("why" in checked && listed.hasUsedToJson && !readsGetters)
      return write({ ...writing, readsGetters: true }, 0, true)
    if ("why" in checked)
      throw new Error(
        `it does not match the procedure's schema: ${mayGuess ? checked.why : "no member of a union accepts its value"}`
      )
    if (listed.hasGuessed) return write(writing, 0, false)
    if (counts !== undefined) expectKept(counts, checked.value)
    return writing.wantsResult ? resultJson(checked.value, limit) : json
  }
  const checked = validate(schema, listed.isJson ? copy : JSON.parse(json))
  return checked instanceof Promise ? checked.then(finish) : finish(checked)
}

/**
 * Returns the JSON of the listed fields of an answer or an item, or with `wantsResult` that of what the schema makes of them. It throws or
 * rejects if they can't be sent, or don't match the schema.
 */
export const listedJson = (
  answer: unknown,
  schema: StandardSchema<unknown>,
  limit: number,
  wantsResult: boolean
): string | Promise<string> =>
  write({ answer, schema, limit, wantsResult, readsGetters: false, verdicts: new Verdicts() }, 0, true)
