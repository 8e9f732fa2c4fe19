import * as Option from "effect/Option"
// oxlint-disable-next-line no-restricted-imports -- it only uses IP addresses
import { createSocket, type Socket, type SocketOptions } from "node:dgram"
// oxlint-disable-next-line no-restricted-imports -- it only reads /proc and /sys, which the kernel answers from memory
import { existsSync, readFileSync } from "node:fs"
import * as LocalMachine from "./localMachine.ts"

/** The maximum number of advertised addresses (GC/1 section 1). */
const maxAddresses = 8

/** The milliseconds for which addresses are cached. */
const cacheTime = 1_000

/** Addresses for documentation (RFC 5737, RFC 3849), so no packet reaches a host by mistake. */
const destinations = { udp4: "192.0.2.1", udp6: "2001:db8::1" } as const

/** Resolves an address synchronously, so that a socket is bound and connected when the call returns. */
const resolveAtOnce: NonNullable<SocketOptions["lookup"]> = (address, _options, done) => done(null, address, 0)

/** Returns the source address of the default route: that of a connected UDP socket, without sending a packet. */
const sourceAddress = (family: keyof typeof destinations): string | undefined => {
  let socket: Socket | undefined
  try {
    socket = createSocket({ type: family, lookup: resolveAtOnce }).on("error", () => {})
    socket.bind({ port: 0, exclusive: true })
    // This throws if the machine lacks the address family. We check first, because an unbound socket never closes once
    // it connects.
    socket.address()
    socket.connect(9, destinations[family])
    // This throws if there is no default route, in which case the local address would be meaningless.
    socket.remoteAddress()
    return socket.address().address
  } catch {
    return undefined
  } finally {
    socket?.close()
  }
}

/** Linux's tables of routes, and the lines of the default routes in them. `metric` is decimal for IPv4, and hexadecimal for IPv6. */
const routeTables = {
  udp4: ["/proc/net/route", /^(?<device>\S+)\t0{8}\t\w+\t\w+\t\d+\t\d+\t(?<metric>\d+)\t0{8}\t/gm],
  udp6: ["/proc/net/ipv6_route", /^0{32} 00 \w+ 00 \w+ (?<metric>\w+) \w+ \w+ \w+ +(?<device>\S+)$/gm]
} as const

/** Returns the interface of the default route in lower case, or `undefined` if there is none or the table cannot be read. */
const defaultDevice = (family: keyof typeof destinations): string | undefined => {
  const [path, line] = routeTables[family]
  try {
    const routes = Array.from(readFileSync(path, "latin1").matchAll(line), ({ groups }) => groups ?? {})
    // Decimal numbers keep their order if they are read as hexadecimal ones.
    const [first] = routes.toSorted((one, other) => Number(`0x${one["metric"]}`) - Number(`0x${other["metric"]}`))
    return first?.["device"]?.toLowerCase()
  } catch {
    return undefined
  }
}

/** Whether `sourceAddress` works. Bun connects a UDP socket only asynchronously, and Deno never tells the kernel. */
const hasSourceAddress = (): boolean => !("bun" in process.versions || "deno" in process.versions)

/** An address of this machine. A lower `rank` is better, and only addresses with the best rank are advertised. */
interface Own {
  readonly address: string
  /** The name of its interface, in lower case; empty if the interfaces cannot be read. */
  readonly device: string
  readonly rank: number
}

/**
 * - `usual`: other machines can reach it.
 * - `unusual`: link-local IPv4, or an address of a bridge or of the loopback interface. It often leads only to containers.
 * - `zoned`: link-local IPv6. It works only for peers whose interface has the same name.
 */
const ranks = { usual: 0, unusual: 1, zoned: 2, loopback: 3 } as const

/** Whether an address is loopback or unspecified. A default route yields the latter if its interface has no address. */
export const isLocal = (address: string): boolean => /^(0\.|127\.|::1?$)/.test(address)

const isZoned = (address: string): boolean => /^fe[89ab][0-9a-f]:/i.test(address)

/**
 * The adapters of WSL, Docker and virtual machines on Windows and macOS, which have no /sys. Other switches of Hyper-V may
 * carry the real address of the machine.
 */
const virtualAdapter =
  /^(vEthernet \((WSL|Default Switch|nat|DockerNAT)|VirtualBox Host-Only|VMware Network Adapter|bridge1\d\d$|vmnet\d|vboxnet\d)/i

const isBridge = (name: string): boolean => {
  if (process.platform !== "linux") return virtualAdapter.test(name)
  try {
    return existsSync(`/sys/class/net/${name}/bridge`)
  } catch {
    // Deno lets a process read /sys only with --allow-all.
    return false
  }
}

/** Returns the address that the default route of a family uses. */
const defaultAddress = (family: keyof typeof destinations, all: ReadonlyArray<Own>): string | undefined => {
  if (hasSourceAddress()) return sourceAddress(family)
  const device = defaultDevice(family)
  const isOfFamily = ({ address }: Own): boolean => address.includes(":") === (family === "udp6")
  return all.find((each) => each.device === device && device !== "lo" && isOfFamily(each))?.address
}

const rankAddress = (name: string, { address, internal }: LocalMachine.InterfaceAddress): ReadonlyArray<Own> => {
  const device = name.toLowerCase()
  if (isLocal(address)) return [{ address, device, rank: ranks.loopback }]
  if (isZoned(address)) {
    // Skip an interface whose name has characters that gc's addresses don't allow in an IPv6 zone.
    return !internal && /^[\w.~-]+$/.test(name) ? [{ address: `${address}%${name}`, device, rank: ranks.zoned }] : []
  }
  const isUnusual = internal || address.startsWith("169.254.") || isBridge(name)
  return [{ address, device, rank: isUnusual ? ranks.unusual : ranks.usual }]
}

/** Sorts addresses by rank, and then IPv4 first, because Windows lists an interface's IPv6 addresses first. */
const byRankAndFamily = (one: Own, other: Own): number =>
  one.rank - other.rank || Number(one.address.includes(":")) - Number(other.address.includes(":"))

const readAddresses = (): ReadonlyArray<Own> => {
  const interfaces = Object.entries(Option.getOrElse(LocalMachine.interfaces(), () => ({}))).map(([name, all]) =>
    all.flatMap((each) => rankAddress(name, each)).toSorted(byRankAndFamily)
  )
  const longest = Math.max(0, ...interfaces.map((each) => each.length))
  // One address of each interface first, then further ones: an IPv6 interface may have many.
  const others = Array.from({ length: longest }, (_, index) =>
    interfaces.flatMap((each) => each.slice(index, index + 1))
  ).flat()
  const routes = [defaultAddress("udp4", others), defaultAddress("udp6", others)].flatMap((address) =>
    address === undefined || isLocal(address) || isZoned(address)
      ? []
      : [{ address, device: others.find((each) => each.address === address)?.device ?? "", rank: ranks.usual }]
  )
  return [...routes, ...others]
}

/** Returns the selected addresses of the lowest rank, at most 8. */
const bestRanked = (all: ReadonlyArray<Own>, isSelected: (own: Own) => boolean): ReadonlyArray<string> => {
  const selected = all.filter(isSelected)
  const lowest = Math.min(...selected.map(({ rank }) => rank))
  const addresses = selected.filter(({ rank }) => rank === lowest).map(({ address }) => address)
  return [...new Set(addresses)].slice(0, maxAddresses)
}

interface Cached {
  readonly all: ReadonlyArray<Own>
  readonly external: ReadonlyArray<string>
}

let cached: Cached = { all: [], external: [] }
let readAt = -Infinity

/** Returns the addresses, read at most once a second. While they are unchanged, the arrays are the same. */
const cachedAddresses = (): Cached => {
  const time = performance.now()
  if (time - readAt < cacheTime) return cached
  readAt = time
  const all = readAddresses()
  if (JSON.stringify(all) === JSON.stringify(cached.all)) return cached
  const external = bestRanked(all, ({ rank }) => rank <= ranks.unusual)
  cached = { all, external: external.join() === cached.external.join() ? cached.external : external }
  return cached
}

/** The addresses at which other machines can reach this one, at most 8: see `LocalAddress.external`. */
export const ownAddresses = (): ReadonlyArray<string> => cachedAddresses().external

/** Selects addresses of this machine. `device` is the name of the interface, in lower case. */
export type Selector = (address: string, device: string) => boolean

/**
 * Returns the function that reads the best of the selected addresses, at most 8. Loopback is the last resort. The array is
 * the same while the addresses are unchanged.
 */
export const ownAddressesBy = (isSelected: Selector): (() => ReadonlyArray<string>) => {
  let source: Cached | undefined
  let addresses: ReadonlyArray<string> = []
  return () => {
    const now = cachedAddresses()
    if (now === source) return addresses
    source = now
    const next = bestRanked(now.all, ({ address, device }) => isSelected(address, device))
    if (next.join() !== addresses.join()) addresses = next
    return addresses
  }
}

/** The names of the interfaces that have an address, in lower case. */
export const ownDevices = (): ReadonlyArray<string> =>
  [...new Set(cachedAddresses().all.map(({ device }) => device))].filter((device) => device !== "")
