/**
 * Decides whether a node is ready for requests, for both APIs. Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
export { becomeReady, isReady, tryFirstPeers } from "../internal/nodeReadiness.ts"
