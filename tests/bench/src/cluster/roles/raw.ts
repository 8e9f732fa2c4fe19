/**
 * A process of a bare mesh on `node:net`. Each node dials those before it in the list, and both ends authenticate with an HMAC of their
 * nonces. It has nothing else of a cluster.
 */
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto"
import { connect, createServer, type Socket } from "node:net"
import { type Slot, serve, type Observer, type Start } from "./role.ts"

const host = "127.0.0.1"
const secret = "the shared secret of the benchmark"

const [nonceBytes, proofBytes, indexBytes, prefixBytes] = [32, 32, 2, 4]

/** The delay after a refused connection, in milliseconds. The peer does not listen yet. */
const redialDelay = 10

/** The size of a write of small broadcasts. */
const slabBytes = 65_536

const proof = (side: string, nonces: ReadonlyArray<Buffer>): Buffer => {
  const hmac = createHmac("sha256", secret).update(side)
  for (const nonce of nonces) hmac.update(nonce)
  return hmac.digest()
}

/** Reads a handshake by numbers of bytes, and then counts frames. */
class Reader {
  #buffer: Buffer = Buffer.alloc(0)
  #wanted = 0
  #resolve: (bytes: Buffer) => void = () => {}
  #onData = (): void => {
    if (this.#wanted === 0 || this.#buffer.length < this.#wanted) return
    const bytes = this.#buffer.subarray(0, this.#wanted)
    this.#buffer = this.#buffer.subarray(this.#wanted)
    this.#wanted = 0
    this.#resolve(bytes)
  }

  constructor(socket: Socket) {
    socket.on("data", (chunk: Buffer) => {
      this.#buffer = this.#buffer.length === 0 ? chunk : Buffer.concat([this.#buffer, chunk])
      this.#onData()
    })
  }

  read(bytes: number): Promise<Buffer> {
    return new Promise((resolve) => {
      this.#wanted = bytes
      this.#resolve = resolve
      this.#onData()
    })
  }

  /** From now on, counts length-prefixed frames. */
  count(onMessages: (messages: number) => void): void {
    this.#onData = () => {
      let [offset, messages] = [0, 0]
      while (this.#buffer.length - offset >= prefixBytes) {
        const end = offset + prefixBytes + this.#buffer.readUInt32BE(offset)
        if (end > this.#buffer.length) break
        offset = end
        messages++
      }
      this.#buffer = this.#buffer.subarray(offset)
      if (messages > 0) onMessages(messages)
    }
    this.#onData()
  }
}

class Mesh {
  readonly #self: Slot
  readonly #slots: ReadonlyArray<Slot>
  readonly #observer: Observer
  readonly #sockets = new Set<Socket>()
  readonly #server = createServer((socket) => this.#accept(socket))
  #isClosing = false

  constructor(self: Slot, slots: ReadonlyArray<Slot>, observer: Observer) {
    this.#self = self
    this.#slots = slots
    this.#observer = observer
  }

  async start(): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once("error", reject).listen(this.#self.port, host, resolve)
    })
    for (const slot of this.#slots) {
      if (slot.name === this.#self.name) break
      this.#dial(slot)
    }
  }

  async broadcast(messages: number, bytes: number): Promise<void> {
    const frame = Buffer.alloc(prefixBytes + bytes)
    frame.writeUInt32BE(bytes)
    const perSlab = Math.max(1, Math.floor(slabBytes / frame.length))
    const slab = Buffer.concat(Array.from({ length: perSlab }, () => frame))
    for (let left = messages; left > 0; left -= perSlab) {
      const part = left < perSlab ? slab.subarray(0, left * frame.length) : slab
      const full = [...this.#sockets].filter((socket) => !socket.write(part))
      await Promise.all(full.map((socket) => new Promise((resolve) => socket.once("drain", resolve))))
    }
  }

  leave(): void {
    this.#isClosing = true
    this.#server.close()
    for (const socket of this.#sockets) socket.end()
  }

  #dial(slot: Slot): void {
    const socket = connect(slot.port, host)
    const redial = (): void => {
      if (!this.#isClosing) setTimeout(() => this.#dial(slot), redialDelay)
    }
    socket.once("error", redial)
    socket.once("connect", () => {
      socket.off("error", redial).on("error", () => {})
      this.#authenticate(socket, slot.name).catch(() => socket.destroy())
    })
  }

  async #authenticate(socket: Socket, peer: string): Promise<void> {
    const reader = new Reader(socket.setNoDelay(true))
    const mine = randomBytes(nonceBytes)
    const index = Buffer.alloc(indexBytes)
    index.writeUInt16BE(this.#slots.findIndex(({ name }) => name === this.#self.name))
    socket.write(Buffer.concat([index, mine]))
    const answer = await reader.read(nonceBytes + proofBytes)
    const nonces = [mine, answer.subarray(0, nonceBytes)]
    if (!timingSafeEqual(answer.subarray(nonceBytes), proof("listens", nonces))) throw new Error("wrong proof")
    socket.write(proof("dials", nonces))
    this.#up(socket, reader, peer)
  }

  #accept(socket: Socket): void {
    const reader = new Reader(socket.setNoDelay(true))
    const authenticate = async (): Promise<void> => {
      const hello = await reader.read(indexBytes + nonceBytes)
      const nonces = [hello.subarray(indexBytes), randomBytes(nonceBytes)]
      socket.write(Buffer.concat([nonces[1] as Buffer, proof("listens", nonces)]))
      if (!timingSafeEqual(await reader.read(proofBytes), proof("dials", nonces))) throw new Error("wrong proof")
      const slot = this.#slots[hello.readUInt16BE()]
      if (slot === undefined) throw new Error("no such slot")
      this.#up(socket, reader, slot.name)
    }
    socket.on("error", () => {})
    authenticate().catch(() => socket.destroy())
  }

  #up(socket: Socket, reader: Reader, peer: string): void {
    this.#sockets.add(socket)
    reader.count(this.#observer.received)
    socket.on("close", () => {
      this.#sockets.delete(socket)
      this.#observer.gone(peer)
    })
    this.#observer.up(peer)
  }
}

const start: Start = async (self, slots, observer) => {
  const mesh = new Mesh(self, slots, observer)
  await mesh.start()
  return { leave: async () => mesh.leave(), broadcast: (messages, bytes) => mesh.broadcast(messages, bytes) }
}

await serve(start)
