/**
 * The failures of commands, and their exit codes.
 */
import { TaggedError } from "@gc/core/unstable/Errors"
import * as Schema from "effect/Schema"

/** The exit codes. If a signal ends the program before it is done, the code is 128 plus the number of the signal. */
export const exitCodes = {
  /** The command failed, or `doctor` found a problem. */
  failed: 1,
  /** A command, a flag or an argument is wrong. */
  usage: 2,
  /** The configuration is wrong or cannot be read. */
  configuration: 3,
  /** There is no configuration, so no node was started. */
  nothingConfigured: 4,
  /** A package that the configuration names is not installed or is not a plugin. */
  package: 5
} as const

export type FailureKind = keyof typeof exitCodes

/** The failure of a command. Its message includes the remedy; it is empty if it has been printed already. */
export class CliFailure extends TaggedError<CliFailure>("@gc/cli/CliFailure")("CliFailure", {
  kind: Schema.Literals(["failed", "usage", "configuration", "nothingConfigured", "package"]),
  message: Schema.String
}) {
  get exitCode(): number {
    return exitCodes[this.kind]
  }
}

/** Creates a failure. The message can have several lines. */
export const failure = (kind: FailureKind, message: string): CliFailure => new CliFailure({ kind, message })

/** The message of any thrown value. */
export const messageOf = (error: unknown): string =>
  error instanceof Error && error.message !== "" ? error.message : String(error)
