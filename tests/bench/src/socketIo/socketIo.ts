/**
 * Compares broadcasts of socket.io servers over gc and over Redis. One server sends, and a client of each other server receives.
 * All processes share the CPUs, so the cost of an adapter is the CPU time of the servers, including Redis.
 */
import { Conditions } from "@gc/harness/Conditions"
import { percentile, sum } from "@gc/harness/statistics"
import { fileURLToPath } from "node:url"
import { io, type Socket } from "socket.io-client"
import { chosenOf, homeOf } from "../builds.ts"
import { now } from "../clock.ts"
import { compiled } from "../cluster/compiled.ts"
import type { Order } from "../cluster/roles/socketIo.ts"
import { ask, askAll, saveProfiles, withWorkers } from "../cluster/workers.ts"
import { broadcastLabel, broadcastUnits } from "../labels.ts"
import { roundsOf, schedule } from "../rounds.ts"
import { Samples } from "../samples.ts"
import type { RunContext, RunSection } from "../section.ts"
import { missingFor, type Process, subjects } from "./adapters.ts"

const source = fileURLToPath(new URL("../cluster/roles/socketIo.ts", import.meta.url))

/** The sender broadcasts `count` messages of `size` bytes, and then waits until all clients have them. */
interface Burst {
  readonly what: string
  readonly size: number
  readonly count: number
  readonly perTurn: number
}

/** The receiving servers share up to this many processes. */
const maxProcesses = 4

/**
 * The number of bursts before the measurement. V8 optimises a function after a number of calls, so with a warm-up by time
 * alone, 30 servers would still be compiling while they are measured.
 */
const firstBursts = 20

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
  async receive(sender: Process, order: Extract<Order, { order: "burst" | "steady" }>): Promise<void> {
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

const cpuOf = async (servers: ReadonlyArray<Process>) => {
  const all = await askAll(servers, { order: "cpu" })
  const { broker = 0, own: sender = 0 } = all[0] ?? {}
  const { system, user } = process.cpuUsage()
  return { at: now(), sender, servers: broker + sum(all.map(({ own }) => own)), clients: (user + system) / 1_000 }
}

/** Returns the CPU time that all servers need for one `fetchSockets` after a warm-up, in microseconds. */
const cpuOfFetch = async (servers: ReadonlyArray<Process>, sockets: number, quick: boolean): Promise<number> => {
  const order = { order: "fetch", count: Math.ceil((quick ? 100 : 10_000) / sockets), sockets } as const
  await ask(servers[0] as Process, order)
  const before = await cpuOf(servers)
  await ask(servers[0] as Process, order)
  return (1_000 * ((await cpuOf(servers)).servers - before.servers)) / order.count
}

/** Measures servers that have their adapter. The first process and the first port are those of the sender. */
const measure = async (
  { cpuProf, quick }: RunContext,
  subject: string,
  { ports, servers }: { readonly ports: ReadonlyArray<number>; readonly servers: ReadonlyArray<Process> },
  bursts: ReadonlyArray<Burst>,
  samples: Samples
): Promise<void> => {
  const sender = servers[0] as Process
  await ask(sender, { order: "awaitServers", servers: ports.length })
  const clients = new Clients(ports.slice(1))
  try {
    await clients.connect()
    for (const { what, ...burst } of bursts) {
      const sendFor = async (millis: number): Promise<number> => {
        let sent = 0
        for (const end = now() + millis; now() < end; sent += burst.count)
          await clients.receive(sender, { order: "burst", ...burst })
        return sent
      }
      const atStart = await cpuOf(servers)
      const first = quick ? 1 : firstBursts
      for (let sent = 0; sent < first; sent++) await clients.receive(sender, { order: "burst", ...burst })
      const cold = (await cpuOf(servers)).servers - atStart.servers
      await sendFor(quick ? 100 : 1_000)
      if (cpuProf !== undefined) await askAll(servers, { order: "startProfile" })
      const before = await cpuOf(servers)
      const sent = await sendFor(quick ? 200 : 1_000)
      const after = await cpuOf(servers)
      if (cpuProf !== undefined) await saveProfiles(servers, cpuProf, `${subject} ${what}`)
      clients.delays.length = 0
      await clients.receive(sender, { order: "steady", count: 150, size: burst.size })

      const used = (key: keyof typeof before): number => after[key] - before[key]
      const add = (unit: string, sample: number) => samples.add(subject, what, unit, sample)
      add(broadcastUnits.rate, (1_000 * sent) / used("at"))
      for (const key of ["servers", "sender", "clients"] as const) add(broadcastUnits[key], (1_000 * used(key)) / sent)
      add(broadcastUnits.cold, (1_000 * cold) / (first * burst.count))
      add(broadcastUnits.cpus, (used("servers") + used("clients")) / used("at"))
      add(broadcastUnits.p50, percentile(clients.delays, 0.5))
      add(broadcastUnits.p99, percentile(clients.delays, 0.99))
    }
    samples.add(
      subject,
      `fetchSockets among ${ports.length} servers`,
      broadcastUnits.servers,
      await cpuOfFetch(servers, ports.length - 1, quick)
    )
  } finally {
    clients.close()
  }
}

const measureAll = async (
  context: RunContext,
  size: number,
  bursts: ReadonlyArray<Burst>,
  samples: Samples
): Promise<void> => {
  const { progress, published, signal } = context
  const all = chosenOf(subjects, context, ({ name }) => name === "gc-adapter")
  for (const [round, subject] of schedule(all, () => roundsOf(context, 3))) {
    const { name, serve } = subject
    const missing = missingFor(subject)
    if (missing !== undefined) {
      progress(`socket.io: skipping ${name}, because ${missing} is not installed`)
      continue
    }
    progress(`socket.io: ${size} servers with ${name}, round ${round}`)
    const program = published ? compiled(source, homeOf(subject)) : source
    await withWorkers({ name: `process of ${name}`, program, signal }, (spawn: () => Process) => {
      const sender = spawn()
      const shared = Array.from({ length: Math.min(size - 1, maxProcesses) }, spawn)
      const receivers = Array.from({ length: size - 1 }, (_, index) => shared[index % shared.length] as Process)
      const servers = [sender, ...shared]
      return serve([sender, ...receivers], (ports) => measure(context, name, { ports, servers }, bursts, samples))
    })
  }
}

/** Three servers, with bursts of broadcasts of several sizes. */
export const socketIo: RunSection = async (context) => {
  const samples = new Samples("socket.io")
  const bursts = [
    { size: 100, count: 500 },
    { size: 10_000, count: 100 },
    { size: 100_000, count: 16 }
  ].map(({ count, size }) => ({ what: broadcastLabel(size), size, count, perTurn: count }))
  await measureAll(context, 3, context.quick ? bursts.slice(0, 1) : bursts, samples)
  return { name: "socket.io", measurements: samples.measurements, ratios: [] }
}
