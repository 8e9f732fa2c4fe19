import { utf8Length } from "../../protocol/wire/bytes.ts"
import type { EntryKind } from "../../protocol/wire/ownKeys.ts"

/**
 * The version of the topics' wire format, which a node publishes in its metadata. Members with another version are
 * ignored.
 */
export const format = "1"

/** The maximum length of a topic, in bytes of UTF-8. */
export const maxTopicBytes = 255

export const isTopicsName = (name: unknown): name is string => typeof name === "string" && /^[\w.-]{1,55}$/.test(name)

export const isTopic = (topic: unknown): topic is string =>
  typeof topic === "string" && topic !== "" && utf8Length(topic) <= maxTopicBytes && topic.isWellFormed()

export const topicsEntry: EntryKind = {
  key: "topics.",
  value: /^\d$/,
  one: "set of topics",
  many: "sets of topics",
  fix: "a set of topics stays open until the node leaves, so open one for each kind of message, and put whatever varies into the topic"
}

/** Returns the metadata key by which a member announces that it has opened the topics with this name. */
export const metadataKeyOf = (name: string): string => topicsEntry.key + name

/**
 * Combines the instance ids of two nodes into the number that marks their frames. It changes when either node restarts.
 */
export const pairOf = (instance: string, other: string): number =>
  (Number.parseInt(instance.slice(0, 8), 16) ^ Number.parseInt(other.slice(0, 8), 16)) >>> 0
