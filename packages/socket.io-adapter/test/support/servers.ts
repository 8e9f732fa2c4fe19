import { Child, node } from "@gc/harness/Child"
import { io, type Socket } from "socket.io-client"
import { onTestFinished } from "vitest"

/** The programs other than `server.mjs`, by the argument that selects them. */
const programs: Readonly<Record<string, string>> = {
  chat: "chat.mjs",
  express: "express.mjs",
  released: "released.mjs"
}

interface Line {
  readonly id?: number
  readonly answer?: unknown
  readonly warning?: string
  readonly address?: string
  readonly port?: number
}

/** A process with a server of socket.io, or with a member of the cluster alone. */
export class Server {
  readonly child: Child
  #calls = 0

  constructor(name: string, seeds: ReadonlyArray<string>, ...adapter: ReadonlyArray<string>) {
    const program = new URL(programs[adapter[0] ?? ""] ?? "server.mjs", import.meta.url)
    this.child = new Child(node(program, name, seeds.join(), ...adapter), { name })
    onTestFinished(() => void this.child.kill())
  }

  get #lines(): ReadonlyArray<Line> {
    return this.child.lines.map((line) => JSON.parse(line) as Line)
  }

  get warnings(): ReadonlyArray<string> {
    return this.#lines.flatMap(({ warning }) => warning ?? [])
  }

  started(): Promise<Line> {
    return this.child.until("it started", () => this.#lines.find(({ address }) => address !== undefined))
  }

  /** Calls a function of the server, and returns its result. */
  async call<A = unknown>(call: string, about: object = {}): Promise<A> {
    const id = ++this.#calls
    this.child.type(JSON.stringify({ ...about, call, id }))
    const line = await this.child.until(`it did ${call}`, () => this.#lines.find((each) => each.id === id))
    return line.answer as A
  }

  /** Repeats a call until it returns this value. */
  async until(call: string, wanted: unknown, about: object = {}): Promise<void> {
    while (JSON.stringify(await this.call(call, about)) !== JSON.stringify(wanted));
  }
}

/** A client, and what it has received. */
export interface Client {
  readonly socket: Socket
  readonly heard: Array<ReadonlyArray<unknown>>
  readonly hears: (count: number) => Promise<void>
}

export const connect = async (port: number, namespace = "/", transport = "websocket"): Promise<Client> => {
  const socket = io(`http://127.0.0.1:${port}${namespace}`, {
    transports: [transport],
    forceNew: true,
    reconnection: false
  })
  onTestFinished(() => void socket.disconnect())
  const heard: Array<ReadonlyArray<unknown>> = []
  const checks = new Set<() => void>()
  socket.onAny((...values: ReadonlyArray<unknown>) => {
    const last = values.at(-1)
    if (values[0] === "question" && typeof last === "function") (last as (answer: unknown) => void)(socket.id)
    heard.push(values.filter((value) => typeof value !== "function"))
    for (const check of checks) check()
  })
  await new Promise<void>((resolve, reject) => {
    socket.once("connect", resolve)
    socket.once("connect_error", reject)
  })
  const hears = (count: number): Promise<void> =>
    new Promise((resolve) => {
      const check = (): void => {
        if (heard.length < count) return
        checks.delete(check)
        resolve()
      }
      checks.add(check)
      check()
    })
  return { socket, heard, hears }
}

/** Starts three connected servers with one client each. */
export const three = async (...adapter: ReadonlyArray<string>) => {
  const kind = adapter.length === 0 ? ["gc"] : adapter
  const a = new Server("a", [], ...kind)
  const first = await a.started()
  const seeds = [first.address ?? ""].filter((seed) => seed !== "")
  const [b, c] = [new Server("b", seeds, ...kind), new Server("c", seeds, ...kind)]
  const servers = [a, b, c] as const
  const ports = await Promise.all(servers.map(async (server) => (await server.started()).port ?? 0))
  await Promise.all(servers.map((server) => server.until("count", 3)))
  const clients = (await Promise.all(ports.map((port) => connect(port)))) as [Client, Client, Client]
  return { servers, ports, clients, seeds }
}
