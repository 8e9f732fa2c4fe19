import { assert } from "@effect/vitest"
import type { ClusterEvent } from "@gc/core/ClusterEvent"

type Phase = "never" | "alive" | "suspect" | "unreachable" | "down" | "left" | "removed"

const live: ReadonlyArray<Phase> = ["alive", "suspect", "unreachable"]

/** The phases before an event, and the phase after it. `Updated` does not change the phase. */
const rules: Record<
  Exclude<ClusterEvent["_tag"], "NameConflict" | "Updated">,
  readonly [ReadonlyArray<Phase>, Phase]
> = {
  Up: [["never", "down"], "alive"],
  Suspected: [["alive"], "suspect"],
  Recovered: [["suspect"], "alive"],
  Unreachable: [["suspect"], "unreachable"],
  Reachable: [["unreachable"], "alive"],
  Down: [live, "down"],
  Left: [live, "left"],
  Removed: [["down", "left"], "removed"]
}

/** Asserts that the events of an observer follow the grammar for each incarnation, and that incarnations of one name do not overlap. */
export const assertGrammar = (events: ReadonlyArray<ClusterEvent>): void => {
  const phases = new Map<string, Phase>()
  const current = new Map<string, string>()
  for (const [index, event] of events.entries()) {
    if (event._tag === "NameConflict") continue
    const { instance, name } = event.member
    const phase = phases.get(instance) ?? "never"
    const [from, to] = event._tag === "Updated" ? [live, phase] : rules[event._tag]
    assert.include(from, phase, `event ${index}: ${event._tag} of ${name} (${instance})`)
    phases.set(instance, to)
    if (event._tag !== "Up") continue
    const before = phases.get(current.get(name) ?? "")
    assert.isFalse(
      before !== undefined && live.includes(before) && current.get(name) !== instance,
      `two incarnations of ${name}`
    )
    current.set(name, instance)
  }
}
