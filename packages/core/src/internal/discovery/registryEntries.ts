import * as Result from "effect/Result"
import * as Address from "../../Address.ts"
import type { OwnEntry, RegistryEntry } from "../../Discovery.ts"
import type { LocalNode } from "../../LocalNode.ts"
import * as NodeName from "../../NodeName.ts"
import type { Peer } from "../../Peer.ts"

/** The maximum number of entries of one cluster. */
export const maxEntries = 4_096

export const maxAddresses = 8

/** The maximum length of an instance, a name or an address. Nodes don't write longer ones. */
const maxLength = 256

/** Describes this node as it is now. A listener that was reopened can have another port. */
export const entryOf = ({ addresses, cluster, instance, name }: LocalNode): OwnEntry => ({
  cluster,
  instance,
  name,
  addresses: addresses.filter(Address.isDialable).slice(0, maxAddresses).map(Address.format)
})

const isText = (value: unknown): value is string => typeof value === "string" && value.length <= maxLength

/** Skips the addresses that can't be dialled, because a later release may write them in a new format. */
export const peersOf = (name: unknown, addresses: unknown): ReadonlyArray<Peer> => {
  const node = isText(name) ? Result.getOrUndefined(NodeName.parse(name)) : undefined
  if ((name !== undefined && name !== null && node === undefined) || !Array.isArray(addresses)) return []
  return addresses.slice(0, maxAddresses).flatMap((text: unknown) => {
    const address = isText(text) ? Result.getOrUndefined(Address.parse(text)) : undefined
    return address !== undefined && Address.isDialable(address) ? [{ ...(node && { name: node }), address }] : []
  })
}

/** Returns the peers of each instance. An entry that doesn't describe a gc node has no peers. */
export const peersByInstance = (entries: ReadonlyArray<unknown>): Map<string, ReadonlyArray<Peer>> =>
  new Map(
    Array.from(entries, (entry) => {
      const { addresses, instance, name } = (entry ?? {}) as Partial<Record<keyof RegistryEntry, unknown>>
      return isText(instance) ? [instance, peersOf(name, addresses)] : ["an entry without a valid instance", []]
    })
  )
