import type { ClusterEvent } from "@gc/core/ClusterEvent"
import type { Member } from "@gc/core/Member"
import { type EventRecord, recordOf } from "../events.ts"

/** The members by their names, derived from events. */
export class View {
  readonly #members = new Map<string, Member>()

  /** In the order in which they joined. */
  get members(): ReadonlyArray<Member> {
    return [...this.#members.values()]
  }

  get(name: string): Member | undefined {
    return this.#members.get(name)
  }

  apply(event: ClusterEvent): void {
    const { member } = event
    switch (event._tag) {
      case "NameConflict":
        return
      case "Down":
      case "Left":
      case "Removed":
        if (this.#members.get(member.name)?.instance === member.instance) this.#members.delete(member.name)
        return
      default:
        this.#members.set(member.name, member)
    }
  }
}

/** The event that leads to each state. That a member is stopping only shows in its details. */
const states = { alive: "Recovered", stopping: "Recovered", suspect: "Suspected", unreachable: "Unreachable" } as const

const detailsOf = ({ addresses, metadata }: Member): string => JSON.stringify([addresses, metadata])

/**
 * Returns the events that were missed while switching from one watched node to another. Nobody saw why a missing member
 * has gone, so the reason is `unseen`, or `restarted` if a newer process has its name.
 */
export const difference = (before: View, now: View): ReadonlyArray<EventRecord> => {
  const gone = before.members
    .filter(({ instance, name }) => now.get(name)?.instance !== instance)
    .flatMap((member) => {
      const reason = now.get(member.name) === undefined ? "unseen" : "restarted"
      const down = recordOf({ _tag: "Down", member, reason: "closed" })
      return [{ ...down, reason }]
    })
  const present = now.members.flatMap((member): ReadonlyArray<ClusterEvent> => {
    const last = before.get(member.name)
    if (last?.instance !== member.instance) {
      const up = { _tag: "Up", member } as const
      return states[member.state] === "Recovered" ? [up] : [up, { _tag: states[member.state], member }]
    }
    const events: Array<ClusterEvent> = []
    if (detailsOf(last) !== detailsOf(member)) events.push({ _tag: "Updated", member })
    if (states[last.state] !== states[member.state]) events.push({ _tag: states[member.state], member })
    return events
  })
  return [...gone, ...present.map(recordOf)]
}
