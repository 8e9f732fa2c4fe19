import * as Field from "@gc/core/Field"
import type { Peer } from "@gc/core/Peer"
import { optional } from "@gc/core/unstable/Errors"
import * as Predicate from "effect/Predicate"

/** The options of `fromCluster`. Any token is accepted, because `tokenOf` replaces a weak one and warns. */
export const accessOptions = Field.struct({
  token: optional<string>("The secret that visitors need.", "a string", () => true),
  hosts: optional<ReadonlyArray<string>>("Further names of the page's host.", "a list of host names", Array.isArray)
})

/** The options of `make`. */
export const pageOptions = Field.struct({
  observer: optional("The observer that queries the nodes.", "an Observer", Predicate.isObjectKeyword),
  discovery: optional("The discovery that finds them.", "a discovery source", Predicate.isObjectKeyword),
  first: optional<ReadonlyArray<Peer>>("The peers to try first.", "a list of peers", Array.isArray),
  ...accessOptions.fields
})
