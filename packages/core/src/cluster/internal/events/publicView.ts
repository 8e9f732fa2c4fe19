import type * as Address from "../../../nodes/Address.ts"
import type { ClusterEvent } from "../../../nodes/ClusterEvent.ts"
import type { Member, MemberState } from "../../../nodes/Member.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"
import { parseAddress } from "../../../protocol/wire/addresses.ts"
import { isStopping } from "../../../protocol/wire/ownKeys.ts"
import type { MemberEvent, MemberView } from "../../../protocol/node/base/inputsAndOutputs.ts"

/** Parses an address for `flatMap`. The list is empty if the value is not a valid address. */
export const addressOf = (value: unknown): ReadonlyArray<Address.Address> => {
  const address = typeof value === "string" ? parseAddress(value) : undefined
  return address?.ok === true ? [address.value] : []
}

/** Caches parsed addresses by their array of strings, which stays the same object until a member's addresses change. */
const parsed = new WeakMap<ReadonlyArray<string>, ReadonlyArray<Address.Address>>()

const addressesOf = (texts: ReadonlyArray<string>): ReadonlyArray<Address.Address> => {
  const known = parsed.get(texts)
  if (known !== undefined) return known.slice()
  const addresses = texts.flatMap(addressOf)
  parsed.set(texts, addresses)
  return addresses.slice()
}

const stateOf = ({ metadata, state }: MemberView): MemberState => {
  if (state === "suspect" || state === "unreachable") return state
  return state === "alive" && isStopping(metadata) ? "stopping" : "alive"
}

/** Converts a member of the protocol to that of the API. */
export const publicMemberOf = (view: MemberView, self: string): Member => ({
  name: view.name as NodeName,
  instance: view.instance,
  generation: view.generation,
  addresses: addressesOf(view.addresses),
  metadata: view.metadata,
  state: stateOf(view),
  self: view.name === self,
  ...(view.appVersion !== undefined && { appVersion: view.appVersion })
})

/** Converts an event of the protocol to that of the API. */
export const eventOf = (event: MemberEvent, self: string): ClusterEvent => {
  const member = publicMemberOf(event.member, self)
  switch (event._tag) {
    case "Down":
      return { _tag: "Down", member, reason: event.reason }
    case "NameConflict":
      return { _tag: "NameConflict", member, instance: event.instance }
    default:
      return { _tag: event._tag, member }
  }
}
