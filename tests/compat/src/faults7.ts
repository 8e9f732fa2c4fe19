/** Recurring faults in the reports of a node, in `gcluster stats` and in the doctor, and the doctor's warning behind NAT. */
import { Address, Observer, Peer, Reason } from "@gc/core"
import type { ListPlugin } from "@gc/node"
import { Effect, Option, References, Stream } from "effect"
import { subscribe, unsubscribe } from "node:diagnostics_channel"
import { readFileSync, writeFileSync } from "node:fs"
import type { Server, Socket } from "node:net"
import { homedir } from "node:os"
import { join } from "node:path"
import { setTimeout } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { check } from "./check.ts"
import { cookie } from "./pair.ts"
import { member, node, until } from "./pair3.ts"
import { runs } from "./runs.ts"

declare module "@gc/node" {
  interface DiscoverySettings {
    readonly offline?: { readonly interval?: string }
  }
}

const offline: ListPlugin<{}> = { kind: "discovery", key: "offline", plain: 2, announces: false, options: {}, open: () => ({ list: () => Promise.reject(new Error("the registry is offline")) }) }

const manifest = import.meta.resolve("@gc/cli/package.json")
const { bin } = JSON.parse(readFileSync(new URL(manifest), "utf8")) as { readonly bin: { readonly gcluster: string } }
const gcluster = async (...args: ReadonlyArray<string>) => {
  const { code, stdout } = await Effect.runPromise(runs([fileURLToPath(new URL(bin.gcluster, manifest)), ...args, "--json"], { GC_COOKIE: cookie, GC_CLUSTER: "faults7" }))
  return { code, records: stdout.split("\n").filter(Boolean).map((line) => JSON.parse(line) as Record<string, unknown>) }
}

const faultsOf = (address: string): Promise<ReadonlyArray<Observer.Fault>> =>
  Effect.gen(function* () {
    const { observer } = yield* Observer.fromCluster(yield* node("faults7", "watcher"))
    const reports = Observer.observeActivity(observer, Peer.fromAddress(Address.parseUnsafe(address))).pipe(Stream.filter((event) => event._tag === "Activity"))
    return Option.getOrThrow(yield* Stream.runHead(reports)).faults ?? []
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Fatal"), Effect.runPromise)

/** Collects the TLS connections of the servers that this process opens from now on, so that they can be cut. */
const accepted = () => {
  const [channel, sockets] = ["tracing:net.server.listen:asyncEnd", new Array<Socket>()]
  const onListening = (message: unknown) => void (message as { readonly server: Server }).server.on("secureConnection", (socket: Socket) => sockets.push(socket))
  subscribe(channel, onListening)
  return { cut: () => sockets.splice(0).forEach((socket) => socket.destroy()), [Symbol.dispose]: () => void unsubscribe(channel, onListening) }
}

const recurring = Effect.promise(async () => {
  using connections = accepted()
  await using a = await member("faults7", "a", [], { discovery: { offline: { interval: "1s" } } }, { plugins: [offline], settle: 0 })
  const [address = ""] = a.self.addresses
  const has = async (cause: string, about: string) => (await faultsOf(address)).some((each) => each.cause === cause && each.about === about && (each.count ?? 0) >= 3)

  // Faults within one second count as one.
  const repeat = async (fault: () => unknown, cause: string, about: string) => {
    for (let time = 0; !(time >= 3 && (await has(cause, about))); time++) {
      check(time < 20, `the fault ${cause} of ${about}`)
      await fault()
      await setTimeout(1_100)
    }
  }
  const restart = async () => {
    await using _restarting = await member("faults7", "restarting", [address])
    await until(() => a.members.some(({ name }) => name === "restarting@127.0.0.1"), "a node that has restarted")
  }
  await repeat(restart, "keeps_restarting", "restarting@127.0.0.1")

  await using _flaky = await member("faults7", "flaky", [address])
  await repeat(connections.cut, "link_keeps_breaking", "flaky@127.0.0.1")
  await until(async () => (await faultsOf(address)).some(({ about, cause }) => cause === "source_failed" && about.includes("offline")) || setTimeout(500, false), "the fault source_failed")

  const stats = await gcluster("stats", "--via", address)
  for (const [problem, own] of Object.entries({ restarting: ["node", "count"], breaking: ["node", "count"], failingDiscovery: ["name"] })) {
    const found = stats.records.find((each) => each["problem"] === problem) ?? {}
    check([...own, "period", "nodes", "headline", "detail", "fix"].every((field) => field in found), `the problem ${problem} in gcluster stats: ${JSON.stringify(stats)}`)
  }
})

/** The node only listens on 127.0.0.1, so nothing answers at the address that it advertises. */
const behindNat = Effect.promise(async () => {
  const file = join(homedir(), "faults7.json")
  writeFileSync(file, JSON.stringify({ transport: { tcp: { host: "127.0.0.1", port: 0, advertise: "127.0.0.40" } }, discovery: { static: { nodes: [] } } }))
  const doctor = await gcluster("doctor", "--config", file)
  check(doctor.code === 0 && doctor.records.some((each) => each["reason"] === "behind_nat" && each["status"] === "warning"), `the warning behind_nat: ${JSON.stringify(doctor)}`)
  for (const reason of ["behind_nat", "keeps_restarting", "link_keeps_breaking"] as const) check(Reason.explain(reason).remedy !== "", `the fix for ${reason}`)
})

export const faults7 = Effect.andThen(recurring, behindNat)
