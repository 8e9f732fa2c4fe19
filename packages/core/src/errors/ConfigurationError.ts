/**
 * The errors that you get when a configuration can't be used. You can also import them from `Configuration` and
 * `Plugin`.
 *
 * @since 0.1.0
 */
import * as Schema from "effect/Schema"
import { optionSentence } from "../options/internal/optionSentence.ts"
import { TaggedError } from "./internal/taggedError.ts"

/**
 * The configuration file can't be read, or a file that it refers to can't be read.
 *
 * @category errors
 * @since 0.1.0
 */
export class FileUnreadable extends TaggedError<FileUnreadable>("@gc/core/FileUnreadable")("FileUnreadable", {
  path: Schema.String,
  detail: Schema.String,
  remedy: Schema.String
}) {
  override get message(): string {
    return `${this.path} cannot be read (${this.detail}); ${this.remedy}`
  }
}

/**
 * The file isn't valid JSON. `line` and `column` point to the mistake, and both count from 1.
 *
 * @category errors
 * @since 0.1.0
 */
export class FileMalformed extends TaggedError<FileMalformed>("@gc/core/FileMalformed")("FileMalformed", {
  path: Schema.String,
  line: Schema.Finite,
  column: Schema.Finite,
  detail: Schema.String
}) {
  override get message(): string {
    return `${this.path}:${this.line}:${this.column} is not valid JSON: ${this.detail}`
  }
}

/**
 * The schema of an invalid option. It holds the option's key (`discovery.dns.port`) or environment variable
 * (`GC_NODE_NAME`), its value, and what was expected instead. The value of a secret is never included.
 *
 * @category errors
 * @since 0.1.0
 */
export const Problem = Schema.Struct({ key: Schema.String, value: Schema.String, expected: Schema.String })

/**
 * An invalid option, with its key, its value and what was expected instead.
 *
 * @category errors
 * @since 0.1.0
 */
export type Problem = typeof Problem.Type

/**
 * One or more options are invalid. They are reported together, so that you can fix them all in one go.
 *
 * @category errors
 * @since 0.1.0
 */
export class ValuesInvalid extends TaggedError<ValuesInvalid>("@gc/core/ValuesInvalid")("ValuesInvalid", {
  /**
   * Where the configuration came from: the path of the file, `"the configuration"` for an object, or
   * `"the environment"`. If the variables stand in for a file that doesn't exist, a note in brackets says so.
   */
  source: Schema.String,
  problems: Schema.Array(Problem),
  /** `true` if there are more invalid options than `problems` lists. */
  hasMore: Schema.optionalKey(Schema.Boolean)
}) {
  override get message(): string {
    const lines = this.problems.map(optionSentence)
    const [only] = lines
    if (only !== undefined && lines.length === 1) return `${this.source}: ${only}`
    const count = this.hasMore === true ? `more than ${lines.length}` : String(lines.length)
    return `${this.source} has ${count} invalid options:\n${lines.map((line) => `  ${line}`).join("\n")}`
  }
}

/**
 * The schema of all the reasons that a `ConfigurationError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export const ConfigurationReason = Schema.Union([FileUnreadable, FileMalformed, ValuesInvalid])

/**
 * Any of the reasons that a `ConfigurationError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export type ConfigurationReason = typeof ConfigurationReason.Type

/**
 * The configuration can't be read, or contains invalid options. Check `reason` to find out which.
 *
 * @category errors
 * @since 0.1.0
 */
export class ConfigurationError extends TaggedError<ConfigurationError>("@gc/core/ConfigurationError")(
  "ConfigurationError",
  { reason: ConfigurationReason }
) {
  override get message(): string {
    return this.reason.message
  }
}
