import * as Field from "@gc/core/Field"
import type { Peer } from "@gc/core/Peer"
import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import * as Predicate from "effect/Predicate"

/** The options of `fromCluster`. Any token is accepted, because `tokenOf` replaces a weak one and warns. */
export const accessOptions = Field.struct({
  token: OptionChecks.optional<string>("The secret that visitors need.", "a string", () => true),
  hosts: OptionChecks.optional<ReadonlyArray<string>>(
    "Further names of the page's host.",
    "a list of host names",
    Array.isArray
  )
})

/** The options of `make`. */
export const pageOptions = Field.struct({
  observer: OptionChecks.optional("The observer that queries the nodes.", "an Observer", Predicate.isObjectKeyword),
  discovery: OptionChecks.optional("The discovery that finds them.", "a discovery source", Predicate.isObjectKeyword),
  first: OptionChecks.optional<ReadonlyArray<Peer>>("The peers to try first.", "a list of peers", Array.isArray),
  ...accessOptions.fields
})
