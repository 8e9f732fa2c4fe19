/**
 * The metadata entries that gc's packages publish, and how to tell them from the app's.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export { ownKeys, summarise } from "../observer/internal/ownEntries.ts"
export { type EntryKind, keysOfKind, ownValue } from "../protocol/wire/ownKeys.ts"
