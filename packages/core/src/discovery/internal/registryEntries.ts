import * as Result from "effect/Result"
import * as Address from "../../nodes/Address.ts"
import type { OwnEntry, RegistryEntry } from "./registryTypes.ts"
import type { LocalNode } from "../../nodes/LocalNode.ts"
import * as NodeName from "../../nodes/NodeName.ts"
import type { Peer } from "../../nodes/Peer.ts"

/** The maximum number of entries that a registry or list may contain for one cluster. */
export const maxEntries = 4_096

export const maxAddresses = 8

/** The maximum length of an instance, a name or an address. Nodes don't write longer ones. */
const maxLength = 256

/** Builds this node's registry entry from its current addresses, which can change if the listener is reopened. */
export const ownEntry = ({ addresses, cluster, instance, name }: LocalNode): OwnEntry => ({
  cluster,
  instance,
  name,
  addresses: addresses.filter(Address.isDialable).slice(0, maxAddresses).map(Address.format)
})

const isText = (value: unknown): value is string => typeof value === "string" && value.length <= maxLength

/**
 * Converts an entry's name and addresses to peers. It skips addresses that can't be dialled, which a later release may
 * have written in a new format.
 */
export const parsePeers = (name: unknown, addresses: unknown): ReadonlyArray<Peer> => {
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
      return isText(instance) ? [instance, parsePeers(name, addresses)] : ["an entry without a valid instance", []]
    })
  )
