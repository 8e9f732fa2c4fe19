import { isIPv4, isIPv6 } from "node:net"

/** Returns the family of an address without a zone, or `undefined` for other texts. */
export const familyOf = (text: string): "IPv4" | "IPv6" | undefined => {
  if (isIPv4(text)) return "IPv4"
  return isIPv6(text) && !text.includes("%") ? "IPv6" : undefined
}

/** Writes an IPv6 address without a zone in its shortest form, as the list of interfaces does. */
export const canonical = (address: string): string =>
  isIPv6(address) ? new URL(`udp://[${address}]`).hostname.slice(1, -1) : address

/** Returns an IPv4 address as a number. */
const numberOf = (address: string): number => address.split(".").reduce((value, part) => value * 256 + Number(part), 0)

/** Whether an address is a multicast group: 224.0.0.0/4 or ff00::/8. */
export const isMulticast = (address: string): boolean => {
  if (!isIPv4(address)) return /^ff/i.test(address)
  return numberOf(address) >= 0xe000_0000 && numberOf(address) < 0xf000_0000
}

/** Returns the broadcast address of an IPv4 interface. */
export const broadcastOf = (address: string, netmask: string): string => {
  const value = (numberOf(address) | ~numberOf(netmask)) >>> 0
  return [24, 16, 8, 0].map((shift) => (value >>> shift) & 255).join(".")
}
