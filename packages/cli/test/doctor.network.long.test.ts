import type { Outcome } from "@gc/harness/Child"
import { ip } from "@gc/harness/namespaces"
import { chmodSync } from "node:fs"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import type { Finding } from "../src/internal/doctor/finding.ts"
import { Machines, unavailable, within } from "./doctor/namespaces.ts"
import { Place } from "./support/program.ts"

const cookie = `hex:${"5a".repeat(32)}`

let place: Place
let machines: Machines
beforeEach(async ({ skip }) => {
  skip(unavailable !== undefined, unavailable)
  place = await Place.make()
  machines = new Machines(place.folder)
})
afterEach(async () => {
  if (unavailable !== undefined) return
  await machines.close()
  await place.close()
})

const write = (name: string, index: number, discovery: object): void => {
  const host = `10.214.0.${index + 1}`
  const node = `${name}@${host}`
  const transport = { tcp: { host, port: 4370 } }
  chmodSync(place.write(`${name}.json`, { cluster: "orders", node, cookie, transport, discovery }), 0o600)
}

const quick = { interval: "300 millis" }

/** The findings that `gcluster doctor --json` prints. */
const findingsOf = ({ stderr, stdout }: Outcome): ReadonlyArray<Finding> => {
  const lines = stdout.trimEnd().split("\n")
  assert.notStrictEqual(stdout, "", stderr)
  return lines.map((line) => JSON.parse(line) as Finding).filter((each) => (each.step as string) !== "summary")
}

const problemsOf = (outcome: Outcome) =>
  findingsOf(outcome)
    .filter(({ status }) => status === "failed")
    .map(({ reason, step }) => `${step} ${reason}`)

const doctor = (): Promise<Outcome> =>
  machines.run(machines.names[0], ["doctor", "--config", "a.json", "--for", "1s", "--json"])

describe("doctor on a separate machine", () => {
  it("reports a peer whose port a firewall drops", async () => {
    const list = { static: { nodes: ["10.214.0.2:4370"] } }
    write("a", 0, list)
    write("b", 1, list)
    const b = machines.start(machines.names[1], ["start", "--config", "b.json", "--json"])
    await b.event("up", "b@10.214.0.2")

    const well = await doctor()
    assert.deepStrictEqual(problemsOf(well), [])
    assert.strictEqual(well.code, 0)

    within(machines.names[1], "iptables", "-A", "INPUT", "-p", "tcp", "--dport", "4370", "-j", "DROP")
    const broken = await doctor()
    assert.deepStrictEqual(problemsOf(broken), ["peer no_answer"])
    assert.strictEqual(broken.code, 1)
    assert.match(findingsOf(broken).find(({ status }) => status === "failed")?.remedy ?? "", /firewall/)
    assert.deepStrictEqual(
      b.events.map(({ event, node }) => `${event} ${node}`),
      ["started b@10.214.0.2", "up b@10.214.0.2"]
    )
  })

  it("accepts a taken default port only if the discovery can announce the port that the node picks instead", async () => {
    const configure = (name: string, discovery: object) => {
      const transport = { tcp: { host: "127.0.0.1" } }
      const node = `${name}@here`
      chmodSync(place.write(`${name}.json`, { cluster: "orders", node, cookie, transport, discovery }), 0o600)
    }
    configure("b", { epmd: {} })
    await machines.start(machines.names[0], ["start", "--config", "b.json", "--json"]).event("up", "b@here")

    configure("a", { epmd: {} })
    assert.deepStrictEqual(problemsOf(await doctor()), [])
    configure("a", { epmd: { register: false } })
    assert.deepStrictEqual(problemsOf(await doctor()), ["listen port_taken_by_node"])
  })

  it("reports that no port is free if the port is 0", async () => {
    const [own] = machines.names
    within(own, "sysctl", "-qw", "net.ipv4.ip_local_port_range=40000 40000")
    const transport = { tcp: { host: "127.0.0.1", port: 0 } }
    for (const name of ["a", "b"]) {
      chmodSync(place.write(`${name}.json`, { cluster: "orders", node: `${name}@127.0.0.1`, cookie, transport }), 0o600)
    }
    await machines.start(own, ["start", "--config", "b.json", "--json"]).event("up", "b@127.0.0.1")
    assert.deepStrictEqual(problemsOf(await doctor()), ["listen no_free_port"])
    const started = await machines.run(own, ["start", "--config", "a.json"])
    assert.notStrictEqual(started.code, 0)
    assert.match(started.stderr, /run out of free ports; choose a port/)
  })

  it("fails if multicast is dropped or the interface is missing, but not if there is no multicast route", async () => {
    const [own] = machines.names
    write("a", 0, { gossip: quick })
    assert.deepStrictEqual(problemsOf(await doctor()), [])
    ip("-n", own, "route", "add", "224.0.0.0/4", "dev", "eth0")
    const well = await doctor()
    assert.deepStrictEqual(problemsOf(well), [])
    assert.strictEqual(well.code, 0)
    assert.include(
      findingsOf(well).map(({ reason, status, step }) => `${step} ${status} ${reason ?? ""}`),
      "discovery warning nobody_heard"
    )
    within(own, "iptables", "-A", "INPUT", "-d", "230.1.1.251", "-j", "DROP")
    const dropped = await doctor()
    assert.deepStrictEqual(problemsOf(dropped), ["multicast no_multicast"])
    assert.match(findingsOf(dropped).find(({ status }) => status === "failed")?.about ?? "", /^230\.1\.1\.251/)
    write("a", 0, { gossip: { ...quick, multicastIf: "eth9" } })
    assert.include(problemsOf(await doctor()), "multicast no_interface")
  })

  it.each([
    ["on a named interface", { multicastIf: "eth0" }],
    ["on all interfaces", { multicastIf: "all" }],
    ["on all interfaces, given as a list", { multicastIf: ["all"] }],
    ["by an interface's address", { multicastIf: "10.214.0.1" }],
    ["by broadcast", { broadcastOnly: true }],
    ["in an IPv6 group", { multicastAddr: "ff02::4370%eth0" }]
  ])("receives its own probe %s", async (_, options) => {
    const [own] = machines.names
    ip("-n", own, "addr", "add", "fd00::1/64", "dev", "eth0", "nodad")
    write("a", 0, { gossip: { ...quick, ...options } })
    const findings = findingsOf(await doctor())
    assert.deepStrictEqual(
      findings.filter(({ step }) => step === "multicast").map(({ about, status }) => [status, about.includes("eth0")]),
      [["ok", true]]
    )
  })

  it("probes every network that the node uses, and only warns about one that fails beside one that works", async () => {
    const [own] = machines.names
    ip("-n", own, "route", "add", "default", "via", "10.214.0.2")
    ip("-n", own, "link", "add", "eth1", "type", "veth", "peer", "name", "eth2")
    ip("-n", own, "addr", "add", "10.215.0.1/24", "dev", "eth1")
    for (const link of ["eth1", "eth2"]) ip("-n", own, "link", "set", link, "up")
    within(own, "iptables", "-A", "INPUT", "-s", "10.215.0.1", "-j", "DROP")
    write("a", 0, { gossip: quick })
    const probes = findingsOf(await doctor()).filter(({ step }) => step === "multicast")
    assert.deepStrictEqual(
      probes.map(({ about, status }) => `${status} ${about}`),
      ["ok 230.1.1.251:45892 by the default interface", "warning 230.1.1.251:45892 by eth1 (10.215.0.1)"]
    )
  })

  it("queries epmd on loopback if hosts has this machine's own address", async () => {
    const epmd = { hosts: ["10.214.0.1"], daemon: { host: "127.0.0.1" } }
    const transport = { tcp: { port: 0 } }
    for (const name of ["a", "b"]) {
      const file = { cluster: "orders", node: `${name}@10.214.0.1`, cookie, transport, discovery: { epmd } }
      chmodSync(place.write(`${name}.json`, file), 0o600)
    }
    assert.deepStrictEqual(problemsOf(await doctor()), [])
    await machines.start(machines.names[0], ["start", "--config", "b.json", "--json"]).event("up", "b@10.214.0.1")
    assert.deepStrictEqual(problemsOf(await doctor()), [])
  })

  it("checks only the three servers of resolv.conf that the node uses", async () => {
    const servers = ["127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4"]
    place.write("etc/resolv.conf", servers.map((server) => `nameserver ${server}\n`).join(""))
    const discovery = { dns: { domain: "web.test.", resolvConf: "resolv.conf" } }
    chmodSync(place.write("etc/gc.json", { cluster: "orders", cookie, discovery }), 0o600)
    const outcome = await machines.run(machines.names[0], ["doctor", "--config", "etc/gc.json", "--json"])
    const checked = findingsOf(outcome).filter(({ step }) => step === "dns")
    assert.deepStrictEqual(
      checked.map(({ about }) => about),
      servers.slice(0, 3)
    )
  })

  it("probes both groups of libcluster's format", async () => {
    write("a", 0, { gossip: { ...quick, format: "libcluster", insecure: true } })
    const probes = findingsOf(await doctor()).filter(({ step }) => step === "multicast")
    assert.deepStrictEqual(
      probes.map(({ about, status }) => `${status} ${about}`),
      ["ok 230.1.1.251:45892 by eth0 (10.214.0.1)", "ok 233.252.1.32:45892 by eth0 (10.214.0.1)"]
    )
  })

  it("finds a node by gossip without announcing one", async () => {
    for (const name of machines.names) ip("-n", name, "route", "add", "224.0.0.0/4", "dev", "eth0")
    write("a", 0, { gossip: quick })
    write("b", 1, { gossip: quick })
    const b = machines.start(machines.names[1], ["start", "--config", "b.json", "--json"])
    await b.event("up", "b@10.214.0.2")
    const outcome = await doctor()
    assert.deepStrictEqual(problemsOf(outcome), [])
    const peers = findingsOf(outcome).filter(({ step }) => step === "peer")
    assert.match(peers.map(({ detail }) => detail).join(), /b@10\.214\.0\.2 responds/)
    assert.lengthOf(b.events, 2)
    assert.notMatch(b.stderr, /WARN|ERROR/)
  })
})
