/** The channels that a node reserves for its features. Apps can't open them. */

/** The names of the two channels that carry calls. */
export const channels = { requests: "gc/calls", replies: "gc/calls/answers" } as const

/** The start of the names of all channels of presences. */
export const presencePrefix = "gc/presence/"

/** The start of the names of all channels of topics. */
export const topicsPrefix = "gc/topics/"
