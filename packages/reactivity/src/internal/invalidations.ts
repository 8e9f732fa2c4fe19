/**
 * Carries invalidations between nodes. Each is a message on the topic `keys`: a JSON array of strings, or `null` for all
 * keys. A gap also stands for all keys, which is why messages that arrive at most once are enough.
 */
import * as AppValues from "@gc/core/unstable/AppValues"
import type { Payload, TopicEngine } from "@gc/core/unstable/Features"
import { withoutContext } from "@gc/core/unstable/Safeguards"

const topic = "keys"

/**
 * A key that is added to every query, so that invalidating it reruns them all. It is a symbol, so
 * no key of the app can equal it.
 */
export const everything = Symbol("everything")

export type Keys = ReadonlyArray<string | typeof everything>

/** Returns the keys of a message, or the reason why it is invalid. */
const parseKeys = (payload: Payload): Keys | string => {
  const expected = "expected a JSON array of strings, or null"
  try {
    const keys: unknown = typeof payload === "string" ? JSON.parse(payload) : undefined
    if (keys === null) return [everything]
    return Array.isArray(keys) && keys.every((key) => typeof key === "string") ? keys : expected
  } catch {
    return expected
  }
}

/**
 * The maximum size of the keys in one message, in bytes. It is lower than the default
 * `maxMessageSize`, because every node has to parse them.
 */
const maxKeyBytes = 1024 * 1024

/**
 * Sends invalidated keys to the other nodes. If they don't fit into one message, it invalidates
 * everything instead.
 */
export const publish = (engine: TopicEngine, keys: ReadonlyArray<string>): void => {
  const json = AppValues.jsonWithin(keys, maxKeyBytes)
  const isSent =
    typeof json === "string" &&
    Buffer.byteLength(json) <= maxKeyBytes &&
    typeof engine.publish(topic, json) === "boolean"
  // This small message can only fail because the node has left.
  if (!isSent && typeof engine.publish(topic, "null") !== "boolean") engine.reportUnpublished("Warn")
}

/**
 * Receives the invalidations of the other nodes until this node leaves. Those that arrive together
 * are merged into one call of `onKeys`.
 */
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
    message: (from, payload) => (from === self ? [] : parseKeys(payload)),
    gap: (from) => (from === self ? [] : [everything]),
    onReady,
    onEvent: () => {
      if (!isScheduled) void Promise.resolve().then(read)
      isScheduled = true
    }
  })
}
