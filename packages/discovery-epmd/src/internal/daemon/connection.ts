import type { Socket } from "node:net"
import { decodeRequest, type Entry, maxBytes, type Request } from "../codec.ts"
import { respond } from "./respond.ts"
import type { Table } from "./table.ts"

/** The daemon that a connection belongs to. */
interface Owner {
  readonly table: Table
  readonly port: number
  /** In milliseconds. */
  readonly idleTimeout: number
  readonly onRequest: (request: Request) => void
  /** Called when a registration was accepted. */
  readonly onRegistered: (entry: Entry) => void
  /** Called when the connection is closed without a response. */
  readonly onDropped: (reason: "malformed" | "idle") => void
  /** Called when a name was registered or removed. */
  readonly onNamesChanged: () => void
  readonly stop: () => void
}

/** Whether the client runs on this host, by the rule of Erlang's epmd. */
const isLocalClient = ({ localAddress, remoteAddress = "" }: Socket): boolean =>
  remoteAddress === localAddress || /^(::ffff:)?127\.|^::1$/.test(remoteAddress)

/**
 * A connection of a daemon. It carries one request. A registration lasts until the client sends more or disconnects.
 */
export class Connection {
  readonly #socket: Socket
  readonly #owner: Owner
  readonly #handle: number
  readonly #isLocal: boolean
  #received: Buffer = Buffer.alloc(0)
  #hasResponded = false
  #name: string | undefined

  constructor(socket: Socket, handle: number, owner: Owner) {
    this.#socket = socket
    this.#owner = owner
    this.#handle = handle
    this.#isLocal = isLocalClient(socket)
    socket.setTimeout(owner.idleTimeout, () => this.#drop("idle"))
    socket.on("data", (chunk: Buffer) => this.#onData(chunk))
    socket.on("end", () => this.#unregister())
    socket.on("close", () => this.#unregister())
    socket.on("error", () => {})
  }

  get isRegistered(): boolean {
    return this.#name !== undefined
  }

  /** Whether the whole response has been sent, so that closing the connection takes nothing from the client. */
  get isFinished(): boolean {
    return this.#socket.writableFinished
  }

  destroy(): void {
    this.#unregister()
    this.#socket.destroy()
  }

  #drop(reason: "malformed" | "idle"): void {
    // A client may also be idle because it does not read the response.
    if (!this.#hasResponded) this.#owner.onDropped(reason)
    this.destroy()
  }

  #unregister(): void {
    if (this.#name === undefined) return
    this.#owner.table.unregister(this.#name)
    this.#name = undefined
    this.#owner.onNamesChanged()
  }

  #onData(chunk: Buffer): void {
    if (this.#hasResponded) return this.destroy()
    this.#received = Buffer.concat([this.#received, chunk])
    if (this.#received.length < 2) return
    const length = this.#received.readUInt16BE(0)
    const missing = length + 2 - this.#received.length
    if (length === 0 || length > maxBytes.request || missing < 0) return this.#drop("malformed")
    if (missing === 0) this.#onRequest(this.#received.subarray(2))
  }

  #onRequest(body: Buffer): void {
    const { onNamesChanged, onRegistered, onRequest, port, stop, table } = this.#owner
    const request = decodeRequest(body)
    const response = request && respond(table, port, request, { handle: this.#handle, isLocal: this.#isLocal })
    if (request === undefined || response === undefined) return this.#drop("malformed")
    this.#hasResponded = true
    this.#received = Buffer.alloc(0)
    onRequest(request)
    if (response.next !== "keep") {
      this.#socket.end(response.bytes, response.next === "stop" ? stop : undefined)
      return
    }
    this.#socket.write(response.bytes)
    if (response.name === undefined) return
    this.#name = response.name
    this.#socket.setTimeout(0)
    if (request._tag === "Alive2") onRegistered(request.entry)
    onNamesChanged()
  }
}
