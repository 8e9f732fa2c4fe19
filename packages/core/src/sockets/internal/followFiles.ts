import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Scope from "effect/Scope"
import { createHash } from "node:crypto"
import type { ConfigurationError } from "../../errors/ConfigurationError.ts"
import { ReadsInBackground } from "../../os/internal/backgroundReads.ts"
import type { Files } from "../../plugin/Plugin.ts"
import { renewalInterval } from "./certificates.ts"
import { pemFileText } from "./pem.ts"

/** The time after which a read that has not finished is logged, in seconds. */
const hangSeconds = 10

/** Whether a file ends in the middle of a PEM block. OpenSSL would silently use only the blocks before it. */
const isCutOff = (pem: string): boolean => pem.lastIndexOf("-----BEGIN") > pem.lastIndexOf("-----END")

/**
 * Loads PEM files into an object, and updates the object's properties whenever the files change, until the caller's
 * scope closes. If there is no scope, the files are only loaded once.
 *
 * **Details**
 *
 * - The files are read again every 2 seconds. They are opened by path each time, so replacing a file or swapping a
 *   symbolic link is noticed too.
 * - A change only takes effect once two reads in a row agree, because a renewal writes the files one after another.
 * - If the new files can't be used, the object stays as it is and the reason is logged once.
 * - Only the first read is synchronous. If a later one hangs, the object stays as it is and a warning is logged
 *   after 10 seconds. No other certificate files are read until that read has finished.
 *
 * @category utils
 * @since 0.1.0
 */
export const followFiles = Effect.fnUntraced(function* <A extends object>(options: {
  /** The option that names the files, for the log. */
  readonly key: string
  readonly paths: ReadonlyArray<string>
  readonly files: Files
  readonly load: Effect.Effect<A, ConfigurationError>
  /** Returns a reason to reject the newly loaded properties and keep the current ones. Default: accept them all. */
  readonly objection?: (loaded: A, next: A, now: number) => string | undefined
}): Effect.fn.Return<A, ConfigurationError> {
  const { files, key, load, objection, paths } = options
  const read = Effect.forEach(paths, (path) =>
    Effect.matchEffect(files.read(key, path), {
      onFailure: ({ message }) => Effect.succeed(message),
      onSuccess: pemFileText
    })
  )
  // Only a hash of the files is kept for comparison, because one of them may be a private key.
  const digestOf = (texts: ReadonlyArray<string>) => createHash("sha256").update(texts.join()).digest("hex")
  let last = digestOf(yield* read)
  let used: string | undefined = last
  let warning: string | undefined
  const loaded = yield* load
  /** Loads the files again and applies them. Returns the reason if they can't be used. */
  const renew = Effect.gen(function* () {
    const next = yield* load
    const problem = objection?.(loaded, next, yield* Clock.currentTimeMillis)
    if (problem === undefined) Object.assign(loaded, next)
    return problem
  }).pipe(Effect.catch(({ message }) => Effect.succeed(message.replace(/\s*\n\s*/g, " "))))
  const check = Effect.gen(function* () {
    const texts = yield* read
    const before = last
    last = digestOf(texts)
    if (last !== before || last === used) return
    const cutOff = paths[texts.findIndex(isCutOff)]
    const problem =
      cutOff === undefined
        ? yield* renew
        : `${files.resolve(cutOff)} is cut off in the middle of a PEM block; write the file again`
    if (problem === undefined)
      yield* Effect.logInfo(`${key}: the files have changed, and new connections will use them`)
    else if (problem !== warning)
      yield* Effect.logWarning(
        `${key}: still using the last good files, because the new ones cannot be used: ${problem}`
      )
    used = problem === undefined ? last : undefined
    warning = problem
  })
  const warnOfHang = Effect.logWarning(
    `${key}: still using the last good files, because reading them has not finished after ${hangSeconds} s; check whether a mount with gc's certificates hangs`
  ).pipe(
    Effect.annotateLogs({ files: paths.join(", ") }),
    Effect.delay(hangSeconds * 1_000),
    Effect.andThen(Effect.never)
  )
  const follow = Effect.raceFirst(check, warnOfHang).pipe(
    Effect.delay(renewalInterval),
    Effect.forever,
    Effect.provideService(ReadsInBackground, true)
  )
  const scope = yield* Effect.serviceOption(Scope.Scope)
  if (Option.isSome(scope)) yield* Effect.forkIn(follow, scope.value)
  return loaded
})
