/**
 * Writes the result of an output schema, for a caller that doesn't have the schema.
 *
 * A transformation may return more than JSON can hold. Its input can't be sent instead, because that may contain a field which the
 * transformation removes. So we convert the types that have an obvious form in JSON, and fail for the others.
 */
import * as AppValues from "@gc/core/unstable/AppValues"
import { isTooLarge, payloadOf } from "../codecs.ts"

function convert(this: object, key: string, part: unknown): unknown {
  if (typeof part === "function") return undefined
  if (typeof part === "bigint") return String(part)
  if (part instanceof Set) return [...part]
  if (part instanceof Map)
    return part.keys().every((name) => typeof name === "string") ? Object.fromEntries(part) : [...part]
  // `part` is already the result of a `toJSON`.
  const given: unknown = Reflect.get(this, key)
  const loss =
    (typeof AppValues.peek(given, "toJSON") === "function" ? AppValues.lossOf(given, true) : undefined) ??
    AppValues.lossOf(part, false)
  if (loss !== undefined) throw new Error(`JSON ${loss}`)
  return part
}

export const resultJson = (result: unknown, limit: number): string => {
  try {
    return payloadOf(result, limit)
  } catch (error) {
    if (isTooLarge(error)) throw error
  }
  try {
    return JSON.stringify(result, convert) ?? ""
  } catch (error) {
    const why = AppValues.tooDeep(error) ?? AppValues.textOf(AppValues.peek(error, "message"))
    throw new Error(`the result of its schema can't be sent: ${why}; call it with its procedure instead of its name`, {
      cause: error
    })
  }
}
