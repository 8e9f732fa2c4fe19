/**
 * Tells the entries that gc puts into a node's metadata from those of the app. Only gc's own packages may use this
 * module.
 *
 * @since 0.1.0
 */
export { summarise } from "../internal/ownMetadata.ts"
export { keysOfKind, type OwnKey, ownKeys, ownValue } from "../../protocol/wire/ownKeys.ts"
