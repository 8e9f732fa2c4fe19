/** The options of an observer's methods. */
import * as Predicate from "effect/Predicate"
import type { Peer } from "../../nodes/Peer.ts"
import * as Field from "../../options/Field.ts"
import { optional } from "../../options/internal/codeFields.ts"

export const observeOptions = Field.struct({
  hearing: optional<boolean>("Whether to send `Silent` and `Heard` too.", "true or false", Predicate.isBoolean),
  activity: optional<boolean>("Whether to send `Activity` too.", "true or false", Predicate.isBoolean)
})

export const scheduleQuery = Field.struct({
  reached: optional<ReadonlyMap<string, Peer>>("The peers that have worked.", "a Map of peers by name", (given) =>
    Predicate.hasProperty(given, "get")
  )
})

export const presenceQuery = Field.struct({
  name: optional<string>("The only presence to count.", "a string", Predicate.isString),
  key: optional<string>("A key to look for.", "a string", Predicate.isString),
  ...scheduleQuery.fields
})
