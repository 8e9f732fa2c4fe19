import * as Effect from "effect/Effect"
import type * as LogLevel from "effect/LogLevel"
import type { MemberEvent } from "../../../protocol/node/base/inputsAndOutputs.ts"
import * as Reason from "../../../errors/internal/reasons.ts"
import type { RateLimitedLog } from "./rateLimitedLog.ts"

/** The maximum number of lines about one member in a minute. A summary replaces the remaining ones. */
const maxLines = 10

/** Describes the change of a member, if it is logged. */
const describeEvent = (event: MemberEvent): string | undefined => {
  switch (event._tag) {
    case "Up":
      return "is up"
    case "Suspected":
      return "is suspected, because its link has broken or gone silent"
    case "Recovered":
      return "is responding again"
    case "Unreachable":
      return "is unreachable from this node, but other members can still reach it"
    case "Reachable":
      return "is reachable from this node again"
    case "Left":
      return "has left"
    case "Down":
      return `is down: ${Reason.explain(event.reason).detail}`
    default:
      return undefined
  }
}

/** Counts the log lines about one member within one minute, and keeps the last text for the summary. */
interface Minute {
  readonly ends: number
  lines: number
  skipped: number
  last: string
}

const minuteMillis = 60_000

/**
 * Logs the changes of members, so that every program has a record of a partition. If a member changes more than ten times in a minute, one
 * line at its end has the last state.
 */
export class MemberLog {
  readonly #log: RateLimitedLog
  readonly #level: LogLevel.Severity
  readonly #now: () => number
  readonly #fork: (effect: Effect.Effect<void>) => unknown
  /** The current minute of each member, the oldest first. */
  readonly #minutes = new Map<string, Minute>()

  constructor(
    log: RateLimitedLog,
    level: LogLevel.Severity,
    now: () => number,
    fork: (effect: Effect.Effect<void>) => unknown
  ) {
    this.#log = log
    this.#level = level
    this.#now = now
    this.#fork = fork
  }

  log(event: MemberEvent): void {
    const text = describeEvent(event)
    if (text !== undefined) this.#write(event.member.name, text)
  }

  #write(name: string, text: string): void {
    const minute = this.#minuteOf(name)
    minute.last = text
    if (minute.lines < maxLines) {
      minute.lines++
      this.#log.write(this.#level, `${name} ${text}`, {})
      return
    }
    if (minute.skipped === 0) this.#fork(Effect.delay(this.#sumUp(name, minute), minute.ends - this.#now()))
    minute.skipped++
  }

  #minuteOf(name: string): Minute {
    const now = this.#now()
    for (const [each, { ends, skipped }] of this.#minutes) {
      if (ends > now) break
      // Keep an entry whose summary is not logged yet.
      if (skipped === 0) this.#minutes.delete(each)
    }
    return this.#minutes.getOrInsert(name, { ends: now + minuteMillis, lines: 0, skipped: 0, last: "" })
  }

  #sumUp(name: string, minute: Minute): Effect.Effect<void> {
    return Effect.sync(() => {
      this.#minutes.delete(name)
      this.#write(name, `${minute.last}; its state has changed ${minute.skipped} times since it was last logged`)
    })
  }
}
