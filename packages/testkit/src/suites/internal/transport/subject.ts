import type * as Address from "@gc/core/Address"
import type {
  Connection,
  LinkSecurity,
  Listener,
  OutboundFrame,
  SecurityMode,
  Transport,
  TransportError
} from "@gc/core/Transport"
import { assert } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Redacted from "effect/Redacted"
import * as Scope from "effect/Scope"
import type { NonEmptyReadonlyArray } from "effect/Array"
import type { TransportCapabilities } from "../../TransportCapabilities.ts"
import { type Section, within } from "../check.ts"
import { sleepWhileRunning } from "../pauses.ts"

/** A listener with its own scope. */
export interface OpenListener extends Listener {
  /** Closes the scope of the listener. */
  readonly close: Effect.Effect<void>
}

/** The transport under test, with everything that checks need. */
export interface Subject {
  readonly transport: Transport["Service"]
  readonly security: LinkSecurity
  readonly capabilities: TransportCapabilities
  readonly mode: SecurityMode
  /** The maximum number of bytes that a connection buffers while the peer does not read. */
  readonly buffered: number
  /** Runs an effect, and fails if it takes longer than the `patience` in the capabilities. */
  readonly soon: <A, E, R>(what: string, effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, R>
}

/**
 * The capabilities and the security mode that decide which groups of checks apply to a transport.
 */
export interface Profile {
  readonly capabilities: TransportCapabilities
  readonly mode: SecurityMode
}

export type TransportSection = Section<Subject, Profile>

/** Returns a `skip` function that limits a group of checks to one security mode. */
export const onlyIn = (mode: SecurityMode) => (profile: Profile) =>
  profile.mode === mode ? undefined : `only in ${mode} mode`

/** One end of a connection, with its own scope. */
export interface End extends Connection {
  /** Closes the scope of the connection. */
  readonly close: Effect.Effect<void>
}

const psk = (identity: string, byte: number) => ({
  identity,
  key: Redacted.make(new Uint8Array(32).fill(byte))
})

/** Two keys, as during the rotation of a cookie. */
export const keys = [psk("gc1:suite:first", 1), psk("gc1:suite:second", 2)] as const

/** A key that no listener of the suite has. */
export const foreignKey = psk("gc1:suite:first", 9)

const securityOf = (mode: SecurityMode): LinkSecurity => ({
  mode,
  psks: mode === "psk" ? keys : [],
  allowPlaintext: false
})

export const makeSubject = (
  transport: Transport["Service"],
  capabilities: TransportCapabilities,
  mode: SecurityMode
): Subject => {
  const patience = Duration.fromInputUnsafe(capabilities.patience ?? Duration.seconds(5))
  return {
    transport,
    capabilities,
    mode,
    security: securityOf(mode),
    buffered: capabilities.buffered ?? 16_777_216,
    soon: (what, effect) => within(patience, what, effect)
  }
}

const endpoint = (connection: Connection, close: Effect.Effect<void>): End => ({
  remote: connection.remote,
  remoteHost: connection.remoteHost,
  proof: connection.proof,
  receive: connection.receive,
  send: (batch) => connection.send(batch),
  bytesReceived: () => connection.bytesReceived(),
  limitFrames: (bytes) => connection.limitFrames(bytes),
  close
})

/** Runs `open` in its own scope. Returns the result, and an effect that closes the scope, as the end of the check does. */
const inOwnScope = <A, E>(open: Effect.Effect<A, E, Scope.Scope>) =>
  Effect.uninterruptibleMask((restore) =>
    Effect.gen(function* () {
      const scope = yield* Scope.make()
      yield* Effect.addFinalizer((exit) => Scope.close(scope, exit))
      const value = yield* restore(Scope.provide(open, scope))
      return [value, Scope.close(scope, Exit.void)] as const
    })
  )

export const listen = (subject: Subject) =>
  Effect.map(
    inOwnScope(subject.soon("listen", subject.transport.listen(subject.security))),
    ([listener, close]): OpenListener => ({ addresses: listener.addresses, accept: listener.accept, close })
  )

export const dial = (subject: Subject, listener: Listener, security = subject.security) =>
  Effect.map(
    inOwnScope(subject.soon("dial", subject.transport.dial(addressOf(listener), security))),
    ([connection, close]) => endpoint(connection, close)
  )

export const accept = (subject: Subject, listener: Listener) =>
  Effect.map(inOwnScope(subject.soon("accept", listener.accept)), ([connection, close]) => endpoint(connection, close))

export const addressOf = (listener: Listener): Address.Address => {
  const address = listener.addresses[0]
  assert(address !== undefined, "a listener must have an address")
  return address
}

/** Connects to a listener, and returns both ends. */
export const join = (subject: Subject, listener: Listener) =>
  Effect.map(Effect.all([dial(subject, listener), accept(subject, listener)], { concurrency: 2 }), ([near, far]) => ({
    near,
    far
  }))

/** Starts a listener and connects to it. */
export const connect = Effect.fnUntraced(function* (subject: Subject) {
  const listener = yield* listen(subject)
  return { listener, ...(yield* join(subject, listener)) }
})

/** Receives `count` frames. */
export const receiveCount = (subject: Subject, end: Connection, count: number) =>
  Effect.gen(function* () {
    const frames: Array<Uint8Array> = []
    while (frames.length < count) {
      const batch = yield* subject.soon(`receive after ${frames.length} of ${count} frames`, end.receive)
      assert.isAbove(batch.length, 0, "a batch must never be empty")
      frames.push(...batch)
    }
    assert.strictEqual(frames.length, count, "no additional frames may be received")
    return frames
  })

/** Returns the reason with which an effect fails. */
export const reasonOf = (subject: Subject, what: string, effect: Effect.Effect<unknown, TransportError>) =>
  subject.soon(
    what,
    Effect.matchEffect(effect, {
      onFailure: (error) => {
        assert.strictEqual(error._tag, "TransportError")
        return Effect.succeed(error.reason)
      },
      onSuccess: () => Effect.die(new Error(`${what}: expected it to fail, but it succeeded`))
    })
  )

/** Receives until the end, and returns its reason. */
export const endOf = (subject: Subject, end: Connection) =>
  reasonOf(subject, "the end of the connection", Effect.forever(end.receive))

export const assertEnded = (tag: string) => assert.include(["Closed", "Reset"], tag)

export const isSame = (left: Uint8Array, right: Uint8Array): boolean =>
  left.length === right.length && left.every((byte, index) => byte === right[index])

/**
 * Creates a frame of the given size that starts with a type byte and these 32-bit numbers, by which
 * a check can recognise it.
 */
export const numbered = (size: number, ...numbers: ReadonlyArray<number>): Uint8Array => {
  const frame = new Uint8Array(Math.max(size, 1 + numbers.length * 4))
  frame[0] = 0x20
  const view = new DataView(frame.buffer)
  numbers.forEach((number, index) => view.setUint32(1 + index * 4, number))
  return frame
}

export const numberIn = (frame: Uint8Array, index = 0): number =>
  new DataView(frame.buffer, frame.byteOffset, frame.byteLength).getUint32(1 + index * 4)

export const batchOf = <A extends OutboundFrame>(frames: Iterable<A>): NonEmptyReadonlyArray<A> => {
  const batch = [...frames]
  assert.isAbove(batch.length, 0)
  return batch as [A, ...Array<A>]
}

/**
 * Waits until a sender stops making progress. Fails if it sends more than the transport may buffer. That is the only limit, because the
 * time that it takes to fill the buffers depends on the machine.
 */
export const awaitStall = Effect.fnUntraced(function* (subject: Subject, bytesSent: () => number) {
  let before = -1
  while (bytesSent() !== before) {
    before = bytesSent()
    assert.isAtMost(before, subject.buffered, "send accepted more bytes than `buffered` while the peer was not reading")
    yield* sleepWhileRunning(200)
  }
})

/** The maximum time to close: one second, and half a second for a busy machine. */
export const closeTimeout = Duration.millis(1_500)
