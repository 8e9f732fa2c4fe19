import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import * as Stream from "effect/Stream"
import { AwaitTimeout } from "../../../errors/ClusterError.ts"
import { canonicalName } from "../../../protocol/wire/names.ts"
import { isCheckable } from "../../../safeguards/internal/foreign.ts"
import type { Engine } from "./engine.ts"
import * as Field from "../../../options/Field.ts"
import { optionSentence } from "../../../options/internal/optionSentence.ts"
import { show } from "../../../options/internal/optionValues.ts"
import { checkOptions } from "../options/optionInvalid.ts"

const described = Field.struct({
  timeout: Field.duration({ description: "How long to wait before giving up.", default: "30 seconds" })
})

/** Whether the argument of `awaitMembers` is a number or a list of names. JavaScript callers can pass anything. */
const isValid = (wanted: unknown): boolean =>
  Array.isArray(wanted)
    ? isCheckable(wanted) && wanted.every((name) => typeof name === "string")
    : typeof wanted === "number" && !Number.isNaN(wanted)

/** Waits for a number of members, or for members by name. Fails after the timeout, or when this node leaves. */
export const awaitMembers = (
  engine: Engine,
  wanted: number | ReadonlyArray<string>,
  options: unknown
): Effect.Effect<void, AwaitTimeout> => {
  const present = (): ReadonlyArray<string> => engine.members().map((member) => member.name)
  const isComplete = (): boolean => {
    const names = present()
    return typeof wanted === "number"
      ? names.length >= wanted
      : wanted.every((name) => names.includes(canonicalName(name)))
  }
  const missing = (): string => {
    const names = present()
    return typeof wanted === "number"
      ? `${wanted} members`
      : wanted.filter((name) => !names.includes(canonicalName(name))).join(", ")
  }
  const failed = (millis: number, text: string, left: boolean): Effect.Effect<never, AwaitTimeout> =>
    Effect.fail(
      new AwaitTimeout({ millis: Math.min(millis, Number.MAX_SAFE_INTEGER), wanted: text, present: present(), left })
    )
  return Effect.suspend(() => {
    const read = checkOptions(described, options)
    if (Result.isFailure(read) && read.failure.key !== "timeout") return Effect.die(read.failure)
    if (!isValid(wanted)) {
      return failed(0, `${show(wanted)} (expected a number of members, or a list of their names)`, false)
    }
    if (Result.isFailure(read)) return failed(0, `${missing()} (${optionSentence(read.failure)})`, false)
    const millis = Duration.toMillis(read.success.timeout)
    return engine.hub.events.pipe(
      Stream.takeUntil(isComplete),
      Stream.runDrain,
      Effect.timeoutOption(Duration.millis(millis)),
      Effect.flatMap((ended) => (isComplete() ? Effect.void : failed(millis, missing(), Option.isSome(ended))))
    )
  })
}
