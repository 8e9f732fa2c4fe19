/** The start of the names of all channels that belong to extensions. Apps can't open them. */
export const ownPrefix = "gc/"

/** Whether a channel carries the app's own messages, and not those of an extension. */
export const isAppChannel = (channel: string): boolean => !channel.startsWith(ownPrefix)

/** No gate applies to the channels of extensions, so one on this channel only asks the members for a round trip. */
export const roundTripChannel = "gc/calls"
