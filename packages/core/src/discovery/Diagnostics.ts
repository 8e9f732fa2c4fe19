/**
 * Describes the failures of a discovery for errors, logs and `gcluster doctor`, and keeps secrets out of those messages.
 *
 * **Gotchas**
 *
 * This module may change in any release.
 *
 * @since 0.8.0
 */
import type * as Option from "effect/Option"
import type * as Schema from "effect/Schema"
import * as Reason from "../errors/internal/reasons.ts"
import * as Tagged from "../errors/internal/taggedError.ts"
import type { KnownCode } from "../errors/DiscoveryError.ts"
import * as LocalMachine from "../os/internal/localMachine.ts"
import * as PathOrSecret from "../os/internal/pathOrSecret.ts"
import * as Credentials from "../protocol/wire/credentials.ts"
import * as ErrorText from "../safeguards/internal/errorText.ts"

/**
 * A problem and its fix. Spread it into a `Finding` of the doctor.
 *
 * @category models
 * @since 0.8.0
 */
export interface Explanation {
  /** A code for scripts, such as `"token_expired"`. */
  readonly reason: string
  /** What went wrong, as a clause without a full stop. */
  readonly detail: string
  /** How to fix the problem, as an instruction without a full stop. */
  readonly remedy: string
}

/**
 * Explains one of gc's `DiscoveryCode` values, or a problem of your own. `seen` is what you have observed, such as an address or an
 * error code, and is added to `detail` in brackets.
 *
 * @category constructors
 * @since 0.8.0
 */
export const explain = (problem: KnownCode | Explanation, seen?: string): Explanation =>
  typeof problem === "string"
    ? { reason: problem, ...Reason.explain(problem, seen) }
    : { reason: problem.reason, ...Reason.withSeen(problem, seen) }

/**
 * Returns the same as {@link explain} in a single line without the code, for an error or a log.
 *
 * @category constructors
 * @since 0.8.0
 */
export const sentence = (problem: KnownCode | Explanation, seen?: string): string =>
  Reason.inOneLine(explain(problem, seen))

/**
 * Returns the message of anything that was thrown, and never throws itself. If the message is empty, as it is when several addresses
 * refuse a connection, it returns the error's code or name.
 *
 * @category accessors
 * @since 0.8.0
 */
export const errorMessage: (error: unknown) => string = ErrorText.errorMessage

/**
 * Returns the code of a system error, such as `ECONNREFUSED`. If the error has no code, it returns the message instead.
 *
 * @category accessors
 * @since 0.8.0
 */
export const errorCode: (error: unknown) => string = ErrorText.errorCode

/**
 * If a system call failed because this machine lacks something, such as file descriptors, this returns a sentence with the problem
 * and its fix. Show that instead of blaming your server. `error` can be any object with a `code`. If it comes from an attempt to
 * connect and has no `syscall`, pass `"connect"` as `call`.
 *
 * @category accessors
 * @since 0.8.0
 */
export const shortage: (error: unknown, call?: "connect") => Option.Option<string> = LocalMachine.shortage

/**
 * Hides the user name and password in a string that was given as an address, so that a message can quote it. The string needn't be
 * a valid URL. Call this before you shorten the string.
 *
 * **Gotchas**
 *
 * A password that starts with digits and then a comma, slash or space looks like a port, and isn't recognised.
 *
 * @category combinators
 * @since 0.8.0
 */
export const hideCredentials: (text: string) => string = Credentials.hideCredentials

/**
 * Returns the absolute path of a file that can't be read, for a message. People sometimes give a key in place of its path, so it
 * returns a placeholder if `given` may be a secret. A relative path is resolved against `directory`, or the working directory.
 *
 * @category combinators
 * @since 0.8.0
 */
export const shownPath: (given: string, directory?: string) => string = PathOrSecret.shownPath

/**
 * Works like `Schema.TaggedError`, but a log shows the error's `message` too, and not only its fields.
 *
 * @category constructors
 * @since 0.8.0
 */
export const TaggedError: typeof Schema.TaggedError = Tagged.TaggedError
