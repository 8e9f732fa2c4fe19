// oxlint-disable-next-line no-restricted-imports -- a BlockList only compares addresses
import { BlockList, isIP } from "node:net"

/** Parses a network such as "10.20.0.0/16". Returns the test whether an address is in it, or `undefined` if it is invalid. */
export const parseNetwork = (text: string): ((address: string) => boolean) | undefined => {
  const [, base, length] = /^([^/%]+)(?:%[^/]+)?\/(\d{1,3})$/.exec(text) ?? []
  // Node needs several milliseconds to compile its test for IPv6, which most apps never need.
  if (base === undefined) return undefined
  const version = isIP(base)
  if (version === 0 || Number(length) > (version === 4 ? 32 : 128)) return undefined
  const family = version === 4 ? "ipv4" : "ipv6"
  const network = new BlockList()
  network.addSubnet(base, Number(length), family)
  return (address) => network.check(address.replace(/%.*/, ""), family)
}
