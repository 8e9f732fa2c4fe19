/**
 * Carries invalidations between nodes. Each is a message on the topic `keys`: a JSON array of strings, or `null` for all
 * keys. A gap also stands for all keys, which is why messages that arrive at most once are enough.
 */
import { jsonWithin } from "@gc/core/unstable/Foreign"
import { withoutContext } from "@gc/core/unstable/NoContext"
import type { Payload, TopicEngine } from "@gc/core/unstable/TopicEngine"

const topic = "keys"

/** A key that every query has. No string equals it. */
export const everything = Symbol("everything")

type Keys = ReadonlyArray<string | typeof everything>

/** Returns the keys of a message, or the reason why it is invalid. */
const keysOf = (payload: Payload): Keys | string => {
  const expected = "expected a JSON array of strings, or null"
  try {
    const keys: unknown = typeof payload === "string" ? JSON.parse(payload) : undefined
    if (keys === null) return [everything]
    return Array.isArray(keys) && keys.every((key) => typeof key === "string") ? keys : expected
  } catch {
    return expected
  }
}

/** The most bytes of keys in one message. Every node has to parse them, so they are bounded below `maxMessageSize`. */
const maxKeyBytes = 1024 * 1024

/** Tells the other nodes. Keys that are too many for one message invalidate everything. */
export const publish = (engine: TopicEngine, keys: ReadonlyArray<string>): void => {
  const json = jsonWithin(keys, maxKeyBytes)
  const isSent =
    typeof json === "string" &&
    Buffer.byteLength(json) <= maxKeyBytes &&
    typeof engine.publish(topic, json) === "boolean"
  if (!isSent) engine.publish(topic, "null")
}

/** Receives the invalidations of the other nodes until this node leaves. Those that arrive together count as one. */
export const subscribe = (
  engine: TopicEngine,
  self: string,
  onReady: () => void,
  onKeys: (keys: Keys) => void
): void => {
  let isScheduled = false
  const read = (): void => {
    isScheduled = false
    const keys: Array<Keys> = []
    for (let each = subscription.take(); each !== undefined; each = subscription.take()) keys.push(each)
    withoutContext(onKeys, keys.flat())
  }
  const subscription = engine.subscribe<Keys>(topic, {
    message: (from, payload) => (from === self ? [] : keysOf(payload)),
    gap: (from) => (from === self ? [] : [everything]),
    onReady,
    onEvent: () => {
      if (!isScheduled) void Promise.resolve().then(read)
      isScheduled = true
    }
  })
}
