/**
 * Keeps a node to one hub for each channel. A second one comes with another cluster object for the same node, as each
 * `make` of `@gc/node/effect` returns, or with another copy of this package, as after a hot reload.
 */
import { accessTo, type ClusterOfServers } from "./clusterOfServers.ts"

/** A hub as other copies of this package see it. */
export interface Holder {
  /** Gives up the channel for good, unless a server is still open on it. Returns whether it did. */
  readonly retire: () => boolean
}

interface Held {
  readonly holder: Holder
  readonly channel: object
}

const key = Symbol.for("@gc/socket.io-adapter/holders")

export const rivalError = (channel: string): Error =>
  new Error(
    `two socket.io servers in this process use the channel "${channel}"; give one of them a different ` +
      'channel, for example with createAdapter(cluster, { channel: "admin" }), or share one Server if both are for ' +
      "the same clients; if you are done with the first one, as between two tests, await io.close() before you create the next"
  )

/** Retires the hub that holds a channel, and creates its successor. Throws if the channel can't be read. */
export const takeOver = <H extends Holder>(cluster: ClusterOfServers, name: string, create: () => H): H => {
  const byNode = ((globalThis as { [key]?: WeakMap<object, Map<string, Held>> })[key] ??= new WeakMap<
    object,
    Map<string, Held>
  >())
  const { channel, node } = accessTo(cluster, name)
  const byName = byNode.get(node) ?? new Map<string, Held>()
  const held = byName.get(name)
  // A hot reload may leave the old server open. Both can then listen, but only to the same channel object.
  if (held !== undefined && !held.holder.retire() && held.channel !== channel) throw rivalError(name)
  const holder = create()
  byNode.set(node, byName.set(name, { holder, channel: cluster.bytes(name) }))
  return holder
}
