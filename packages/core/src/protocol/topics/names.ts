import { isWellFormed, utf8Length } from "../wire/bytes.ts"
import { ownKeys } from "../wire/ownKeys.ts"

/** The value of a name in the metadata. Members that publish a different format are not peers. */
export const format = "1"

/** The maximum length of a topic, in bytes of UTF-8. */
export const maxTopicBytes = 255

export const isTopicsName = (name: unknown): name is string => typeof name === "string" && /^[\w.-]{1,55}$/.test(name)

export const isTopic = (topic: unknown): topic is string =>
  typeof topic === "string" && topic !== "" && utf8Length(topic) <= maxTopicBytes && isWellFormed(topic)

/** Returns the channel that carries the frames of a name. */
export const channelOf = (name: string): string => `gc/topics/${name}`

/** Returns the metadata key of the members that have opened a name. */
export const metadataKeyOf = (name: string): string => ownKeys.topics.key + name

/** Returns the number by which two runs of nodes recognise each other's frames. */
export const pairOf = (instance: string, other: string): number =>
  (Number.parseInt(instance.slice(0, 8), 16) ^ Number.parseInt(other.slice(0, 8), 16)) >>> 0
