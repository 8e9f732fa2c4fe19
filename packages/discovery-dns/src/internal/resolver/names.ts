import { isIP, isIPv4, isIPv6 } from "node:net"

/** The maximum length of a name without its trailing dot, in characters (RFC 1035 section 2.3.4). */
const maxLength = 253

const label = /^[A-Za-z0-9_-]{1,63}$/

/** Returns why a text is not a valid domain name, or `undefined` if it is one. */
export const refuseName = (text: string): string | undefined => {
  const name = withoutDot(text)
  if (name === "") return "a name must have at least one label"
  if (name.length > maxLength) return `a name can have at most ${maxLength} characters, but this one has ${name.length}`
  const wrong = name.split(".").find((part) => !label.test(part))
  if (wrong === undefined) return undefined
  if (wrong === "") return "a name cannot contain an empty label"
  if (wrong.length > 63) return `a label can have at most 63 characters, but this one has ${wrong.length}`
  return "a label can only contain letters, digits, - and _; write other characters in Punycode (xn--…)"
}

/** Removes the trailing dot that makes a name absolute. */
export const withoutDot = (name: string): string => (name.endsWith(".") ? name.slice(0, -1) : name)

/** The canonical form of a name, for comparisons: in lower case, without a trailing dot. */
export const canonical = (name: string): string => withoutDot(name).toLowerCase()

/**
 * The names to look up for a given one, in order (resolv.conf(5)). A name with a trailing dot is looked up as it is.
 * Others are also completed with each search domain: after the given name if that has at least `ndots` dots, else
 * before it.
 */
export const candidates = (name: string, search: ReadonlyArray<string>, ndots: number): ReadonlyArray<string> => {
  if (name.endsWith(".")) return [withoutDot(name)]
  const completed = search.map((domain) => `${name}.${domain}`).filter((each) => refuseName(each) === undefined)
  const all = name.split(".").length - 1 >= ndots ? [name, ...completed] : [...completed, name]
  return [...new Map(all.map((each) => [canonical(each), each])).values()]
}

/** The name of an address for reverse DNS, without a trailing dot (RFC 1035 section 3.5, RFC 3596 section 2.5). */
export const reverseName = (address: string): string => {
  if (isIPv4(address)) return `${address.split(".").toReversed().join(".")}.in-addr.arpa`
  const [head = "", tail] = address.split("%", 1)[0]!.split("::")
  const groups = (text: string): ReadonlyArray<string> => (text === "" ? [] : text.split(":").flatMap(quadToGroups))
  const left = groups(head)
  const right = tail === undefined ? [] : groups(tail)
  const zeros = Array.from({ length: 8 - left.length - right.length }, () => "0")
  const digits = [...left, ...zeros, ...right].map((group) => group.padStart(4, "0").toLowerCase()).join("")
  return `${digits.split("").toReversed().join(".")}.ip6.arpa`
}

const quadToGroups = (group: string): ReadonlyArray<string> => {
  if (!group.includes(".")) return [group]
  const [a = 0, b = 0, c = 0, d = 0] = group.split(".").map(Number)
  return [(a * 256 + b).toString(16), (c * 256 + d).toString(16)]
}

/** Returns the IP address that a text consists of, without brackets, or `undefined`. */
export const literal = (text: string): string | undefined => {
  const bare = text.startsWith("[") && text.endsWith("]") ? text.slice(1, -1) : text
  if (isIP(bare) === 0) return undefined
  return bare === text || isIPv6(bare) ? bare.toLowerCase() : undefined
}
