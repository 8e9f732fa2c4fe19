/** The common part of all subjects: the interface of their clients, the receiving end, and test messages. */
import { now } from "../clock.ts"
import type { Mode } from "../links/orders.ts"

/** The dialing end of a subject. */
export interface Client {
  /** Sends messages of one size as fast as the peer reads them. */
  readonly flood: (size: number, count: number) => Promise<void>
  /** Makes round trips one at a time, and returns the time of each in microseconds. */
  readonly ping: (size: number, count: number) => Promise<Array<number>>
  /** Sends requests, `concurrency` at a time, and waits for all replies. */
  readonly request: (size: number, count: number, concurrency: number) => Promise<void>
}

/** The program of a pair of processes. It has one or several subjects, its variants. */
export interface Pair {
  readonly listen: (sink: Sink, secret: string) => Promise<string>
  readonly connect: (address: string, secret: string) => Promise<(variant: string) => Client>
}

/** The handling of messages at the listening end. */
export class Sink {
  mode: Mode = "count"
  variant = ""
  #size = 0
  #left = 0
  #lastArrived: PromiseWithResolvers<number> = Promise.withResolvers()

  expect(variant: string, mode: Mode, size: number, count: number): void {
    this.variant = variant
    this.mode = mode
    this.#size = size
    this.#left = count
    this.#lastArrived = Promise.withResolvers()
  }

  /** The time when the last of the expected messages arrived. */
  get arrival(): Promise<number> {
    return this.#lastArrived.promise
  }

  /** Counts a message. */
  count(bytes: number): void {
    if (bytes !== this.#size) throw new Error(`received a message of ${bytes} bytes instead of ${this.#size}`)
    if (--this.#left === 0) this.#lastArrived.resolve(now())
  }
}

const pools = new Map<number, ReadonlyArray<Uint8Array<ArrayBuffer>>>()

/** Sixteen different messages of a size, which are sent in turn. */
export const messagesOf = (size: number): ReadonlyArray<Uint8Array<ArrayBuffer>> => {
  const known = pools.get(size)
  if (known !== undefined) return known
  const messages = Array.from({ length: 16 }, (_, index) =>
    Uint8Array.from({ length: size }, (_, at) => (at * 31 + index) & 0xff)
  )
  pools.set(size, messages)
  return messages
}

/** The number of messages in a batch: 64 KiB, but at most 256. */
export const batchOf = (size: number): number => Math.max(1, Math.min(256, Math.floor(65_536 / size)))

/** A message of `size` bytes that begins with the number of the request, by which the reply is recognised. */
export const numbered = (size: number, id: number): Uint8Array<ArrayBuffer> => {
  const bytes = new Uint8Array(size)
  bytes[0] = id >>> 24
  bytes[1] = id >>> 16
  bytes[2] = id >>> 8
  bytes[3] = id
  return bytes
}

/** The number at the beginning of a message. */
export const numberOf = (bytes: Uint8Array, start = 0): number =>
  (((bytes[start] ?? 0) << 24) |
    ((bytes[start + 1] ?? 0) << 16) |
    ((bytes[start + 2] ?? 0) << 8) |
    (bytes[start + 3] ?? 0)) >>>
  0

/** Makes `count` calls, `concurrency` at a time. */
export const callConcurrently = async (
  count: number,
  concurrency: number,
  call: () => Promise<unknown>
): Promise<void> => {
  let started = 0
  const worker = async () => {
    while (started++ < count) await call()
  }
  await Promise.all(Array.from({ length: concurrency }, worker))
}

/** Makes `count` calls one at a time, and returns the time of each in microseconds. */
export const timeCalls = async (count: number, call: () => Promise<unknown>): Promise<Array<number>> => {
  const micros: Array<number> = []
  for (let index = 0; index < count; index++) {
    const before = performance.now()
    await call()
    micros.push((performance.now() - before) * 1_000)
  }
  return micros
}
