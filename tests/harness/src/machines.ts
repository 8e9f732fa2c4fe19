/** Machines at one switch, each a network namespace of Linux, and dnsmasq as their DNS server. Only root can create them. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { Bridge, type Interface } from "./bridge.ts"
import { dnsmasq, type Names, type Services } from "./dnsmasq.ts"
import { inside, makeNamespace } from "./namespaces.ts"
import { folder, start, type Started } from "./start.ts"

export interface Machine {
  readonly namespace: string
  /** Starts a program on the machine, with the `etc` files of the network, and kills it when the scope closes. */
  readonly start: (
    command: ReadonlyArray<string>,
    options?: { readonly env?: Readonly<Record<string, string>>; readonly cwd?: string }
  ) => Effect.Effect<Started, never, Scope.Scope>
}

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

/**
 * Creates a network whose DNS server has the address `server`. `etc` has files that the machines see in /etc. Default: a `resolv.conf`
 * with the DNS server.
 */
export const makeMachines = Effect.fnUntraced(function* (
  server: Interface,
  { etc = {}, services = {} }: { readonly services?: Services; readonly etc?: Readonly<Record<string, string>> } = {}
) {
  const files = yield* folder
  const [nameserver = ""] = server.split("/")
  const all = { "resolv.conf": `nameserver ${nameserver}\noptions ndots:0\n`, ...etc }
  for (const [name, text] of Object.entries(all)) writeFileSync(join(files, name), text)
  const mounts = Object.keys(all).map((name) => `mount --bind ${join(files, name)} /etc/${name}`)
  const script = [...mounts, 'exec "$@"'].join(" && ")

  const center = yield* makeNamespace
  const bridge = new Bridge(center, [server])

  const at = (name: string): Machine => ({
    namespace: name,
    start: (command, options) => start([...inside(name), "sh", "-c", script, "sh", ...command], options)
  })

  const answer = yield* dnsmasq({ host: nameserver, prefix: inside(center), services })

  const network: Network = {
    server: at(center),
    machine: (addresses, elsewhere = []) =>
      Effect.map(makeNamespace, (name) => {
        bridge.plug(name, addresses)
        if (elsewhere.length > 0) bridge.unplug(bridge.plug(name, elsewhere, "eth1"))
        return at(name)
      }),
    answer
  }
  return network
})
