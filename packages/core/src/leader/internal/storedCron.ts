/**
 * Keeps a schedule's expression in its store, so that a changed one doesn't catch up on times from before the change.
 *
 * The last run alone can't tell an outage from a change: after a run on the 1st, "every 15th" looks overdue on the 20th. A new leader
 * therefore compares its expression with the stored one. If they differ, the new one counts from when its node started, or from
 * the first run that the old one has missed if that is earlier. That time is stored with the new expression, because the next
 * restart may come before its first run. The key and its value are a stored format, so they must never change.
 */
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import type { Store } from "../Leader.ts"
import { show } from "../../options/internal/optionValues.ts"
import { untilSuccess } from "../../safeguards/internal/background.ts"
import { logSafely } from "../../safeguards/internal/logLines.ts"
import { readCron } from "./cron.ts"
import { maxAhead } from "./mark.ts"
import type { Next } from "./timeZones.ts"

/** The time after which a write counts as failed, in milliseconds. */
const writeTimeout = 30_000

const Stored = Schema.Struct({
  cron: Schema.String,
  timeZone: Schema.String,
  /** The time from which the expression counts, in milliseconds since 1970, if it has replaced another. */
  since: Schema.optionalKey(Schema.Finite)
})

type Stored = typeof Stored.Type

const decode = Schema.decodeUnknownOption(Schema.fromJsonString(Stored))

/** What a leader knows of its own schedule. Times are in milliseconds since 1970. */
interface Own {
  readonly cron: string
  readonly timeZone: string
  /** When this node became a candidate. */
  readonly startedAt: number
  /** The time up to which no run is left to do, as far as the store and the candidates know. */
  readonly position: number
  readonly now: number
}

/** Reads a stored expression, if it is valid. `readCron` throws for an unknown time zone. */
const nextOf = ({ cron, timeZone }: Stored): Next | undefined =>
  Result.getOrUndefined(Result.try(() => Result.getOrThrow(readCron(cron, timeZone))))

const describe = ({ cron, timeZone }: Stored): string => `${show(cron)} in the time zone ${timeZone}`

/** Compares a schedule's expression with the stored one, once for each term of its leader. */
export class StoredCron {
  readonly #name: string
  readonly #key: string
  readonly #store: Store
  /** What the store has returned in this term, until it has been compared. */
  #text: unknown
  #isCompared = false

  constructor(cluster: string, name: string, store: Store) {
    this.#name = name
    this.#key = `gc/cron/${cluster}/${name}`
    this.#store = store
  }

  onTermStarted(): void {
    this.#isCompared = false
  }

  /** Reads the stored expression for `compare`, and tries again until that works. */
  readonly read: Effect.Effect<void> = Effect.suspend(() => {
    if (this.#isCompared) return Effect.void
    const failed = `cannot read the expression of the schedule ${this.#name} from "${this.#key}"; trying again`
    const get = Effect.suspend(() => this.#store.get(this.#key))
    return Effect.map(untilSuccess(failed, get), (text) => void (this.#text = text ?? undefined))
  })

  /**
   * Returns the time from which the expression counts, if it has replaced another. It only does so once in a term. The expression is
   * stored by a child of the calling fiber, so that a former leader doesn't overwrite that of its successor.
   */
  compare({ cron, now, position, startedAt, timeZone }: Own): Effect.Effect<number | undefined> {
    return Effect.gen({ self: this }, function* () {
      if (this.#isCompared) return undefined
      this.#isCompared = true
      if (this.#text === undefined) return yield* Effect.as(this.#write({ cron, timeZone }), undefined)
      const old = typeof this.#text === "string" ? Option.getOrUndefined(decode(this.#text)) : undefined
      const nextOfOld = old && nextOf(old)
      if (old === undefined || nextOfOld === undefined) return yield* Effect.as(this.#warnOfForeignValue(), undefined)
      // A time in the future was stored by a node whose clock was wrong.
      const oldSince = old.since !== undefined && old.since - now <= maxAhead ? old.since : undefined
      if (old.cron === cron && old.timeZone === timeZone) return oldSince
      const reached = Math.max(position, oldSince ?? position)
      const since = Math.floor(Math.max(reached, Math.min(startedAt, now, nextOfOld(reached) - 1)))
      const own = { cron, timeZone, since }
      yield* this.#write(own)
      yield* logSafely(
        "Info",
        `the schedule ${this.#name} has changed from ${describe(old)} to ${describe(own)}, which counts from ${new Date(since).toISOString()}`
      )
      return since
    })
  }

  #write(own: Stored): Effect.Effect<unknown> {
    const failed = `cannot store the expression of the schedule ${this.#name} under "${this.#key}"; trying again`
    const set = Effect.suspend(() => this.#store.set(this.#key, JSON.stringify(own)))
    return Effect.forkChild(untilSuccess(failed, Effect.timeout(set, writeTimeout)), { startImmediately: true })
  }

  /** The value is left alone, because it would be the last run if the app's store ignored the key. */
  #warnOfForeignValue(): Effect.Effect<void> {
    return logSafely(
      "Warn",
      `the store contains ${show(this.#text)} under "${this.#key}", which is not an expression, so the schedule ${this.#name} will catch up on past times if you change its cron option; delete that key, and check that the store keeps its keys apart`
    )
  }
}
