/** The programs that take turns in `costs.ts`, and the labels of their operations. They only use what the last release has. */
import { fileURLToPath } from "node:url"
import type { Kind as AllKind } from "../cluster/roles/allCosts.ts"
import type { Kind as CacheKind } from "../cluster/roles/cacheTurns.ts"
import type { Kind as EffectKind } from "../cluster/roles/costs.ts"
import type { Kind as EntityKind } from "../cluster/roles/entityCosts.ts"
import type { Kind as NodeKind } from "../cluster/roles/nodeCosts.ts"
import type { Kind as RegistryKind } from "../cluster/roles/nodeRegistryCosts.ts"
import type { Kind as NodeTypedKind } from "../cluster/roles/nodeTypedCosts.ts"
import type { Kind as TypedKind } from "../cluster/roles/typedCosts.ts"
import type { Kind as VersionKind } from "../cluster/roles/versionCosts.ts"

interface Kinds {
  readonly costs: EffectKind
  readonly allCosts: AllKind
  readonly typedCosts: TypedKind
  readonly cacheCosts: CacheKind
  readonly versionCosts: VersionKind
  readonly entityCosts: EntityKind
  readonly nodeCosts: NodeKind
  readonly nodeTypedCosts: NodeTypedKind
  readonly nodeCacheCosts: CacheKind
  readonly nodeRegistryCosts: RegistryKind
}

export type Kind = Kinds[keyof Kinds]

export const labels: Readonly<Record<Kind, string>> = {
  topicMessage: "a topic's message",
  subscription: "a subscription",
  channelMessage: "a channel's message",
  typedChannelMessage: "a channel's message with a schema",
  topicHandler: "a message to a topic's layerHandler",
  channelHandler: "a message to a channel's layerHandler",
  presenceUpdate: "a presence update",
  smallCall: "a call with 3 fields",
  smallRow: "a row with 3 fields",
  allCall: "clients.all to three nodes",
  untyped: "110 records without a schema",
  listed: "110 records whose schema lists all fields",
  stripped: "110 records whose schema strips a field",
  renamed: "110 records whose schema also renames a field",
  twoVersions: "one of 200 large rpcs, between two versions",
  hit: "a hit in a full cache",
  popularHit: "a hit on a popular key in a full cache",
  miss: "a miss in a full cache",
  write: "a write of a cache",
  keyCall: "a call to a registry's key",
  hold: "a hold of a registry's key",
  localEntity: "a call to a local entity",
  remoteEntity: "a call to a remote entity",
  persistedEntity: "a persisted call to a remote entity",
  workflow: "a workflow with three activities",
  emit: "socket.io's emit",
  fetchSockets: "socket.io's fetchSockets"
}

/** The numbers of turns for each kind of operation. */
export interface Turns {
  readonly warmUp: number
  readonly measured: number
}

/** The operations that share a process. */
export interface Plan {
  readonly source: string
  readonly kinds: ReadonlyArray<Kind>
  readonly turns: Turns
}

export const planOf = <Program extends keyof Kinds>(
  program: Program,
  kinds: ReadonlyArray<Kinds[Program]>,
  turns: Turns
): Plan => ({ source: fileURLToPath(new URL(`../cluster/roles/${program}.ts`, import.meta.url)), kinds, turns })
