/**
 * Effect hashes and compares each new address object, and keeps the results in weak maps, which burden the garbage collector.
 * Calls from other nodes therefore share one object for each recent address, as the calls of a local client do.
 */
import type { EntityAddress } from "effect/cluster/EntityAddress"
import type { Sharding } from "effect/cluster/Sharding"

/** Members choose the addresses, so their number and the length of their text are limited. */
const maxAddresses = 4_096
const maxLength = 256

const isSame = (a: EntityAddress, b: EntityAddress): boolean =>
  a.entityType === b.entityType && a.shardId.id === b.shardId.id && a.shardId.group === b.shardId.group

/** Creates a function that returns an equal address, if possible one that it has returned before. */
export const makeKnownAddresses = (): ((address: EntityAddress) => EntityAddress) => {
  const byId = new Map<string, EntityAddress>()
  return (address) => {
    const { entityId, entityType, shardId } = address
    const known = byId.get(entityId)
    if (known !== undefined && isSame(known, address)) return known
    if (byId.size >= maxAddresses) byId.clear()
    if (entityId.length + entityType.length + shardId.group.length <= maxLength) byId.set(entityId, address)
    return address
  }
}

export const withKnownAddresses = (base: Sharding["Service"]): Sharding["Service"] => {
  const known = makeKnownAddresses()
  return {
    ...base,
    send: (message) => {
      // The envelope has just been decoded, so it needs no copy.
      if (message._tag === "IncomingRequest") Reflect.set(message.envelope, "address", known(message.envelope.address))
      return base.send(message)
    }
  }
}
