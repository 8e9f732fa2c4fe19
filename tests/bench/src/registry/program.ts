/**
 * Measures one round of the section about registries, and prints its costs as JSON. The process runs five nodes that are linked
 * over TCP, so a cost includes that of all receivers. Its arguments are the number of turns and of keys, and the port and the
 * process ID of a NATS server, if there is one.
 */
import { type Cluster, join } from "@gc/node"
import { setTimeout as sleep } from "node:timers/promises"
import { type Batch, type Cost, keysOf, measure, shared, tcp } from "../cache/measure.ts"
import { cpuOf } from "../topics/brokers.ts"

type Send = (key: string, message: unknown) => Promise<unknown>
interface Rival {
  readonly openRequests: (address: string, holders: ReadonlyArray<ReadonlyArray<string>>) => Promise<Send>
}

const [turns = 1, keyCount = 0, natsPort, natsPid] = process.argv.slice(2).map(Number)
const batchSize = 1_000
const message = { command: "dim", level: 40, text: "x".repeat(60) }
const echo = (input: unknown): unknown => input

const brokerTime = (subject: string): number =>
  subject === "nats" && natsPid !== undefined ? cpuOf({ pid: natsPid }) : 0

const measureBatches = (what: string, subjects: Readonly<Record<string, Batch>>): Promise<ReadonlyArray<Cost>> =>
  measure(what, keysOf(batchSize, 1), turns, subjects, brokerTime)

const nodes: Array<Cluster> = []
for (let index = 0; index < 5; index++) {
  const seeds = nodes.flatMap(({ self }) => self.addresses.map((address) => address.replace(/^.*\/\//, "")))
  nodes.push(await join({ ...shared, transport: { tcp }, discovery: { static: { nodes: seeds } } }, { log: () => {} }))
}
await Promise.all(nodes.map((node) => node.awaitMembers(nodes.length)))
for (const node of nodes) node.serve("echo", echo)
const registries = await Promise.all(nodes.map((node) => node.registry("bench")))
const registryAt = (index: number) => registries[index % registries.length]!

/** Waits until all nodes agree whether these keys are held. */
const spread = async (keys: ReadonlyArray<string>, isHeld: boolean): Promise<void> => {
  while (registries.some((each) => keys.some((key) => (each.holderOf(key) !== undefined) !== isHeld))) await sleep(25)
}

const keys = Array.from({ length: keyCount }, (_, index) => `device-${index}`)
const holdKeys = async (from: number, to: number): Promise<void> => {
  for (let index = from; index < to; index++) registryAt(index).hold(keys[index]!, echo)
  await spread(keys.slice(to - nodes.length, to), true)
}

let visits = 0
const visit = async (): Promise<void> => {
  const visitors = Array.from({ length: batchSize }, () => `visitor-${visits++}`)
  const holds = visitors.map((key, index) => registryAt(index).hold(key, echo))
  await spread(visitors.slice(-nodes.length), true)
  for (const hold of holds) hold.end()
  await spread(visitors.slice(-nodes.length), false)
}

await holdKeys(0, batchSize)
const costs = [...(await measureBatches("a hold", { "gc-registry-few": visit }))]
await holdKeys(batchSize, keyCount)
costs.push(...(await measureBatches("a hold", { "gc-registry": visit })))

const names = nodes.map(({ self }) => self.name)
const subjects: Record<string, (index: number) => Promise<unknown>> = {
  "gc-registry": (index) => registryAt(0).call(keys[index]!, message),
  "gc-node-call": (index) => nodes[0]!.call("echo", message, { node: names[index % names.length] })
}
if (natsPort !== undefined) {
  const rivals = new URL("../../rivals/", import.meta.url)
  const { openRequests } = (await import(new URL("natsRequests.ts", rivals).href)) as Rival
  const holders = nodes.map((_, node) => keys.filter((_key, index) => index % nodes.length === node))
  const request = await openRequests(`127.0.0.1:${natsPort}`, holders)
  subjects["nats"] = (index) => request(keys[index]!, message)
}

let position = 0
/** Jumps through the keys, and leaves out those of the calling node. */
const nextIndex = (): number => {
  do position = (position + 7_919) % keyCount
  while (position % nodes.length === 0)
  return position
}

for (const callers of [1, 50]) {
  const batchOf = (call: (index: number) => Promise<unknown>) => async (): Promise<void> => {
    await Promise.all(
      Array.from({ length: callers }, async () => {
        for (let count = 0; count < batchSize / callers; count++) await call(nextIndex())
      })
    )
  }
  const batches = Object.entries(subjects).map(([subject, call]) => [subject, batchOf(call)] as const)
  costs.push(...(await measureBatches(`a call, ${callers} at a time`, Object.fromEntries(batches))))
}
process.stdout.write(JSON.stringify(costs), () => process.exit())
