import { refusals } from "../../../protocol/handshake/decisions.ts"

/**
 * The event names of `gc_events_total`, grouped by prefix. For example, `dials: "refused"` stands for `dials_refused`.
 */
const bySubject = {
  calls: "busy down left lost notSent notServed silent stopped timeout unreadable unsendable",
  connections: "evicted refused",
  dials: `failed refused reset starved ${Object.keys(refusals).join(" ")}`,
  events: "Down Left NameConflict Reachable Recovered Removed Suspected Unreachable Up Updated lagged",
  handshakes: "broken failed refused",
  links: "dead no_first_frame one_way protocol_error replaced used_up violation",
  listener: "broken",
  looks: "failed",
  members: "gone",
  message: "gaps",
  messages: "invalid stale unclaimed unsent",
  observers: "came silent violation"
}

/** All values of the attribute `event` of `gc_events_total`. A test compares them with the sources. */
export const countedEvents: ReadonlyArray<string> = [
  "dials",
  "knocks",
  "looks",
  "not_admitted",
  "stalls",
  "suspicions",
  ...Object.entries(bySubject).flatMap(([subject, events]) => events.split(" ").map((event) => `${subject}_${event}`))
]
