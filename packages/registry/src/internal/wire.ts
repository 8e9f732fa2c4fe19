/**
 * What the nodes of a registry send each other, as calls to one name. A request starts with a line of JSON, which is either
 * a `Head` or the sender's time. After a head follows the input, and the answers are those of procedures or a `refusal`.
 */
import { decode } from "@gc/core/unstable/Calls"

export type Head = readonly [
  key: string,
  /** A random name for the caller's registry. With the number, it forms the call's ID. */
  session: string,
  /** Counts the calls of the session, from 1. */
  number: number,
  /** The number of a call that has to start first, or 0. */
  after: number,
  /** Whether the caller has no schema for the answer, and so wants the result of the holder's schema. */
  wantsResult?: boolean | undefined
]

/** The first bytes of the answers which say that the handler hasn't run. */
export const refusal = {
  /** The hold that the caller has seen accepts no more calls. */
  ended: 2,
  /** The call has overtaken an earlier one. */
  early: 3
} as const

export const writeHead = (...[key, session, number, after, wantsResult]: Head): string =>
  `[${JSON.stringify(key)},"${session}",${number},${after}${wantsResult ? ",true" : ""}]\n`

export const writeTime = (time: number): string => `${time}\n`

/** Reads the first line of a request, which ends before the byte at `end`. Returns `undefined` if it is invalid. */
export const readLine = (body: Uint8Array, end: number): Head | number | undefined => {
  const line = decode(body.subarray(0, end))
  if ("why" in line) return undefined
  const { value } = line
  if (Number.isSafeInteger(value)) return value as number
  const isHead =
    Array.isArray(value) &&
    typeof value[0] === "string" &&
    typeof value[1] === "string" &&
    /^[\da-f]{1,32}$/.test(value[1]) &&
    typeof value[2] === "number" &&
    typeof value[3] === "number"
  return isHead ? (value as unknown as Head) : undefined
}
