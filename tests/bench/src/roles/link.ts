/** The program of both ends of a link: `node link.ts <pair>`. It receives orders over IPC, and ends with its parent process. */
import { now } from "../clock.ts"
import type { Answers, Order } from "../links/orders.ts"
import { type Client, Sink, type Pair } from "./sink.ts"

/** Loads a program of rivals/, whose dependencies only the benchmark installs. */
const rival = async (name: string): Promise<Pair> => {
  const { pair } = (await import(new URL(`../../rivals/${name}.ts`, import.meta.url).href)) as { readonly pair: Pair }
  return pair
}

const pairs: Record<string, () => Promise<Pair>> = {
  raw: async () => (await import("./raw.ts")).plain,
  "raw-tls": async () => (await import("./raw.ts")).secured,
  ws: async () => (await import("./rawWs.ts")).ws,
  "gc-tcp": async () => (await import("./gc.ts")).tcp,
  "gc-psk": async () => (await import("./gc.ts")).psk,
  "gc-tcp-lent": async () => (await import("./gcConsume.ts")).tcp,
  "gc-psk-lent": async () => (await import("./gcConsume.ts")).psk,
  "gc-ws": async () => (await import("./gc.ts")).ws,
  "gc-rpc": async () => (await import("./gcRpc.ts")).tcp,
  "gc-rpc-psk": async () => (await import("./gcRpc.ts")).psk,
  "gc-node": async () => (await import("./gcNode.ts")).tcp,
  "gc-node-psk": async () => (await import("./gcNode.ts")).psk,
  "effect-rpc": async () => (await import("./rpc.ts")).rpc,
  moleculer: () => rival("moleculerLink"),
  libp2p: () => rival("libp2pLink")
}

const sink = new Sink()
let client: ((variant: string) => Client) | undefined
let before = process.cpuUsage()

const begin = (): void => {
  before = process.cpuUsage()
}

const clientOf = (variant: string): Client => {
  if (client === undefined) throw new Error("this end is not connected")
  return client(variant)
}

type Handlers = { readonly [O in Order["order"]]: (order: Order & { readonly order: O }) => Promise<Answers[O]> }

const handlersOf = (pair: Pair): Handlers => ({
  listen: async ({ secret }) => ({ address: await pair.listen(sink, secret) }),
  connect: async ({ meeting }) => {
    client = await pair.connect(meeting.address, meeting.secret)
    return { connected: true }
  },
  expect: async ({ count, mode, size, variant }) => {
    begin()
    sink.expect(variant, mode, size, count)
    return { ready: true }
  },
  arrival: async () => ({ at: await sink.arrival }),
  flood: async ({ count: messages, size, variant }) => {
    begin()
    const startedAt = now()
    await clientOf(variant).flood(size, messages)
    return { startedAt }
  },
  ping: async ({ count, size, variant }) => {
    begin()
    return { micros: await clientOf(variant).ping(size, count) }
  },
  request: async ({ concurrency, count, size, variant }) => {
    begin()
    const startedAt = now()
    await clientOf(variant).request(size, count, concurrency)
    return { startedAt, endedAt: now() }
  },
  usage: async () => {
    const { system, user } = process.cpuUsage(before)
    return { cpuMicros: system + user }
  }
})

const name = process.argv[2] ?? ""
const load = pairs[name]
if (load === undefined) throw new Error(`there is no pair "${name}": expected one of ${Object.keys(pairs).join(", ")}`)
const handlers = handlersOf(await load())

// A lost link fails the current order, but does not end the process.
process.on("unhandledRejection", (error) => process.stderr.write(`${String(error)}\n`))
process.on("disconnect", () => process.exit(0))
process.on("message", ({ id, ...order }: (Order | { readonly order: "leave" }) & { readonly id?: number }) => {
  if (order.order === "leave") process.exit(0)
  const handle = handlers[order.order] as (order: Order) => Promise<unknown>
  handle(order).then(
    (answer) => process.send?.({ id, answer }),
    (error: unknown) => process.send?.({ id, error: error instanceof Error ? error.message : String(error) })
  )
})
