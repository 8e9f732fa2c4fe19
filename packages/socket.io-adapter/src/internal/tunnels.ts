import type { Member, Message } from "@gc/node"
import { randomInt } from "node:crypto"
import type { Access, ClusterOfServers } from "./clusterOfServers.ts"
import { type Signal, Tunnel } from "./tunnel.ts"
import { prepare, read, write } from "./wire.ts"

/**
 * The JSON part of a tunnel message: the tunnel's ID, a sequence number, and a value. The value
 * describes the client in the opening message, and is otherwise an acknowledgement or `null`. Data
 * is sent as a binary part, without a value.
 */
type Header = readonly [id: number, position: number, value?: object | number | null]

interface Entry {
  readonly tunnel: Tunnel
  /** The sequence number that the next message from the other end must have. */
  expected: number
}

/** The cluster events that mean that messages from a member may have been lost. */
const breaks = ["missed", "unreachable", "down", "left"] as const

/** The maximum number of refusals that may wait for their links. */
const maxRefusals = 10_000

/** The tunnels between this server and the others, on one channel. */
export class Tunnels {
  readonly #cluster: ClusterOfServers
  readonly #access: Access
  readonly #maxCount: number
  readonly #onTunnel: (tunnel: Tunnel, client: object, server: string) => void
  readonly #byServer = new Map<string, Map<number, Entry>>()
  /** The number of tunnels, including closed ones whose messages still wait for the link. */
  #count = 0
  #refusals = 0
  /**
   * The ID for the next tunnel. It starts at a random number, so that IDs differ from those of
   * other servers and of earlier processes.
   */
  #nextId = randomInt(2 ** 48 - 1)

  /** Calls `onTunnel` for each tunnel that another server opens. */
  constructor(
    cluster: ClusterOfServers,
    access: Access,
    maxCount: number,
    onTunnel: (tunnel: Tunnel, client: object, server: string) => void
  ) {
    this.#cluster = cluster
    this.#access = access
    this.#maxCount = maxCount
    this.#onTunnel = onTunnel
    access.channel.on("message", access.asOwn(this.#onMessage))
    for (const event of breaks) cluster.on(event, access.asOwn(this.#onBreak))
  }

  /** Opens a tunnel to a server. Returns `undefined` if there are too many. */
  open(server: string, client: object): Tunnel | undefined {
    if (this.#isFull()) return undefined
    const id = this.#nextId++
    void this.#send(server, [id, 0, client])
    return this.#add(server, id, 1, 0)
  }

  close(): void {
    for (const event of breaks) this.#cluster.off(event, this.#onBreak)
    for (const name of this.#byServer.keys()) this.#onBreak({ name })
    this.#access.channel.off("message", this.#onMessage)
    void this.#access.channel.close()
  }

  #isFull(): boolean {
    if (this.#count < this.#maxCount) return false
    const text =
      `rejected a request, because this server is already relaying ${this.#maxCount} requests and WebSockets; ` +
      "raise the maxRelayed option, or add more servers"
    this.#access.warn("full", text)
    return true
  }

  /** Closes the other end of a tunnel. If too many refusals are waiting for their links, that end is left to its client's timeout. */
  #refuse(server: string, id: number): void {
    if (this.#refusals >= maxRefusals) return this.#access.countDiscarded("unsent")
    this.#refusals++
    void this.#send(server, [id, 0, null]).then(() => this.#refusals--)
  }

  #add(server: string, id: number, sent: number, expected: number): Tunnel {
    const entries = this.#byServer.get(server) ?? new Map<number, Entry>()
    let position = sent
    const tunnel = new Tunnel((signal) => {
      const sending =
        signal instanceof Uint8Array
          ? this.#send(server, [id, position++], signal)
          : this.#send(server, [id, position++, signal])
      if (signal !== null) return sending
      entries.delete(id)
      if (entries.size === 0) this.#byServer.delete(server)
      return sending.then(() => void this.#count--)
    })
    this.#count++
    this.#byServer.set(server, entries.set(id, { tunnel, expected }))
    return tunnel
  }

  /** Sends one message of a tunnel, and closes the tunnel if that fails. */
  #send(server: string, header: Header, ...parts: ReadonlyArray<Uint8Array>): Promise<void> {
    return this.#access.channel
      .send(server, write([prepare(header, parts)]))
      .catch(({ code }: { readonly code?: string }) => {
        if (code === "MessageTooLarge")
          this.#access.warn(
            code,
            "cannot relay a request, because maxMessageSize is too small; raise it to 16384 or more"
          )
        this.#byServer.get(server)?.get(header[0])?.tunnel.destroy()
      })
  }

  readonly #onBreak = (...[{ name }]: [Pick<Member, "name">, ...Array<unknown>]): void => {
    for (const { tunnel } of this.#byServer.get(name)?.values() ?? []) tunnel.destroy()
  }

  readonly #onMessage = ({ from, message }: Message<Uint8Array>): void => {
    const decoded = decode(message)
    if (decoded === undefined) {
      const text =
        `ignored a message from ${from} on the channel "${this.#access.channel.name}", because it did not come from ` +
        "relaySessions; use a different name for your own channel"
      this.#access.countDiscarded("invalid")
      return this.#access.warn("decode", text)
    }
    const [id, position, value] = decoded
    const entry = this.#byServer.get(from)?.get(id)
    if (isSignal(value)) {
      // Check the sequence number, because a lost message would corrupt the stream, and the
      // `missed` event may come too late.
      if (entry !== undefined && entry.expected++ === position) entry.tunnel.onSignal(value)
      else entry?.tunnel.destroy()
    } else if (entry === undefined) {
      if (this.#isFull()) this.#refuse(from, id)
      else this.#onTunnel(this.#add(from, id, 0, 1), value, from)
    }
  }
}

const isSignal = (value: Signal | object): value is Signal =>
  value === null || typeof value === "number" || value instanceof Uint8Array

const decode = (bytes: Uint8Array): readonly [id: number, position: number, value: Signal | object] | undefined => {
  try {
    const [{ message, parts } = { message: [], parts: [] }] = read(bytes)
    const [id, position, value = parts[0]] = message as ReadonlyArray<unknown>
    // Reject a fractional acknowledgement, because a remaining window of less than one byte would
    // never be used up.
    const hasValue = typeof value === "object" || (typeof value === "number" && Number.isInteger(value))
    return typeof id === "number" && typeof position === "number" && hasValue ? [id, position, value] : undefined
  } catch {
    return undefined
  }
}
