import { assert } from "@effect/vitest"
import type * as Presence from "@gc/core/Presence"
import { openPresence } from "@gc/core/unstable/Features"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { on } from "./channels.ts"
import { type TestNode, until } from "./world.ts"

export type Numbers = Presence.Presence<number>

/** Opens a presence without waiting for the other members, because the test has to advance the clock for that. */
export const openAtOnce = <A, I>(node: TestNode, name: string, schema: Schema.Codec<A, I>) =>
  on(
    node,
    Effect.map(openPresence(name, schema), ({ presence }) => presence)
  )

export const openNumbers = (node: TestNode) => openAtOnce(node, "x", Schema.Finite)

/** Runs an effect in a scope of its own, which `end` closes. */
export const held = Effect.fnUntraced(function* <A, E>(effect: Effect.Effect<A, E, Scope.Scope>) {
  const scope = yield* Scope.fork(yield* Effect.scope)
  return { it: yield* Scope.provide(effect, scope), end: Scope.close(scope, Exit.void) }
})

const placeOf = ({ key, node }: Presence.Entry<unknown>): string => `${node.split("@")[0]}:${key}`

/** The entries of a presence, sorted: `a:key=1 b:key=2`. */
export const textOf = (presence: Presence.Group<number>): Effect.Effect<string> =>
  Effect.map(presence.entries, (entries) =>
    entries
      .map((entry) => `${placeOf(entry)}=${entry.value}`)
      .toSorted()
      .join(" ")
  )

/** Advances the clock until a presence has these entries, and returns the milliseconds. */
export const untilShown = (presence: Numbers, text: string) =>
  until(
    `the entries are "${text}"`,
    Effect.map(textOf(presence), (shown) => shown === text),
    60_000,
    10
  )

/** Subscribes to the changes of a presence. `onChunk` gets the entries that they add up to. */
export const follow = Effect.fnUntraced(function* (
  presence: Presence.Group<number>,
  onChunk: (entries: ReadonlyMap<string, number>) => Effect.Effect<void> = () => Effect.void
) {
  const lines: Array<string> = []
  const wrong: Array<string> = []
  const entries = new Map<string, number>()
  const fiber = yield* Stream.runForEachArray(presence.changes, (changes) => {
    for (const change of changes) {
      const place = placeOf(change)
      const line = `${change._tag === "Set" ? "+" : "-"}${place}=${change.value}`
      // A Set has a new value, and a Removed the last one that was seen.
      if ((change._tag === "Set") === (entries.get(place) === change.value)) wrong.push(line)
      if (change._tag === "Set") entries.set(place, change.value)
      else entries.delete(place)
      lines.push(line)
    }
    return onChunk(entries)
  }).pipe(Effect.forkScoped({ startImmediately: true }))
  const text = (): string => {
    assert.deepStrictEqual(wrong, [])
    return Array.from(entries, ([place, value]) => `${place}=${value}`)
      .toSorted()
      .join(" ")
  }
  return { lines, text, fiber }
})
