/**
 * Translates between the failures of Effect and the errors of procedures.
 *
 * JavaScript tells errors apart by their `code` or their `name`, and Effect by their `_tag`. A declared error therefore
 * travels with its tag in both places, and with its encoded form as `fields`. A defect has the field `defect`, so that a
 * caller doesn't mistake an error that a handler has passed to `Effect.orDie` for the declared error of that name.
 */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Predicate from "effect/Predicate"
import type * as Schema from "effect/Schema"
import * as SchemaIssue from "effect/SchemaIssue"
import { clip, isError, peek, textOf } from "../../safeguards/internal/foreign.ts"
import { jsonWithin } from "../../safeguards/internal/jsonLoss.ts"
import { type Codec, reasonOf, write } from "./procedureCodecs.ts"
import { callFrame, decodeError, inputInvalid, maxReason, maxText, noMessage, type Origin } from "./procedureErrors.ts"
import { answerOverhead, outcome } from "./procedurePayloads.ts"
import type { Served } from "./served.ts"

/** The JSON form in which an error is sent to the caller. */
export interface WireError {
  readonly message: string
  readonly name?: string | undefined
  readonly code?: string | number | undefined
  readonly stack?: string | undefined
  readonly fields: object
  readonly cause?: WireError | undefined
}

const describeDeclared = (error: unknown, json: unknown): WireError => {
  const fields = Predicate.isObject(json) ? json : { value: json ?? null }
  const tag = "_tag" in fields && typeof fields._tag === "string" ? fields._tag : undefined
  const { message } = Object(error) as { readonly message?: unknown }
  const text =
    typeof message === "string" && message !== ""
      ? message
      : textOf(typeof json === "string" ? write(clip(json)) : json).slice(0, maxReason)
  return { name: tag, code: tag, message: text, fields }
}

/** Describes a thrown object that isn't an error. Effect would put all its fields into the message if it has none. */
const describeObject = (thrown: object): WireError => {
  const textAt = (key: string) => [peek(thrown, key)].find(Predicate.isString)?.slice(0, maxText)
  const code = textAt("code") ?? [peek(thrown, "code")].find(Predicate.isNumber)
  return { name: textAt("name"), code, message: textAt("message") ?? noMessage, fields: { defect: true } }
}

const describeDefect = (cause: Cause.Cause<unknown>): WireError => {
  const thrown = Cause.hasDies(cause) ? Cause.squash(cause) : undefined
  if (Predicate.isObjectOrArray(thrown) && !isError(thrown)) return describeObject(thrown)
  const error = Cause.hasDies(cause) ? Cause.prettyErrors(cause)[0] : undefined
  const message = error?.message ?? "the handler was interrupted"
  return { name: error?.name, message, stack: error?.stack?.slice(0, maxText), fields: { defect: true } }
}

/** Describes a defect by nothing but its encoded form, because the RPC's schema for defects may be there to hide the rest. */
const describeThrough = (codec: Codec, cause: Cause.Cause<unknown>): Effect.Effect<WireError> =>
  Effect.matchCause(codec.encode(Cause.squash(cause)), {
    onSuccess: (json) => {
      const textAt = (key: string) => [peek(json, key)].find(Predicate.isString)?.slice(0, maxText)
      const message = textAt("message") ?? textOf(json).slice(0, maxText)
      return { name: textAt("name"), message, stack: textAt("stack"), fields: { defect: true } }
    },
    onFailure: () => ({
      message: "the handler failed with a defect that the RPC's schema can't encode",
      fields: { defect: true }
    })
  })

/** Describes the failure of a handler. It fails if the RPC doesn't declare the handler's error. */
export const describeFailure = (
  { defect, error: codec }: { readonly error: Codec; readonly defect: Codec | undefined },
  cause: Cause.Cause<unknown>
): Effect.Effect<WireError, string> =>
  Option.match(Cause.findErrorOption(cause), {
    onNone: () =>
      defect !== undefined && Cause.hasDies(cause)
        ? describeThrough(defect, cause)
        : Effect.sync(() => describeDefect(cause)),
    onSome: (error) =>
      Effect.mapBoth(codec.encode(error), {
        onSuccess: (json) => describeDeclared(error, json),
        onFailure: () => `the handler failed with an error that the RPC doesn't declare: ${reasonOf(Cause.fail(error))}`
      })
  })

/** Describes an input that the schema has rejected, in the same way as `@gc/node`. */
const describeInput = (tag: string, cause: Cause.Cause<Schema.SchemaError>): WireError => {
  const issuesOf = SchemaIssue.makeFormatterStandardSchemaV1()
  const found = Option.map(Cause.findErrorOption(cause), ({ issue }) => issuesOf(issue).issues)
  const { code, issues, message, name } = inputInvalid(tag, reasonOf(cause), Option.getOrUndefined(found))
  return { name, code, message, fields: { issues }, cause: Cause.hasDies(cause) ? describeDefect(cause) : undefined }
}

/** Writes an error. If JSON can't carry it in `maxBytes`, the caller gets only its name, its code and the start of its message. */
export const writeError = (error: WireError, maxBytes: number): string => {
  const { code, name } = error
  let { message } = error
  try {
    const whole = jsonWithin(error, maxBytes)
    if (typeof whole === "string" && Buffer.byteLength(whole) <= maxBytes) return whole
  } catch (problem) {
    message = `the handler's error can't be sent: ${reasonOf(Cause.die(problem))}: ${message}`
  }
  return write({ name, code, message: message.slice(0, maxReason), fields: { defect: true } })
}

/** Answers a call with an error, in a frame of at most `maxMessageSize` bytes. */
export const answerError = (call: Served, error: WireError, maxMessageSize: number): void =>
  call.answer(outcome.error, writeError(error, maxMessageSize - answerOverhead))

/** Answers a call whose input the schema of the procedure `tag` has rejected. */
export const rejectInput = (
  call: Served,
  tag: string,
  cause: Cause.Cause<Schema.SchemaError>,
  maxMessageSize: number
): void => {
  const error = describeInput(tag, cause)
  call.mismatch = error.message
  call.outcome = "failed"
  answerError(call, error, maxMessageSize)
}

/** Returns the values that a declared error may be decoded from, starting with the most exact. */
const candidatesOf = (json: unknown): ReadonlyArray<unknown> => {
  const { code, fields, message, name } = Object(json) as Record<string, unknown>
  const own = Predicate.isObject(fields) ? fields : undefined
  if (own?.["defect"] === true && Object.keys(own).length === 1) return []
  const fromJavaScript = [code, name].map((_tag) => ({ _tag, message, code, ...own }))
  if (own === undefined) return fromJavaScript
  if (name !== undefined || code !== undefined) return "_tag" in own ? [own, ...fromJavaScript] : fromJavaScript
  return Object.keys(own).join() === "value" ? [own["value"], own] : [own]
}

/** Whether `describeDeclared` has written an error. Its server counts any other error as a failed call. */
const isDeclared = (json: unknown): boolean => {
  const fields = peek(json, "fields")
  return Predicate.isObject(fields) && fields["defect"] !== true && peek(json, "name") === fields["_tag"]
}

/**
 * Fails with the declared error that an answer stands for, or else dies with an error that says where it came from. It
 * calls `onUnreadable` if only the server declares the error.
 */
export const failWith = (
  codec: Codec,
  json: unknown,
  origin: Origin,
  onUnreadable: () => void
): Effect.Effect<never, unknown> =>
  candidatesOf(json).reduceRight<Effect.Effect<never, unknown>>(
    (otherwise, candidate) =>
      Effect.matchCauseEffect(codec.decode(candidate), { onSuccess: Effect.fail, onFailure: () => otherwise }),
    Effect.suspend(() => {
      if (isDeclared(json)) onUnreadable()
      const error = decodeError(json, origin)
      error.stack = `${error.stack}\n${callFrame(origin)}`
      return Effect.die(error)
    })
  )
