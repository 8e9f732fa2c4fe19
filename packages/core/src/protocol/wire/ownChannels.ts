/** The channels that carry a node's features. Apps can't open those of calls and presences. */

/** The names of the two channels that carry calls. */
export const channels = { requests: "gc/calls", replies: "gc/calls/answers" } as const

/** The start of the names of all channels of presences. */
export const presencePrefix = "gc/presence/"

/** The start of the names of all channels of topics. */
export const topicsPrefix = "gc/topics/"

/** The channel on which the caches of `@gc/cache` exchange their keys and leases. */
export const cacheChannel = "gc/cache"

/** Whether a channel carries the app's own messages, and not those of a feature. */
export const isAppChannel = (channel: string): boolean =>
  channel !== channels.requests &&
  channel !== channels.replies &&
  channel !== cacheChannel &&
  !channel.startsWith(presencePrefix) &&
  !channel.startsWith(topicsPrefix)
