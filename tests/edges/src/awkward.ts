/**
 * The catalogue of what an app may hand to gc. Add an entry whenever a report shows a new one, and it is tried in every place.
 *
 * No string here is a valid host name, so a discovery that yields one dials nothing.
 */
import { createReadStream } from "node:fs"
import { Socket } from "node:net"
import { PassThrough, Readable } from "node:stream"
import { runInNewContext } from "node:vm"
import { ordinary } from "./ordinary.ts"

/** The large values are a hundred times as large as the `maxMessageSize` of the test. They are made once, before anything is measured. */
const upload = Buffer.alloc(100_000_000, "!")
const longText = upload.toString("latin1")

export const ignore = (): void => {}

export const never = (): Promise<never> => new Promise(ignore)

const fail = (): never => {
  throw new Error("the app's own bug")
}

const errorWith = (fields: object): Error => Object.assign(new Error("no"), fields)

const withGetters = <T extends object>(target: T, get: () => unknown, ...keys: ReadonlyArray<PropertyKey>): T => {
  for (const key of keys) Object.defineProperty(target, key, { enumerable: true, configurable: true, get })
  return target
}

const circular = <T extends object>(target: T, ...keys: ReadonlyArray<string>): T =>
  Object.assign(target, Object.fromEntries(keys.map((key) => [key, target])))

const revoked = (): object => {
  const { proxy, revoke } = Proxy.revocable({}, {})
  revoke()
  return proxy
}

/** Forty objects, whose JSON would have a million million leaves. */
const shared = (): object => Array.from({ length: 40 }).reduce<object>((below) => ({ left: below, right: below }), {})

const endless = (): object => withGetters({}, endless, "left", "right")

/** Returns itself for every property and call, as the clients of tRPC and Comlink do. */
const chain = (): object => new Proxy(ignore, { get: (_, key) => (key === "then" ? undefined : chain()), apply: chain })

const rejected = (): Promise<never> => {
  const promise = Promise.reject(new Error("no"))
  promise.catch(ignore)
  return promise
}

const missing = new URL("missing", import.meta.url)

export const values: Readonly<Record<string, () => unknown>> = {
  ...ordinary,
  undefined: () => undefined,
  null: () => null,
  NaN: () => Number.NaN,
  "a bigint": () => 10n,
  "a symbol": () => Symbol("odd"),
  "a function": () => ignore,
  "control characters": () => "\u001b[31m\n\u0000\ud800",
  "an invalid date": () => new Date(Number.NaN),
  "a Map": () => new Map([[1, 2]]),
  "a rejected promise": rejected,
  "an object with a socket": () => ({ socket: new Socket() }),
  "an object with a stream": () => ({ name: "x", body: createReadStream(missing).on("error", ignore) }),
  "an object without a prototype": () => Object.create(null) as object,
  "an object whose toString is no function": () => ({ toString: 1, valueOf: 1, toJSON: 1, constructor: 1 }),
  "an object whose toJSON throws": () => ({ toJSON: fail }),
  "an object whose toJSON throws null": () => ({
    toJSON: () => {
      throw null
    }
  }),
  "an object whose toJSON throws a revoked proxy": () => ({
    toJSON: () => {
      throw revoked()
    }
  }),
  "an object whose getters throw": () => withGetters({}, fail, "id", "name", "message", "code", "signal", "issues"),
  "an object whose then throws": () => withGetters({}, fail, "then"),
  "a revoked proxy": revoked,
  "a proxy that rejects unknown properties": () => new Proxy({}, { get: fail }),
  "a proxy that has every property": chain,
  "a proxy that is its own prototype": () => {
    const proxy: object = new Proxy({}, { getPrototypeOf: () => proxy })
    return proxy
  },
  "a circular object": () => circular({}, "left", "right"),
  "a row whose prototype has a circular model": () =>
    Object.assign(Object.create({ model: circular({}, "left", "right") }) as object, { id: 1 }),
  "a deep array": () => JSON.parse("[".repeat(50_000) + "]".repeat(50_000)) as unknown,
  "a tree whose getters never end": endless,
  "an object with shared parts": shared,
  "shared parts behind a deep array": () => [JSON.parse("[".repeat(1_200) + "]".repeat(1_200)) as unknown, shared()],
  "a sparse array": () => Object.assign([], { 4_000_000_000: 1 }),
  "a long string": () => longText,
  "a large Buffer": () => upload,
  "a large Float64Array": () => new Float64Array(upload.buffer, 0, 12_000_000),
  "an object with a large Buffer": () => ({ files: [{ data: upload }] }),
  "a detached array": () => {
    const bytes = new Uint8Array(8)
    structuredClone(bytes.buffer, { transfer: [bytes.buffer] })
    return bytes
  },
  "an error": () => new Error("no"),
  "a frozen error": () => Object.freeze(new Error("no")),
  "an error of another realm": () => runInNewContext('new Error("no")') as unknown,
  "an AbortError": () => new DOMException("no", "AbortError"),
  "an error with a large Buffer": () => errorWith({ output: [null, upload], cause: { config: { data: upload } } }),
  "an error with a long message": () => errorWith({ message: longText }),
  "an error with shared parts": () => errorWith({ details: shared(), cause: shared() }),
  "an error that is its own cause": () => circular(new Error("no"), "cause"),
  "an error with 20,000 causes": () =>
    Array.from({ length: 20_000 }).reduce((cause) => Object.assign(Object.create(Error.prototype), { cause }), 0),
  "an error whose getters throw": () => withGetters(new Error("no"), fail, "stack", "name", "message", "code", "cause"),
  "an error whose message is no string": () =>
    errorWith({ message: Object.create(null), name: Symbol("odd"), stack: 1, code: 1n }),
  "an AggregateError with a sparse list": () =>
    Object.assign(new AggregateError([]), { errors: Object.assign([], { 4_000_000_000: 1 }) })
}

/** What a callback can do to the node on which it runs. */
export interface Reach {
  readonly leave: () => unknown
  /** Closes the server, channel or job that the callback belongs to. */
  readonly close: () => unknown
  /** Starts the operation that calls the callback. */
  readonly again: () => unknown
}

export interface Callback {
  /** `rejects` and `throws` fail with `value`. `waits` may never end, so gc can't be expected to answer. */
  readonly kind: "returns" | "throws" | "rejects" | "waits" | "reenters"
  readonly value?: () => unknown
  readonly act: (value: unknown, reach: Reach) => unknown
}

const raise = (value: unknown): never => {
  throw value
}

const thenable = (then: (resolve: (value: unknown) => void, reject: (error: unknown) => void) => void): Callback => ({
  kind: "returns",
  // oxlint-disable-next-line unicorn/no-thenable
  act: () => ({ then })
})

export const callbacks: Readonly<Record<string, Callback>> = {
  ...Object.fromEntries(
    Object.entries(values).flatMap(([name, value]): ReadonlyArray<readonly [string, Callback]> => [
      [`returns ${name}`, { kind: "returns", value, act: (given) => given }],
      [`throws ${name}`, { kind: "throws", value, act: raise }],
      [`rejects with ${name}`, { kind: "rejects", value, act: (given) => Promise.reject(given) }]
    ])
  ),
  "never settles": { kind: "waits", act: never },
  "returns a thenable that throws": thenable(fail),
  "returns a thenable that settles three times": thenable((resolve, reject) => {
    resolve(1)
    reject(new Error("no"))
    resolve(2)
  }),
  "makes its node leave": { kind: "reenters", act: (_, { leave }) => void leave() },
  "waits until its node has left": { kind: "waits", act: (_, { leave }) => leave() },
  "closes what it belongs to": { kind: "reenters", act: (_, { close }) => void close() },
  "waits until what it belongs to is closed": { kind: "waits", act: (_, { close }) => close() },
  "causes itself to be called": { kind: "reenters", act: (_, { again }) => void again() }
}

/** A stream that a handler returns. From then on, gc has to handle its errors and to release it. */
export interface Source {
  readonly items: unknown
  readonly isReleased?: () => boolean
}

const ofReadable = (items: Readable): Source => ({ items, isReleased: () => items.destroyed })

const inside = ({ items, ...rest }: Source): Source => ({ ...rest, items: { name: "x", files: [{ body: items }] } })

const ofWeb = (start: (controller: ReadableStreamDefaultController) => void, onCancel = ignore): Source => {
  let isReleased = false
  const cancel = () => {
    isReleased = true
    onCancel()
  }
  return { items: new ReadableStream({ start, cancel }), isReleased: () => isReleased }
}

export const sources: Readonly<Record<string, (signal: AbortSignal) => Source>> = {
  "a missing file": () => ofReadable(createReadStream(missing, "utf8")),
  "a missing file inside an object": () => inside(ofReadable(createReadStream(missing))),
  "a web stream inside an object": () => inside(ofWeb(ignore, fail)),
  "a file with the signal": (signal) =>
    ofReadable(createReadStream(new URL(import.meta.url), { encoding: "utf8", signal })),
  "a quiet Readable": () => ofReadable(new PassThrough()),
  "a quiet Readable with the signal": (signal) => ofReadable(new PassThrough({ signal })),
  "an endless Readable": () =>
    ofReadable(
      new Readable({
        objectMode: true,
        read() {
          this.push(1)
        }
      })
    ),
  "a Readable that has failed": () => ofReadable(new PassThrough().destroy(new Error("no"))),
  "a Readable that fails when it is read": () => ofReadable(new Readable({ read: fail })),
  "a Readable that fails when it is destroyed": () =>
    ofReadable(new Readable({ read: ignore, destroy: (_, done) => done(new Error("no")) })),
  "a Readable whose destroy throws": () => ({ items: Object.assign(new PassThrough(), { destroy: fail }) }),
  "a quiet web stream": () => ofWeb(ignore),
  "a web stream with one item": () => ofWeb((controller) => controller.enqueue(1)),
  "a web stream that fails when it is cancelled": () => ofWeb(ignore, fail),
  "a web stream that has failed": () => ({ items: ofWeb((controller) => controller.error(new Error("no"))).items }),
  "a web stream that is locked": () => {
    const items = new ReadableStream()
    items.getReader()
    return { items }
  },
  "a generator whose finally throws": () => ({
    items: (async function* () {
      try {
        for (;;) yield 1
      } finally {
        fail()
      }
    })()
  }),
  "a generator that never goes on": () => ({
    items: (async function* () {
      yield 1
      await never()
    })()
  })
}
