import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import type { Address } from "../../../nodes/Address.ts"
import { codes } from "../../../protocol/handshake/decisions.ts"
import { capabilities, padded } from "../../../protocol/wire/identity.ts"
import type { DialContext } from "../handshake/dialContext.ts"
import { configFor, initiate } from "../handshake/runHandshake.ts"

/** The timeout for WELCOME after CHALLENGE. It ends before the peer's own timeout does. */
const welcomeTimeout = "3 seconds"

/**
 * How long the peer may take to answer a small handshake packet. A congested network also holds up large packets, but
 * unlike a low MTU, it delays the small ones too.
 */
const smallTimeout = "1 second"

type Result = "passed" | "lost" | "unknown"

/** Runs a handshake as an observer, which changes nothing at the peer. */
const shakeHands = Effect.fnUntraced(function* (
  context: DialContext,
  address: Address,
  isLarge: boolean,
  onChallenge: () => void
) {
  const connection = yield* context.transport.dial(address, context.security)
  const identity = { ...context.identity(0, undefined), capabilities: capabilities.observer }
  return yield* initiate({
    connection,
    config: configFor(context.cluster, context.keyring, connection),
    identity: isLarge ? padded(identity) : identity,
    nonce: context.nonce(),
    onChallenge,
    decide: () => Effect.succeed({ decision: codes.already_connected, retryAfterMs: 0, knownGeneration: 0 }),
    onRefused: () => {}
  })
})

/** Tries one handshake. It is `lost` if CHALLENGE arrives promptly and WELCOME does not. */
const tryHandshake = (context: DialContext, address: Address, isLarge: boolean): Effect.Effect<Result> =>
  Effect.gen(function* () {
    const challenged = yield* Deferred.make<void>()
    const handshake = shakeHands(context, address, isLarge, () => Deferred.doneUnsafe(challenged, Effect.void))
    return yield* Effect.raceFirst(
      Effect.map(handshake, ({ _tag }): Result => (_tag === "Refused" ? "passed" : "unknown")),
      Deferred.await(challenged).pipe(
        Effect.timeout(smallTimeout),
        Effect.andThen(Effect.sleep(isLarge ? welcomeTimeout : smallTimeout)),
        Effect.as<Result>("lost")
      )
    )
  }).pipe(
    Effect.scoped,
    Effect.orElseSucceed((): Result => "unknown")
  )

/**
 * Tests whether the path to a node drops large packets but passes small ones, as a tunnel with filtered ICMP does. A
 * small handshake has to succeed between two large ones that fail, so that a paused peer isn't mistaken for this.
 */
export const losesLargePackets = Effect.fnUntraced(function* (context: DialContext, address: Address) {
  for (const isLarge of [true, false, true]) {
    if ((yield* tryHandshake(context, address, isLarge)) !== (isLarge ? "lost" : "passed")) return false
  }
  return true
})
