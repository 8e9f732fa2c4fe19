/**
 * Compares broadcasts of three socket.io servers over gc and over Redis. One server sends, and a client of each other server receives.
 * All processes share the CPUs, so the cost of an adapter is the CPU time of the servers, including Redis.
 */
import { Child } from "@gc/harness/Child"
import { Conditions } from "@gc/harness/Conditions"
import { freePort } from "@gc/harness/ports"
import { percentile, sum } from "@gc/harness/statistics"
import type { Worker } from "@gc/harness/Worker"
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import { io, type Socket } from "socket.io-client"
import { type Built, chosenOf, homeOf } from "./builds.ts"
import { now } from "./clock.ts"
import { compiled } from "./cluster/compiled.ts"
import type { Answers, Order } from "./cluster/roles/socketIo.ts"
import { ask, askAll, saveProfiles, withWorkers } from "./cluster/workers.ts"
import { broadcastLabel, broadcastUnits } from "./labels.ts"
import { roundsOf, schedule } from "./rounds.ts"
import { Samples } from "./samples.ts"
import type { RunContext, RunSection } from "./section.ts"

type Server = Worker<Order, Answers>

const source = fileURLToPath(new URL("cluster/roles/socketIo.ts", import.meta.url))

const [overGc, overRedis] = ["gc-adapter", "redis-adapter"]

export const subjects: ReadonlyArray<Built> = [{ name: overGc }, { name: overRedis }]

/** The number of broadcasts in a burst, for each size in bytes. */
const bursts = [
  { size: 100, count: 500 },
  { size: 10_000, count: 100 },
  { size: 100_000, count: 16 }
]

/** The time within which all clients have to receive a burst, in milliseconds. */
const timeout = 60_000

/** The clients of the receiving servers. They run in this process. */
class Clients {
  readonly delays: Array<number> = []
  readonly #sockets: ReadonlyArray<Socket>
  readonly #conditions = new Conditions()
  #received = 0

  constructor(ports: ReadonlyArray<number>) {
    this.#sockets = ports.map((port) =>
      io(`http://127.0.0.1:${port}`, { transports: ["websocket"], forceNew: true })
        .on("connect", () => this.#conditions.recheck())
        .on("b", (_: string, sentAt?: number) => {
          if (sentAt !== undefined) this.delays.push(now() - sentAt)
          this.#received++
          this.#conditions.recheck()
        })
    )
  }

  connect(): Promise<void> {
    return this.#until("connect", () => this.#sockets.every(({ connected }) => connected))
  }

  /** Lets a server send, and waits until all clients have received everything. */
  async receive(sender: Server, order: Extract<Order, { order: "burst" | "steady" }>): Promise<void> {
    const wanted = this.#received + order.count * this.#sockets.length
    await ask(sender, order)
    await this.#until("receive all broadcasts", () => this.#received >= wanted)
  }

  close(): void {
    for (const socket of this.#sockets) socket.close()
  }

  async #until(what: string, holds: () => boolean): Promise<void> {
    if (await this.#conditions.within(timeout, () => holds() || undefined)) return
    throw new Error(`the clients did not ${what} within ${timeout / 1_000} s`)
  }
}

const cpuOf = async (servers: ReadonlyArray<Server>) => {
  const all = await askAll(servers, { order: "cpu" })
  const { broker = 0, own: sender = 0 } = all[0] ?? {}
  const { system, user } = process.cpuUsage()
  return { at: now(), sender, servers: broker + sum(all.map(({ own }) => own)), clients: (user + system) / 1_000 }
}

/** Measures servers that have their adapter. */
const measure = async (
  { cpuProf, quick }: RunContext,
  subject: string,
  servers: ReadonlyArray<Server>,
  samples: Samples
): Promise<void> => {
  const sender = servers[0] as Server
  const clients = new Clients((await askAll(servers, { order: "listen", servers: servers.length })).slice(1))
  try {
    await clients.connect()
    for (const burst of quick ? bursts.slice(0, 1) : bursts) {
      const sendFor = async (millis: number): Promise<number> => {
        let sent = 0
        for (const end = now() + millis; now() < end; sent += burst.count)
          await clients.receive(sender, { order: "burst", ...burst })
        return sent
      }
      // New servers are slower at first.
      await sendFor(quick ? 100 : 1_000)
      if (cpuProf !== undefined) await askAll(servers, { order: "startProfile" })
      const before = await cpuOf(servers)
      const sent = await sendFor(quick ? 200 : 1_000)
      const after = await cpuOf(servers)
      if (cpuProf !== undefined) await saveProfiles(servers, cpuProf, `${subject} ${burst.size}`)
      clients.delays.length = 0
      await clients.receive(sender, { order: "steady", count: 150, size: burst.size })

      const used = (key: keyof typeof before): number => after[key] - before[key]
      const add = (unit: string, sample: number) => samples.add(subject, broadcastLabel(burst.size), unit, sample)
      add(broadcastUnits.rate, (1_000 * sent) / used("at"))
      for (const key of ["servers", "sender", "clients"] as const) add(broadcastUnits[key], (1_000 * used(key)) / sent)
      add(broadcastUnits.cpus, (used("servers") + used("clients")) / used("at"))
      add(broadcastUnits.p50, percentile(clients.delays, 0.5))
      add(broadcastUnits.p99, percentile(clients.delays, 0.99))
    }
  } finally {
    clients.close()
  }
}

const withRedis = async (servers: ReadonlyArray<Server>, use: () => Promise<void>): Promise<void> => {
  const port = await freePort()
  const redis = new Child(["redis-server", "--port", `${port}`, "--bind", "127.0.0.1", "--save", ""])
  try {
    await redis.said("Ready to accept")
    await askAll(servers, { order: "useRedis", url: `redis://127.0.0.1:${port}` })
    await use()
  } finally {
    await redis.kill()
  }
}

const withGc = async (servers: ReadonlyArray<Server>, use: () => Promise<void>): Promise<void> => {
  const seeds: Array<string> = []
  for (const [index, server] of servers.entries())
    seeds.push(...(await ask(server, { order: "useGc", name: `n${index}`, seeds })))
  await use()
}

export const socketIo: RunSection = async (context) => {
  const { progress, published, signal } = context
  const samples = new Samples("socket.io")
  const all = chosenOf(subjects, context, ({ name }) => name === overGc)
  for (const [round, subject] of schedule(all, () => roundsOf(context, 3))) {
    const { name } = subject
    if (name === overRedis && spawnSync("redis-server", ["--version"]).error !== undefined) {
      progress(`socket.io: skipping ${name}, because redis-server is not installed`)
      continue
    }
    progress(`socket.io: ${name}, round ${round}`)
    const program = published ? compiled(source, homeOf(subject)) : source
    await withWorkers({ name: `process of ${name}`, program, signal }, (spawn: () => Server) => {
      const servers = [spawn(), spawn(), spawn()]
      return (name === overRedis ? withRedis : withGc)(servers, () => measure(context, name, servers, samples))
    })
  }
  return { name: "socket.io", measurements: samples.measurements, ratios: [] }
}
