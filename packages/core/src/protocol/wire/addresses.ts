import { type Parsed, parsed, refused } from "./bytes.ts"
import { hideCredentials } from "./credentials.ts"
import { bracketed, isUnspecified, parseHost } from "./hosts.ts"

export { isLoopback, isUnspecified } from "./hosts.ts"

/** The longest address, in bytes. Its length takes one byte on the wire (GC/1 section 1.1). */
export const maxAddressBytes = 255

/** The parts of `protocol://host:port` and a path. */
export interface AddressParts {
  /** In lower case: `tcp`, `tls`, `ws`, `wss`, `memory`, or the protocol of a third party's transport. */
  readonly protocol: string
  /** In lower case; an IPv6 literal without its brackets. */
  readonly host: string
  /** 0 to 65535. An address with port 0 can be listened on, but not dialed. */
  readonly port: number
  /** Empty, or a path that begins with `/`. */
  readonly path: string
}

const shape = /^([a-z][a-z0-9+.-]*):\/\/(\[[^\]/]*\]|[^:/?#[\]]*)(?::([^/?#]*))?([/?#].*)?$/i
const pathless: ReadonlySet<string> = new Set(["tcp", "tls", "memory"])

const quote = (text: string): string => `"${hideCredentials(text)}"`

/**
 * Parses `protocol://host:port`: at most 255 bytes of printable ASCII, IPv6 literals in brackets. `ws`, `wss` and
 * unknown protocols may have a path. Unknown protocols are accepted, so that third parties can add transports.
 */
export const parseAddress = (text: string): Parsed<AddressParts> => {
  if (text.length > maxAddressBytes)
    return refused(`an address can be at most ${maxAddressBytes} bytes long, but this one has ${text.length}`)
  if (!/^[\x21-\x7e]*$/.test(text))
    return refused("an address can only contain printable ASCII characters, and no spaces")
  const match = shape.exec(text)
  if (match === null)
    return refused(`${quote(text)} does not have the form protocol://host:port (put an IPv6 host in brackets)`)
  const [, scheme = "", hostText = "", portText = "", path = ""] = match
  if (hostText.includes("@") || portText.includes("@"))
    return refused(`${quote(text)} contains a user name, but an address must have the form protocol://host:port`)
  const host = parseHost(hostText)
  if (!host.ok) return refused(`${quote(text)}: ${host.reason}`)
  if (portText === "") return refused(`${quote(text)} is missing a port`)
  if (!/^[0-9]{1,5}$/.test(portText) || Number(portText) > 65535)
    return refused(`${quote(text)} has an invalid port: expected an integer from 0 to 65535`)
  const protocol = scheme.toLowerCase()
  if (path !== "" && pathless.has(protocol))
    return refused(`${quote(text)} has a path, but a ${protocol} address must end with its port`)
  if (path !== "" && (!path.startsWith("/") || path.includes("#")))
    return refused(`${quote(text)} has a malformed path`)
  return parsed({ protocol, host: host.value, port: Number(portText), path })
}

/** The canonical form of an address. `parseAddress` returns the same parts for it. */
export const formatAddress = (address: AddressParts): string =>
  `${address.protocol}://${bracketed(address.host)}:${address.port}${address.path}`

/**
 * Whether an address can be dialed: its port is not 0, and its host is not unspecified. Nodes advertise only such
 * addresses.
 */
export const isDialable = (address: AddressParts): boolean => address.port !== 0 && !isUnspecified(address.host)
