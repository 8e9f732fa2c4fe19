import * as Address from "@gc/core/Address"
import { type LinkProof, type LinkSecurity, type Listener, Transport } from "@gc/core/Transport"
import { assert } from "@effect/vitest"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import {
  accept,
  addressOf,
  connect,
  dial,
  join,
  keys,
  listen,
  onlyIn,
  numbered,
  reasonOf,
  receiveCount,
  foreignKey,
  type Subject,
  type TransportSection
} from "./subject.ts"

/** The channel binding, which only the two ends of a connection know. */
const bindingOf = (proof: LinkProof): string => {
  if (proof._tag === "Plain") return ""
  const exported =
    proof._tag === "Mtls" ? [proof.channelBinding, Redacted.value(proof.exporterKey)] : [proof.channelBinding]
  for (const bytes of exported) assert.lengthOf(bytes, 32)
  return exported.map((bytes) => Buffer.from(bytes).toString("hex")).join(" ")
}

/** Dials, sends a frame, and receives until the connection is refused. */
const tryDial = (dialer: Transport["Service"], listener: Listener, { security }: { readonly security: LinkSecurity }) =>
  Effect.scoped(
    Effect.gen(function* () {
      const near = yield* dialer.dial(addressOf(listener), security)
      yield* near.send([numbered(9, 13)])
      return yield* Effect.forever(near.receive)
    })
  )

/** Asserts that a dial is refused, and that the next correct one succeeds. */
const assertRefused = Effect.fnUntraced(function* (subject: Subject, wrong: LinkSecurity, dialer = subject.transport) {
  const listener = yield* listen(subject)
  const accepting = yield* Effect.forkChild(accept(subject, listener))
  const attempt = tryDial(dialer, listener, { security: wrong })
  const exit = yield* subject.soon("the refusal of a wrong dialer", Effect.exit(attempt))
  assert.isTrue(Exit.isFailure(exit) && Exit.hasFails(exit), "it must fail with a TransportError")
  assert.isUndefined(accepting.pollUnsafe(), "accept must not return this connection")
  const near = yield* dial(subject, listener)
  yield* near.send([numbered(9, 1)])
  yield* receiveCount(subject, yield* Fiber.join(accepting), 1)
})

export const proofs: TransportSection = {
  name: "proof",
  checks: [
    {
      name: "both ends prove the expected mode",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        const expected = { plain: "Plain", psk: "Psk", mtls: "Mtls" }[subject.mode]
        assert.deepStrictEqual([near.proof._tag, far.proof._tag], [expected, expected])
        for (const proof of [near.proof, far.proof]) {
          if (proof._tag === "Psk") assert.strictEqual(proof.identity, keys[0].identity)
        }
      })
    },
    {
      name: "each connection has its own channel binding, which both ends know",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const first = yield* join(subject, listener)
        const second = yield* join(subject, listener)
        assert.strictEqual(bindingOf(first.near.proof), bindingOf(first.far.proof))
        assert.strictEqual(bindingOf(second.near.proof), bindingOf(second.far.proof))
        if (subject.mode !== "plain") assert.notStrictEqual(bindingOf(first.near.proof), bindingOf(second.near.proof))
      })
    }
  ]
}

export const psks: TransportSection = {
  name: "pre-shared keys",
  skip: onlyIn("psk"),
  checks: [
    {
      name: "a listener accepts any of its keys",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        for (const key of keys) {
          const security: LinkSecurity = { ...subject.security, psks: [key] }
          const [, far] = yield* Effect.all([dial(subject, listener, security), accept(subject, listener)], {
            concurrency: 2
          })
          assert.strictEqual(far.proof._tag === "Psk" && far.proof.identity, key.identity)
        }
      })
    },
    {
      name: "listen and dial fail without a key",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const without: LinkSecurity = { ...subject.security, psks: [] }
        const opened = [
          Effect.scoped(subject.transport.listen(without)),
          Effect.scoped(subject.transport.dial(addressOf(listener), without))
        ]
        for (const open of opened) {
          const reason = yield* reasonOf(subject, "opening without a key", open)
          assert.strictEqual(reason._tag, "SecurityFailed")
        }
      })
    },
    {
      name: "a dialer with a wrong key is refused, and the listener continues",
      run: (subject) => assertRefused(subject, { ...subject.security, psks: [foreignKey] })
    },
    {
      name: "a dialer with an unknown identity is refused, and the listener continues",
      run: (subject) =>
        assertRefused(subject, { ...subject.security, psks: [{ ...keys[0], identity: "gc1:suite:nobody" }] })
    }
  ]
}

const plain: LinkSecurity = { mode: "plain", psks: [], allowPlaintext: false }

export const downgrades: TransportSection = {
  name: "downgrades",
  skip: ({ capabilities, mode }) =>
    mode !== "plain" && capabilities.modes.includes("plain") ? undefined : "it does not support plain and another mode",
  checks: [
    {
      name: "a dialer in plain mode is refused, and the listener continues",
      run: Effect.fnUntraced(function* (subject) {
        for (const protocol of subject.capabilities.protocols) {
          yield* assertRefused(subject, plain, {
            ...subject.transport,
            dial: (address: Address.Address, security: LinkSecurity) =>
              subject.transport.dial({ ...address, protocol }, security)
          })
        }
      })
    },
    {
      name: "a dial to a listener in plain mode fails",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen({ ...subject, security: plain })
        const serve = Effect.flatMap(listener.accept, (far) => Effect.forever(far.receive))
        yield* Effect.forkScoped(Effect.forever(Effect.ignore(Effect.scoped(serve))))
        for (const protocol of subject.capabilities.protocols) {
          const address = { ...addressOf(listener), protocol }
          const dialed = Effect.scoped(subject.transport.dial(address, subject.security))
          yield* reasonOf(subject, `a dial to ${Address.format(address)}`, dialed)
        }
      })
    }
  ]
}

export const foreignCredentials: TransportSection = {
  name: "foreign credentials",
  skip: (profile) =>
    onlyIn("mtls")(profile) ??
    (profile.capabilities.stranger === undefined ? "no foreign credentials were given" : undefined),
  checks: [
    {
      name: "a dialer with foreign credentials is refused, and the listener continues",
      run: Effect.fnUntraced(function* (subject) {
        const foreign = yield* withForeignCredentials(subject)
        yield* assertRefused(subject, subject.security, foreign.transport)
      })
    },
    {
      name: "a dial to a listener with foreign credentials fails",
      run: Effect.fnUntraced(function* (subject) {
        const foreign = yield* withForeignCredentials(subject)
        const listener = yield* listen(foreign)
        const accepting = yield* Effect.forkChild(accept(foreign, listener))
        const exit = yield* subject.soon(
          "the refusal of foreign credentials",
          Effect.exit(tryDial(subject.transport, listener, subject))
        )
        assert.isTrue(Exit.isFailure(exit) && Exit.hasFails(exit), "it must fail with a TransportError")
        assert.isUndefined(accepting.pollUnsafe(), "accept must not return this connection")
      })
    }
  ]
}

const withForeignCredentials = (subject: Subject) =>
  Effect.map(Layer.build(subject.capabilities.stranger!), (context): Subject => ({
    ...subject,
    transport: Context.get(context, Transport)
  }))

export const plaintext: TransportSection = {
  name: "plaintext",
  skip: (profile) =>
    onlyIn("plain")(profile) ??
    (profile.capabilities.protocols.every((protocol) => Address.isLoopback(Address.make(protocol, "192.0.2.1", 1)))
      ? "its bytes never leave the process"
      : undefined),
  checks: [
    {
      name: "a plain dial to another machine fails unless it is allowed",
      run: Effect.fnUntraced(function* (subject) {
        // An address for documentation (RFC 5737), which no machine has.
        const address = Address.make(subject.capabilities.protocols[0], "192.0.2.1", 4370)
        const dialed = Effect.scoped(subject.transport.dial(address, subject.security))
        assert.strictEqual((yield* reasonOf(subject, "a plain dial", dialed))._tag, "PlaintextRefused")
      })
    }
  ]
}
