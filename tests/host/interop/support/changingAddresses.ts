/** Runs in a network namespace of its own. Starts a node of each API for each set-up, changes the addresses, and prints the warnings. */
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import { logTo } from "@gc/harness/logs"
import { eventually } from "@gc/harness/until"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, ManagedRuntime } from "effect"
import { networkInterfaces } from "node:os"
import { setTimeout } from "node:timers/promises"
import { shell } from "./machine.ts"

const setUps = JSON.parse(process.argv[2])
const settings = { cluster: "shop", cookie: `hex:${"c0".repeat(32)}`, trimMemory: false }

const ip = (commands) => commands.forEach((each) => shell(`ip ${each}`))

shell("echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad")
ip(["link set lo up"])
for (const index of setUps.keys()) {
  ip([`link add eth${index} type veth peer name far${index}`, `link set eth${index} up`, `link set far${index} up`])
}
await eventually("the link-local addresses", () => setUps.every((_, index) => `eth${index}` in networkInterfaces()))
ip(setUps.flatMap(({ before = [] }) => before))
await eventually("the interfaces", () => setUps.every(({ host }) => /\./.test(host) || host in networkInterfaces()))

const nodes = []
for (const { host } of setUps) {
  const [plain, effect] = [[], []]
  const transport = { ws: { host, port: 0 } }
  const cluster = await join({ ...settings, transport }, { log: ({ message }) => plain.push(message) })
  const parts = [Tcp.layer({ host, port: 0 }), Layer.succeed(Discovery.Discovery, Discovery.empty), logTo(effect)]
  const runtime = ManagedRuntime.make(Layer.provide(Cluster.layer(settings), parts))
  await runtime.runPromise(Effect.void)
  nodes.push({ logs: [plain, effect], stop: () => Promise.all([cluster.leave(), runtime.dispose()]) })
}
const warnings = () => nodes.map(({ logs }) => logs.map((log) => log.filter((line) => line.includes("still listens"))))

ip(setUps.flatMap(({ after = [] }) => after))
const haveWarned = () => warnings().every((logs, index) => !setUps[index].warns || logs.every((log) => log.length > 0))
await eventually("the warnings", haveWarned, { timeout: "60 seconds", interval: "200 millis" })
// Let every node check once more, which mustn't add a warning.
await setTimeout(11_000)
process.stdout.write(JSON.stringify(warnings()))
await Promise.all(nodes.map(({ stop }) => stop()))
