import type { NodeOptions } from "./inputsAndOutputs.ts"
import { defaultBackoff, presets } from "./presets.ts"

/** The options of a node whose app sets none. Tests and simulators start from these, and override what they need. */
export const defaultNodeOptions: NodeOptions = {
  figures: presets.lan,
  reconnect: defaultBackoff,
  refreshInterval: 5_000,
  onRemoved: "keep",
  peerExchange: true,
  maxMembers: 1_024
}
