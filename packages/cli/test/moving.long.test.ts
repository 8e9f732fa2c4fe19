import { Reason } from "@gc/core/unstable/Errors"
import { inside, ip } from "@gc/harness/namespaces"
import { eventually } from "@gc/harness/until"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it, onTestFinished } from "vitest"
import { Machines, unavailable } from "./doctor/namespaces.ts"
import { Program } from "./support/program.ts"

const cookie = "a passphrase that all nodes share"

let folder: string
let machines: Machines

beforeEach(({ skip }) => {
  skip(unavailable !== undefined, unavailable)
  folder = mkdtempSync(join(tmpdir(), "gc-moving-"))
  machines = new Machines(folder)
})
afterEach(async () => {
  if (unavailable !== undefined) return
  await machines.close()
  rmSync(folder, { recursive: true, force: true })
})

const config = (name: string, discovery: object): string => {
  const path = join(folder, `${name}.json`)
  writeFileSync(path, JSON.stringify({ cluster: "dev", node: name, cookie, discovery }), { mode: 0o600 })
  return path
}

/** Replaces all addresses of each machine with this one, and sets a default route. */
const readdress = (...addresses: readonly [string, string]): void => {
  for (const [index, address] of addresses.entries()) {
    const name = machines.names[index] ?? ""
    ip("-n", name, "addr", "flush", "dev", "eth0", "scope", "global")
    ip("-n", name, "addr", "add", address, "dev", "eth0", ...(address.includes(":") ? ["nodad"] : []))
    ip("-n", name, "route", "replace", "default", "dev", "eth0")
  }
}

describe("two nodes without a configured address", () => {
  it("connect if there is only IPv6", async () => {
    readdress("fd77::1/64", "fd77::2/64")
    const a = machines.start(machines.names[0], ["start", "--json", "--config", config("a@rosa", {})])
    const { addresses } = await a.event("started", "a@rosa")
    assert.deepStrictEqual(addresses, ["tls://[fd77::1]:4370"])
    const seed = config("b@emma", { static: { nodes: ["tcp://[fd77::1]:4370"] } })
    const b = machines.start(machines.names[1], ["start", "--json", "--config", seed])
    await b.event("up", "a@rosa")
  })

  it("advertise the address of the default route, even if it is a bridge or the second interface", async () => {
    readdress("10.77.0.1/24", "10.77.0.2/24")
    const [host, laptop] = machines.names
    ip("-n", host, "addr", "flush", "dev", "eth0")
    ip("-n", host, "link", "add", "br0", "type", "bridge")
    ip("-n", host, "link", "set", "eth0", "master", "br0")
    ip("-n", host, "addr", "add", "10.77.0.1/24", "dev", "br0")
    ip("-n", host, "link", "set", "br0", "up")
    ip("-n", host, "route", "replace", "default", "dev", "br0")
    ip("-n", laptop, "link", "add", "tun0", "type", "veth", "peer", "name", "tun1")
    for (const each of ["tun0", "tun1"]) ip("-n", laptop, "link", "set", each, "up")
    ip("-n", laptop, "addr", "add", "10.99.0.2/24", "dev", "tun0")
    ip("-n", laptop, "route", "replace", "default", "dev", "tun0")
    const told = await Promise.all(
      [host, laptop].map(async (machine, index) => {
        const name = `${"ab"[index]}@rosa`
        return (await machines.start(machine, ["start", "--json", "--config", config(name, {})]).event("started", name))
          .addresses
      })
    )
    assert.deepStrictEqual(told, [["tls://10.77.0.1:4370"], ["tls://10.99.0.2:4370", "tls://10.77.0.2:4370"]])
  })

  it.each([
    ["a link-local IPv4 address", "eth0", "169.254.7.N/16", "169.254.7.1"],
    ["a link-local IPv6 address", "eth0", "fe80::N/64", "[fe80::1%eth0]"],
    ["an address on a bridge", "br0", "10.77.0.N/24", "10.77.0.1"]
  ])("connect if each has only %s, and no default route", async (_, device, pattern, host) => {
    for (const [index, name] of machines.names.entries()) {
      ip("-n", name, "addr", "flush", "dev", "eth0")
      if (device === "br0") {
        ip("-n", name, "link", "add", "br0", "type", "bridge")
        ip("-n", name, "link", "set", "eth0", "master", "br0")
        ip("-n", name, "link", "set", "br0", "up")
      }
      const address = pattern.replace("N", String(index + 1))
      ip("-n", name, "addr", "add", address, "dev", device, ...(address.includes(":") ? ["nodad"] : []))
      // Node lists an interface once the kernel reports it as running.
      await eventually(() => ip("-n", name, "link", "show", device).includes("state UP"))
    }
    const a = machines.start(machines.names[0], ["start", "--json", "--config", config("a@rosa", {})])
    const address = `tls://${host}:4370`
    assert.include((await a.event("started", "a@rosa")).addresses as ReadonlyArray<string>, address)
    const seed = config("b@emma", { static: { nodes: [address] } })
    await machines.start(machines.names[1], ["start", "--json", "--config", seed]).event("up", "a@rosa")
  })

  it("reconnect after their machines have moved to another network", async () => {
    readdress("10.77.0.1/24", "10.77.0.2/24")
    const [first, second] = machines.names
    const a = config("a@rosa", { gossip: {} })
    const b = config("b@emma", { gossip: {} })
    const node = machines.start(first, ["start", "--json", "--config", a])
    machines.start(second, ["start", "--json", "--config", b])
    await node.event("up", "b@emma")
    readdress("192.168.7.1/24", "192.168.7.2/24")
    const addresses = ["tls://192.168.7.1:4370", "tls://192.168.7.2:4370"]
    let members = ""
    // Each run connects over the new network. The timeout of the test limits their number.
    while (!addresses.every((address) => members.includes(address))) {
      members = (await machines.run(second, ["members", "--json", "--config", b])).stdout
    }
    assert.notInclude(members, '"down"')
  })
})

describe("a node that only its own machine can reach", () => {
  it.each([
    [{ host: "rosa" }, "loopback_name", "rosa resolves to 127.0.1.1"],
    [{ advertise: "10.99.0.0/16" }, "no_own_address", "10.99.0.0/16"]
  ] as const)("warns in its log and in doctor if the cause is the option %j", async (tcp, reason, seen) => {
    const [path, hosts] = [join(folder, "gc.json"), join(folder, "hosts")]
    writeFileSync(path, JSON.stringify({ cluster: "dev", node: "a@rosa", cookie, transport: { tcp } }), { mode: 0o600 })
    writeFileSync(hosts, "127.0.1.1 rosa\n")
    // `ip netns exec` has a mount namespace of its own.
    const prefix = [...inside(machines.names[0]), "sh", "-c", `mount --bind ${hosts} /etc/hosts && exec "$@"`, "sh"]
    const program = (command: string) => new Program([command, "--config", path, "--json"], folder, {}, prefix)
    const { detail } = Reason.explain(reason, seen)
    assert.include((await program("doctor").run()).stdout, `"reason":"${reason}","detail":"${detail}"`)
    const node = program("start")
    onTestFinished(async () => void (await node.kill()))
    await node.event("started", "a@rosa")
    await eventually(() => node.stderr.includes(detail))
  })
})
