/**
 * Measures the writes of one round, and prints their costs as JSON. Its arguments are the numbers of turns and of nodes. It starts each
 * further node as a copy of itself, with its own address as a third argument.
 */
import { join } from "@gc/node"
import { type ChildProcess, fork } from "node:child_process"
import { once } from "node:events"
import { awaited, type Batch, keysOf, measure, ownTime, shared, tcp } from "./measure.ts"

const [turns, size, seed] = process.argv.slice(2) as [string, string, string?]

const cluster = await join({
  ...shared,
  transport: { tcp },
  discovery: { static: { nodes: seed === undefined ? [] : [seed] } }
})
const cache = await cluster.cache("bench", { lookup: (key) => key.length })
cluster.serve("nothing", () => {})

const timeOf = async (other: ChildProcess): Promise<number> => {
  other.send("time")
  return (await once(other, "message"))[0] as number
}

const lead = async (): Promise<void> => {
  const address = String(cluster.members[0]?.addresses[0]).replace(/^.*\/\//, "")
  const others = Array.from({ length: Number(size) - 1 }, () =>
    fork(import.meta.filename, [turns, size, address], { stdio: ["ignore", "ignore", "inherit", "ipc"] })
  )
  await Promise.all(others.map((other) => once(other, "message")))
  const othersTime = async (): Promise<number> =>
    (await Promise.all(others.map(timeOf))).reduce((sum, time) => sum + time)
  const change = (key: string): Promise<void> => cache.change(key, () => {})
  const inTurn = { "gc-node-cache": awaited(change), "gc-call-all": awaited((key) => cluster.callAll("nothing", key)) }
  const atOnce: Batch = async (keys) => void (await Promise.all(keys.map(change)))
  const costs = [
    ...(await measure("a write", keysOf(300, 16), Number(turns), inTurn, othersTime)),
    ...(await measure(
      "a write, 10,000 at once",
      keysOf(10_000, 16),
      Math.min(Number(turns), 5),
      { "gc-node-cache": atOnce },
      othersTime
    ))
  ]
  process.stdout.write(JSON.stringify(costs))
  await cluster.leave()
  for (const other of others) other.disconnect()
}

const follow = async (): Promise<void> => {
  process.on("disconnect", () => process.exit(0))
  process.on("message", () => process.send?.(ownTime()))
  await cluster.awaitMembers(Number(size), { timeout: "2 minutes" })
  process.send?.("ready")
}

await (seed === undefined ? lead() : follow())
