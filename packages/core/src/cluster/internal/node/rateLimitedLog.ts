import * as Effect from "effect/Effect"
import type * as LogLevel from "effect/LogLevel"
import { limits } from "../../../protocol/node/base/limits.ts"
import { isLogDue } from "../../../protocol/node/base/logLimit.ts"
import { oneLine, printableField } from "../../../safeguards/internal/printable.ts"

export type Fields = Readonly<Record<string, string | number>>

/** The maximum number of warnings of one kind in a minute. */
const maxWarnings = 10

/** The warnings of one kind, in the minute since the first of them. */
interface Minute {
  readonly endsAt: number
  count: number
  /** When each key beyond the limit was written. These are kept apart, so that one kind can't use up the keys of all. */
  readonly demotedAt: Map<string, number>
}

/**
 * Writes the log lines of a node, each with the names of the cluster and the node. Repeated ones are written once a minute.
 *
 * One outage can affect a thousand peers. After ten warnings of one kind in a minute, the others become debug lines, and one warning at
 * the end of the minute says how many there were.
 */
export class RateLimitedLog {
  readonly #fields: Fields
  readonly #now: () => number
  readonly #fork: (effect: Effect.Effect<void>) => unknown
  readonly #writtenAt = new Map<string, number>()
  /** The current minute of each kind, the oldest first. */
  readonly #minutes = new Map<string, Minute>()

  constructor(options: {
    readonly fields: Fields
    readonly now: () => number
    readonly fork: (effect: Effect.Effect<void>) => unknown
  }) {
    this.#fields = options.fields
    this.#now = options.now
    this.#fork = options.fork
  }

  /** Writes a log line. By default, warnings are of one kind if their texts only differ in what they have in parentheses. */
  write(level: LogLevel.Severity, text: string, fields: Fields, kind?: string): void {
    if (level === "Warn") this.#warnOf(kind ?? text.replace(/\(.*\)/, ""), text, fields)
    else this.#fork(this.#line(level, text, fields))
  }

  /**
   * Writes a line at most once a minute for the same key. Returns whether it did. The last word of the key is the
   * subject, such as a peer, and the words before it are the kind.
   */
  writeLimited(level: LogLevel.Severity, key: string, text: string, fields: Fields): boolean {
    const now = this.#now()
    if (now - (this.#writtenAt.get(key) ?? -Infinity) < limits.logInterval) return false
    const kind = key.replace(/ \S*$/, " *")
    const minute = this.#minutes.get(kind)
    const isDue =
      minute !== undefined && minute.endsAt > now && minute.count >= maxWarnings
        ? isLogDue(minute.demotedAt, key, now, { keys: limits.entriesPerSource })
        : isLogDue(this.#writtenAt, key, now)
    if (!isDue) return false
    if (level === "Warn") this.#warnOf(kind, text, fields)
    else this.write(level, text, fields)
    return true
  }

  /** Writes a warning at most once a minute for the same key. Returns whether it did. */
  warn(key: string, text: string, fields: Fields): boolean {
    return this.writeLimited("Warn", key, text, fields)
  }

  #warnOf(kind: string, text: string, fields: Fields): void {
    const minute = this.#minuteOf(kind)
    const count = ++minute.count
    this.#fork(this.#line(count <= maxWarnings ? "Warn" : "Debug", text, fields))
    if (count === maxWarnings + 1) {
      const sumUp = Effect.suspend(() => {
        const more = minute.count - maxWarnings
        return this.#line(
          "Warn",
          `logged ${more} more of this kind of warning at the debug level only, such as: ${text}`,
          fields
        )
      })
      // A node that leaves before the minute is over writes its summary then.
      this.#fork(Effect.ensuring(Effect.sleep(minute.endsAt - this.#now()), sumUp))
    }
  }

  #minuteOf(kind: string): Minute {
    const now = this.#now()
    for (const [each, { endsAt }] of this.#minutes) {
      if (endsAt > now) break
      this.#minutes.delete(each)
    }
    return this.#minutes.getOrInsertComputed(kind, () => ({
      endsAt: now + limits.logInterval,
      count: 0,
      demotedAt: new Map()
    }))
  }

  /** Escapes the fields, because they can contain user input, which most loggers print as it is. */
  #line(level: LogLevel.Severity, text: string, fields: Fields): Effect.Effect<void> {
    const about: Record<string, string | number> = { ...this.#fields }
    for (const [key, value] of Object.entries(fields))
      about[key] = typeof value === "string" ? printableField(key, value) : value
    return Effect.logWithLevel(level)(oneLine(text)).pipe(Effect.annotateLogs(about))
  }
}
