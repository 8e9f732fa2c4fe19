/**
 * Describes a peer, which is another node that your node can try to connect to. Discovery returns a list of them.
 *
 * @since 0.1.0
 */
import * as Address from "./Address.ts"
import type { NodeName } from "./NodeName.ts"

/**
 * A node to connect to, given by its address, its name, or both.
 *
 * **Details**
 *
 * - If you only give an address, gc learns the node's name during the handshake. It is fine to list your own address.
 * - If you only give a name, the `NameResolver` looks up its address for every connection attempt. By default, that is
 *   port 4370 of the host in the name, so `web@10.0.0.7` is reached at `10.0.0.7:4370`.
 * - If you give both, gc connects to the address, and uses the name in its log.
 *
 * @category models
 * @since 0.1.0
 */
export type Peer =
  | { readonly address: Address.Address; readonly name?: NodeName | undefined; readonly source?: string | undefined }
  | { readonly address?: Address.Address | undefined; readonly name: NodeName; readonly source?: string | undefined }

/**
 * Creates a peer for which you only know the address.
 *
 * @category constructors
 * @since 0.1.0
 */
export const fromAddress = (address: Address.Address): Peer => ({ address })

/**
 * Creates a peer for which you only know the node name.
 *
 * @category constructors
 * @since 0.1.0
 */
export const fromName = (name: NodeName): Peer => ({ name })

/**
 * Formats a peer for logging, as `b@web-2`, `tcp://10.0.0.7:4370` or `b@web-2 at tcp://10.0.0.7:4370`. The source isn't
 * included, so equal peers always produce the same string.
 *
 * @category conversions
 * @since 0.1.0
 */
export const format = ({ address, name }: Peer): string => {
  if (address !== undefined && name !== undefined) return `${name} at ${Address.format(address)}`
  return address === undefined ? String(name) : Address.format(address)
}
