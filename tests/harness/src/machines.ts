/** Machines at one switch, each a network namespace of Linux, and dnsmasq as their DNS server. Only root can create them. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { inside, ip, removeAll } from "./namespaces.ts"
import { folder, start, type Started } from "./start.ts"

/** An address with its prefix length, such as `10.20.0.7/24`. */
export type Interface = string

export interface Machine {
  readonly namespace: string
  /** Starts a program on the machine, with the `etc` files of the network, and kills it when the scope closes. */
  readonly start: (
    command: ReadonlyArray<string>,
    options?: { readonly env?: Readonly<Record<string, string>>; readonly cwd?: string }
  ) => Effect.Effect<Started, never, Scope.Scope>
}

/** Host names with their addresses. */
export type Names = Readonly<Record<string, ReadonlyArray<string>>>

/** SRV records: service names, such as `_gc._tcp.web`, with their targets. */
export type Services = Readonly<Record<string, ReadonlyArray<readonly [target: string, port: number]>>>

export interface Network {
  /** The machine that runs the DNS server. */
  readonly server: Machine
  /** Creates a machine with these addresses at the switch. Addresses `elsewhere` lead nowhere, as the one of a Docker bridge. */
  readonly machine: (
    addresses: ReadonlyArray<Interface>,
    elsewhere?: ReadonlyArray<Interface>
  ) => Effect.Effect<Machine, never, Scope.Scope>
  /** Replaces the host names of the DNS server. */
  readonly answer: (names: Names) => Effect.Effect<void>
}

const option = (address: Interface) => (address.includes(":") ? ["nodad"] : [])

let created = 0

/**
 * Creates a network whose DNS server has the address `server`. `etc` has files that the machines see in /etc. Default: a `resolv.conf`
 * with the DNS server.
 */
export const makeNetwork = Effect.fnUntraced(function* (
  server: Interface,
  { etc = {}, services = {} }: { readonly services?: Services; readonly etc?: Readonly<Record<string, string>> } = {}
) {
  const id = `gc-${process.pid}-n${++created}`
  const files = yield* folder
  const [nameserver = ""] = server.split("/")
  const all = { "resolv.conf": `nameserver ${nameserver}\noptions ndots:0\n`, ...etc }
  for (const [name, text] of Object.entries(all)) writeFileSync(join(files, name), text)
  const mounts = Object.keys(all).map((name) => `mount --bind ${join(files, name)} /etc/${name}`)
  const script = [...mounts, 'exec "$@"'].join(" && ")

  const namespace = (name: string) =>
    Effect.acquireRelease(
      Effect.sync(() => {
        ip("netns", "add", name)
        ip("-n", name, "link", "set", "lo", "up")
        return name
      }),
      () => Effect.sync(() => removeAll([name]))
    )
  const center = yield* namespace(id)
  ip("-n", center, "link", "add", "br0", "type", "bridge")
  ip("-n", center, "link", "set", "br0", "up")
  ip("-n", center, "address", "add", server, "dev", "br0", ...option(server))

  const at = (name: string): Machine => ({
    namespace: name,
    start: (command, options) => start([...inside(name), "sh", "-c", script, "sh", ...command], options)
  })
  const plug = (name: string, device: string, addresses: ReadonlyArray<Interface>, isAtSwitch: boolean) => {
    const end = `v${++created}`
    ip("link", "add", device, "netns", name, "type", "veth", "peer", "name", end, "netns", center)
    if (isAtSwitch) ip("-n", center, "link", "set", end, "master", "br0")
    ip("-n", center, "link", "set", end, "up")
    ip("-n", name, "link", "set", device, "up")
    for (const address of addresses) ip("-n", name, "address", "add", address, "dev", device, ...option(address))
  }

  const hosts = join(files, "names")
  writeFileSync(hosts, "")
  const targets = Object.entries(services).flatMap(([name, offers]) =>
    offers.map(([target, port]) => `--srv-host=${name},${target},${port}`)
  )
  const dnsmasq = yield* at(center).start([
    "dnsmasq",
    "--keep-in-foreground",
    "--conf-file=/dev/null",
    "--user=root",
    "--pid-file=",
    "--log-facility=-",
    `--listen-address=${nameserver}`,
    "--bind-interfaces",
    "--no-resolv",
    "--no-hosts",
    `--addn-hosts=${hosts}`,
    "--local=//",
    ...targets
  ])
  const reads = () => dnsmasq.child.stderr.split(`read ${hosts}`).length
  yield* dnsmasq.until("it has read its host names", () => reads() > 1)

  const network: Network = {
    server: at(center),
    machine: (addresses, elsewhere = []) =>
      Effect.map(namespace(`${id}m${++created}`), (name) => {
        plug(name, "eth0", addresses, true)
        if (elsewhere.length > 0) plug(name, "eth1", elsewhere, false)
        return at(name)
      }),
    answer: (names) =>
      Effect.suspend(() => {
        const lines = Object.entries(names).flatMap(([name, all]) => all.map((address) => `${address} ${name}`))
        writeFileSync(hosts, `${lines.join("\n")}\n`)
        const before = reads()
        dnsmasq.child.signal("SIGHUP")
        return Effect.asVoid(dnsmasq.until("it has read its host names", () => reads() > before))
      })
  }
  return network
})
