import { isIPv4, isIPv6 } from "node:net"
import { type Parsed, parsed, refused } from "./bytes.ts"

const hostName = /^[a-z0-9_-]+(\.[a-z0-9_-]+)*\.?$/
const endsInNumber = /(^|\.)([0-9]+|0x[0-9a-f]*)\.?$/

/**
 * Matches a host name of 11 or more digits, which is too long to be an IPv4 address. One in 280 Docker containers has
 * such a name.
 */
const digitsOnly = /^[0-9]{11,}\.?$/

const parseIpv6 = (text: string): Parsed<string> => {
  const [address = "", zone, ...rest] = text.split("%")
  if (!isIPv6(address)) return refused(`"${text}" is not a valid IPv6 address`)
  if (zone === undefined) return parsed(address.toLowerCase())
  // A zone must not end with a dot, because node names drop a final dot from their host.
  if (rest.length > 0 || !/^[\w.~-]*[\w~-]$/.test(zone)) return refused(`"${text}" has a malformed zone`)
  return parsed(`${address.toLowerCase()}%${zone}`)
}

/**
 * Parses a host name, an IPv4 address, or an IPv6 literal with or without brackets. The result is in lower case and
 * without brackets.
 *
 * A host whose last label is a number must be a strict IPv4 address, because resolvers disagree about `127.1`, `0x7f.1`
 * and `0`. A single label of 11 digits or more is a name. A dot at the end of a name is kept, because resolvers treat
 * such a name as absolute.
 */
export const parseHost = (text: string): Parsed<string> => {
  if (text === "") return refused("the host is empty")
  if (text.startsWith("[")) {
    return text.endsWith("]")
      ? parseIpv6(text.slice(1, -1))
      : refused(text.includes("]:") ? `"${text}" must not include a port` : `"${text}" is missing its closing bracket`)
  }
  if (text.includes(":")) return parseIpv6(text)
  const host = text.toLowerCase()
  if (!hostName.test(host)) return refused(`"${text}" is not a valid host name or IP address`)
  if (endsInNumber.test(host) && !digitsOnly.test(host) && !isIPv4(host))
    return refused(`"${text}" is not a valid IPv4 address`)
  return parsed(host)
}

/** A host name in the form in which names are compared: in lower case, without a dot at its end. */
export const relative = (host: string): string => (host.endsWith(".") ? host.slice(0, -1) : host).toLowerCase()

/** A host as written in an address or a node name: with brackets around an IPv6 literal. */
export const bracketed = (host: string): string => (host.includes(":") && !host.startsWith("[") ? `[${host}]` : host)

/** A host without the brackets of an IPv6 literal. */
export const unbracketed = (host: string): string =>
  host.startsWith("[") && host.endsWith("]") ? host.slice(1, -1) : host

/** Returns the bytes of an IPv4 address, or of one group of an IPv6 address. */
const partBytes = (part: string): ReadonlyArray<number> =>
  isIPv4(part) ? part.split(".").map(Number) : [...Buffer.from(part.padStart(4, "0"), "hex")]

const ipBytes = (host: string): ReadonlyArray<number> | undefined => {
  const bare = unbracketed(host)
  if (isIPv4(bare)) return partBytes(bare)
  const address = bare.split("%")[0] as string
  if (!isIPv6(address)) return undefined
  const [head = [], tail = []] = address.split("::").map((half) => half.match(/[^:]+/g)?.flatMap(partBytes))
  const bytes = [...head, ...new Uint8Array(16 - head.length - tail.length), ...tail]
  const isMapped = bytes.slice(0, 12).every((byte, index) => byte === (index < 10 ? 0 : 0xff))
  return isMapped ? bytes.slice(12) : bytes
}

/**
 * Whether a host is unspecified (`0.0.0.0`, `::`, `::ffff:0.0.0.0`): a socket can be bound to it, but not connected.
 */
export const isUnspecified = (host: string): boolean => ipBytes(host)?.every((byte) => byte === 0) ?? false

/**
 * Whether a host is this machine by its spelling: `127.0.0.0/8`, `::1`, `::ffff:127.0.0.0/104`, `localhost`,
 * `*.localhost`. Names are not resolved.
 */
export const isLoopback = (host: string): boolean => {
  const bytes = ipBytes(host)
  if (bytes === undefined) return /^(.+\.)?localhost\.?$/i.test(host)
  return bytes.length === 4 ? bytes[0] === 127 : bytes.every((byte, index) => byte === (index === 15 ? 1 : 0))
}

/**
 * Whether two hosts are the same by their spelling: the bytes of their IP addresses, or their names regardless of case
 * and of a dot at the end.
 */
export const isSameHost = (left: string, right: string): boolean => {
  const bytes = ipBytes(left)
  return bytes === undefined ? relative(left) === relative(right) : bytes.join() === ipBytes(right)?.join()
}

const firstBytes = (host: string, count: number): string => {
  const bytes = ipBytes(host)
  return bytes === undefined ? host.toLowerCase() : bytes.slice(0, bytes.length === 4 ? 4 : count).join(".")
}

/**
 * The network of a host that has a single owner: an IPv4 address, the /64 of an IPv6 address (RFC 4291 section 2.5.4),
 * or a host name.
 */
export const networkOf = (host: string): string => firstBytes(host, 8)

/**
 * The site of a host. It is like `networkOf`, but has the /48 of an IPv6 address, because one site may own all /64s in
 * it (RFC 6177).
 */
export const siteOf = (host: string): string => firstBytes(host, 6)

/** Whether a host is an IP address, not a name. */
export const isIp = (host: string): boolean => ipBytes(host) !== undefined
