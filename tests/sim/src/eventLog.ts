import type { MemberEvent } from "@gc/core/protocol"
import type { ReportedEvent } from "./types.ts"

const tags: ReadonlyArray<MemberEvent["_tag"]> = [
  "Up",
  "Updated",
  "Suspected",
  "Recovered",
  "Unreachable",
  "Reachable",
  "Down",
  "Left",
  "Removed",
  "NameConflict"
]

/** Hashes every membership event of a run, and stores them while a scenario measures. */
export class EventLog {
  #low = 0x811c_9dc5
  #high = 0x1234_5678
  #kept: Array<ReportedEvent> = []
  #keeping = false
  size = 0

  add(at: number, reporter: number, subject: number, event: MemberEvent): void {
    this.size++
    this.#mix(Math.round(at * 1024) | 0)
    this.#mix(reporter * 65_536 + subject)
    this.#mix(tags.indexOf(event._tag) + event.member.generation * 16)
    if (!this.#keeping) return
    const reason = event._tag === "Down" ? event.reason : ""
    this.#kept.push({ at, reporter, tag: event._tag, subject, instance: event.member.instance, reason })
  }

  /** Deletes the stored events, and stores all from now on. */
  keep(): void {
    this.#kept = []
    this.#keeping = true
  }

  get kept(): ReadonlyArray<ReportedEvent> {
    return this.#kept
  }

  /** The hash. The same events at the same times give the same hash. */
  get hash(): string {
    const hex = (value: number): string => (value >>> 0).toString(16).padStart(8, "0")
    return hex(this.#high) + hex(this.#low)
  }

  #mix(value: number): void {
    this.#low = Math.imul(this.#low ^ value, 0x0100_0193)
    this.#high = Math.imul(this.#high ^ (this.#low >>> 7) ^ value, 0x85eb_ca6b)
  }
}
