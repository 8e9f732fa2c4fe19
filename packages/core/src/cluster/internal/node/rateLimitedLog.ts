import * as Effect from "effect/Effect"
import type * as LogLevel from "effect/LogLevel"
import { isLogDue } from "../../../protocol/node/base/logLimit.ts"
import { oneLine, printableField } from "../../../safeguards/internal/printable.ts"

export type Fields = Readonly<Record<string, string | number>>

/** Writes the log lines of a node, each with the names of the cluster and the node. Repeated ones are written once a minute. */
export class RateLimitedLog {
  readonly #fields: Fields
  readonly #now: () => number
  readonly #fork: (effect: Effect.Effect<void>) => unknown
  readonly #writtenAt = new Map<string, number>()

  constructor(options: {
    readonly fields: Fields
    readonly now: () => number
    readonly fork: (effect: Effect.Effect<void>) => unknown
  }) {
    this.#fields = options.fields
    this.#now = options.now
    this.#fork = options.fork
  }

  /**
   * Writes a log line. It escapes the fields, because they can contain user input, which most loggers print as it is.
   */
  write(level: LogLevel.Severity, text: string, fields: Fields): void {
    const about: Record<string, string | number> = { ...this.#fields }
    for (const [key, value] of Object.entries(fields))
      about[key] = typeof value === "string" ? printableField(key, value) : value
    this.#fork(Effect.logWithLevel(level)(oneLine(text)).pipe(Effect.annotateLogs(about)))
  }

  /** Writes a line at most once a minute for the same key. Returns whether it did. */
  writeLimited(level: LogLevel.Severity, key: string, text: string, fields: Fields): boolean {
    const isDue = isLogDue(this.#writtenAt, key, this.#now())
    if (isDue) this.write(level, text, fields)
    return isDue
  }

  /** Writes a warning at most once a minute for the same key. Returns whether it did. */
  warn(key: string, text: string, fields: Fields): boolean {
    return this.writeLimited("Warn", key, text, fields)
  }
}
