import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import type { Address } from "../../Address.ts"
import { codes } from "../../protocol/handshake/decisions.ts"
import { capabilities, padded } from "../../protocol/wire/identity.ts"
import type { DialContext } from "../handshake/dialContext.ts"
import { configFor, initiate } from "../handshake/runHandshake.ts"

/** The timeout for WELCOME after CHALLENGE. It ends before the peer's own timeout does. */
const welcomeTimeout = "3 seconds"

/**
 * The time within which small packets must get their answer: CHALLENGE after the dial, and a small WELCOME after CHALLENGE. A full line
 * holds up large packets for seconds too, but unlike a low MTU, it also delays or drops the small ones.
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
 * Whether the path to a node drops large packets and passes small ones, as a tunnel does whose ICMP messages are filtered. A small handshake
 * has to pass between two large ones that do not, so that a pause of the peer is not taken for it.
 */
export const losesLargePackets = Effect.fnUntraced(function* (context: DialContext, address: Address) {
  for (const isLarge of [true, false, true]) {
    if ((yield* tryHandshake(context, address, isLarge)) !== (isLarge ? "lost" : "passed")) return false
  }
  return true
})
