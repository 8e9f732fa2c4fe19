/** The errors in the answers of procedures (GC/1 section 11.2). */
import { clip } from "../../safeguards/internal/foreign.ts"

/** The maximum number of errors in an answer: the handler's, its causes, and those of an `AggregateError`. */
export const maxErrors = 8

/** The maximum number of characters in one stack, and in the JSON of all fields of one error. */
export const maxText = 4_096

/** The message for a thrown object that has none. Its fields must stay out of the message, which frameworks show to browsers. */
export const noMessage = "the handler threw an object without a message"

/** The maximum number of issues that the error about an input lists. */
const maxIssues = 20

/** The maximum number of characters of a schema's complaint that are quoted in an error message. */
export const maxReason = 1_000

/** The maximum number of characters in the message of an issue, and in a key of its path, if the whole issues don't fit. */
const maxIssueText = 200

/** A problem that a schema has found, with the keys that lead to the value. */
interface Issue {
  readonly message: string
  readonly path?: ReadonlyArray<unknown> | undefined
}

const fits = (issues: ReadonlyArray<Issue>): boolean => JSON.stringify({ issues }).length <= maxText

const shortened = ({ message, path = [] }: Issue): Issue => ({
  message: clip(message, maxIssueText),
  path: path.map((key) => (typeof key === "string" ? clip(key, maxIssueText) : key))
})

/**
 * Shortens and drops validation issues until they fit into `maxText`. They can be long, because most libraries list
 * every allowed value.
 */
const fitting = (issues: ReadonlyArray<Issue>): ReadonlyArray<Issue> => {
  if (fits(issues)) return issues
  const kept = issues.map(shortened)
  while (kept.length > 1 && !fits(kept)) kept.pop()
  return fits(kept) ? kept : kept.map(({ message }) => ({ message, path: [] }))
}

/**
 * Creates the error for an input that a procedure's schema has rejected. If the schema threw, pass what it threw as the
 * `cause` in `options`.
 */
export const inputInvalid = (
  name: string,
  why: string,
  issues: ReadonlyArray<Issue> = [],
  options?: ErrorOptions
): Error & { readonly code: string; readonly issues: ReadonlyArray<Issue> } => {
  const error = new Error(`the input of "${name}" does not match its schema: ${why.slice(0, maxReason)}`, options)
  return Object.assign(error, { code: "InputInvalid", issues: fitting(issues.slice(0, maxIssues)) })
}

/** The node and the procedure that a remote error came from. */
export interface Origin {
  readonly node: string
  readonly call: string
}

/** Returns the line that stands for a call in the stack of an error. */
export const callFrame = ({ call, node }: Origin): string => `    at call "${call}"${node && ` on ${node}`}`

/** Maps each error that was received from a remote handler to the custom fields that it arrived with. */
const received = new WeakMap<object, object>()

/** Returns the fields that an error has arrived with, or `undefined` if it hasn't come from another handler. */
export const receivedFields = (error: object): object | undefined => received.get(error)

/**
 * Rebuilds an error from the JSON in an answer. It only accepts strings as the name and message, and strings or numbers
 * as the code, because converting any other value can throw.
 *
 * The error's own fields go under `remote`, which isn't enumerable. Otherwise, web frameworks would act on a remote
 * `statusCode`, and apps that send errors to their clients as JSON would leak the fields.
 */
export const decodeError = (given: unknown, origin: Origin, budget = { left: maxErrors }): Error => {
  const { cause, code, errors, fields, message, name, stack } = Object(given) as Record<string, unknown>
  const text = typeof message === "string" ? message : ""
  budget.left--
  const inner = (each: unknown): ReadonlyArray<Error> => (budget.left > 0 ? [decodeError(each, origin, budget)] : [])
  const [options] = cause === undefined ? [] : inner(cause).map((each) => ({ cause: each }))
  const error = Array.isArray(errors)
    ? new AggregateError(errors.flatMap(inner), text, options)
    : new Error(text, options)
  Object.assign(
    error,
    typeof name === "string" && { name },
    (typeof code === "string" || typeof code === "number") && { code }
  )
  error.stack = typeof stack === "string" ? stack : String(error)
  const own = typeof fields === "object" && fields !== null ? fields : {}
  received.set(error, own)
  return Object.defineProperty(error, "remote", { value: { ...own, ...origin }, writable: true, configurable: true })
}
