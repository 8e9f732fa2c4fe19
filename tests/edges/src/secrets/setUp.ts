/** A set-up is a correct use of some options that hold a secret or restrict access. A trial changes it, and sees what happens. */
import * as Redacted from "effect/Redacted"
import { Scene } from "./scene.ts"

/** Options as JavaScript can pass them. */
// oxlint-disable-next-line typescript/no-explicit-any -- the trials put values of the wrong type everywhere
export type Untyped = any

/** Finds out whether the options are in force, for example by letting strangers try to get in. */
export type Probe = () => Promise<boolean | "refuses everyone">

export interface SetUp {
  /** Returns the correct options. Those under `env` become environment variables. */
  readonly options: (scene: Scene) => Untyped
  /** The options to replace with awkward values, such as `transport.tls.key`. */
  readonly paths: ReadonlyArray<string>
  readonly start: (scene: Scene, options: Untyped) => Promise<Probe>
}

/** For each path, its new value, or a function that makes it from the correct one. */
export type Changes = Readonly<
  Record<string, ((correct: Untyped, scene: Scene) => unknown) | string | object | undefined>
>

export type Outcome = "works" | "warns" | "fails" | "refuses everyone" | "is silently open"

export const awkwardForms: Changes = {
  null: () => null,
  "an empty string": "",
  "a promise": (correct) => Promise.resolve(correct),
  "an object": (correct) => ({ value: Redacted.isRedacted(correct) ? Redacted.value(correct) : correct }),
  "a Redacted value": (correct) => Redacted.make(correct)
}

const changed = (
  options: Untyped,
  [key, ...rest]: ReadonlyArray<string>,
  change: (correct: unknown) => unknown
): Untyped =>
  key === undefined
    ? change(options)
    : Object.assign(Array.isArray(options) ? [] : {}, options, { [key]: changed(options?.[key], rest, change) })

const outcomeOf = async (scene: Scene, { options, start }: SetUp, changes: Changes): Promise<Outcome> => {
  const given = Object.entries(changes).reduce(
    (all, [path, to]) =>
      changed(all, path.split("."), (correct) => (typeof to === "function" ? to(correct, scene) : to)),
    await options(scene)
  )
  scene.setVariables(given.env ?? {})
  const probe = await start(scene, given).catch((error: Error) => scene.record("thrown", [error.message, error]))
  if (probe === undefined) return "fails"
  // Only a warning at the start counts, because a node also warns about the strangers that it refuses.
  const hasWarned = scene.warnings.length > 0
  const isInForce = await probe()
  if (hasWarned) return "warns"
  if (isInForce === "refuses everyone") return isInForce
  return isInForce ? "works" : "is silently open"
}

/** Runs a set-up with some changes. `leaks` are the log entries and errors that contain a secret. */
export const tryOut = async (setUp: SetUp, changes: Changes) => {
  const scene = new Scene()
  let outcome: Outcome
  try {
    outcome = await outcomeOf(scene, setUp, changes)
  } finally {
    await scene.close()
  }
  return { outcome, leaks: scene.leaks, output: scene.output.join("\n") }
}
