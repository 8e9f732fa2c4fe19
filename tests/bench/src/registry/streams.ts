/**
 * Measures the items of a stream from a key, and the calls to unknown keys, and prints their costs as JSON. The process runs ten nodes
 * that are linked over TCP, so a cost includes that of all receivers. Its argument is the number of turns.
 */
import { type Cluster, type GcError, join } from "@gc/node"
import { type Batch, keysOf, measure, shared, tcp } from "../cache/measure.ts"

const turns = Number(process.argv[2] ?? 1)
const keys = keysOf(10_000, 36)

const nodes: Array<Cluster> = []
for (let index = 0; index < 10; index++) {
  const seeds = nodes.flatMap(({ self }) => self.addresses.map((address) => address.replace(/^.*\/\//, "")))
  nodes.push(await join({ ...shared, transport: { tcp }, discovery: { static: { nodes: seeds } } }, { log: () => {} }))
}
await Promise.all(nodes.map((node) => node.awaitMembers(nodes.length)))
for (const node of nodes) node.serve("has", () => false)
const registries = await Promise.all(nodes.map((node) => node.registry("bench")))
const [reader, runs] = [nodes[0]!, registries[0]!]

async function* tokens(): AsyncGenerator<string> {
  yield* keys
}
nodes[1]!.serve("tokens", tokens)
registries[1]!.hold("run", tokens)

const reading =
  (open: () => AsyncIterable<unknown>): Batch =>
  async () =>
    (await Array.fromAsync(open())).length

const expectMiss = (error: GcError): void => {
  if (error.code !== "notHeld") throw error
}

/** A member accepts 4,096 calls of another at a time, so these are only a part of the keys. */
const askAll: Batch = async () =>
  (await Promise.all(keys.slice(0, 1_000).map((key) => reader.callAll("has", key)))).length

const costs = [
  ...(await measure("an item", keys, 4 * turns, {
    "gc-registry": reading(() => runs.stream("run", null)),
    "gc-node-stream": reading(() => reader.stream("tokens"))
  })),
  ...(await measure("a miss among ten nodes", keys, turns, {
    "gc-registry": async () =>
      void (await Promise.all(keys.map((key) => runs.call(key, null, { wait: false }).catch(expectMiss)))),
    "gc-node-call-all": askAll
  }))
]
process.stdout.write(JSON.stringify(costs), () => process.exit())
