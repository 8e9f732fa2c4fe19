import type { DiscoveryContext, Source } from "../../discovery/Discovery.ts"
import type { LocalNode } from "../../nodes/LocalNode.ts"
import type { DialContext } from "./handshake/dialContext.ts"

/** The parts of a node that an observer shares: its transport, keys and discovery. */
export interface NodeAccess {
  readonly dialContext: Omit<DialContext, "identity">
  readonly keys: DiscoveryContext["keys"]
  readonly discovery: Source
}

/** The parts of each node by its `self`, so that the `Cluster` service exposes no keys. */
export const nodeAccess = new WeakMap<LocalNode, NodeAccess>()
