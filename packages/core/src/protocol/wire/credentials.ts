/** Matches what a URL has before its last `@`, unless it starts with a host that a path or the next item of a list follows. */
const inUrl = /(?<=:\/\/)(?!(?:\[[^\]]*\]|[^:@/]*)(?::\d+)?[/,\s]).+(?=@)/s

/** Matches the `user:password` of an address without a protocol. A name without a password is left, as in `b@web-1`. */
const beforeHost = /^\s*[^\s:@/[{]*:(?!\/\/|\d+[/,\s]).+(?=@)/s

/** The number of characters that are searched and kept. No valid address is anywhere near this long. */
const maxLength = 4_096

/**
 * Hides the user name and password in a string that was given as an address, so that a message can quote it. The string
 * needn't be a valid URL, because people rarely escape their passwords. Call this before you shorten the string.
 *
 * A password that starts with digits and then a comma, slash or space looks like a port, and isn't recognised.
 */
export const hideCredentials = (text: string): string =>
  text.slice(0, maxLength).replace(inUrl, "<redacted>").replace(beforeHost, "<redacted>")
