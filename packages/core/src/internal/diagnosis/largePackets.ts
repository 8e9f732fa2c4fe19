import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import type { Address } from "../../Address.ts"
import { codes } from "../../protocol/handshake/decisions.ts"
import { capabilities, padded } from "../../protocol/wire/identity.ts"
import type { DialContext } from "../handshake/dialContext.ts"
import { configFor, handshakeTimeout, initiate } from "../handshake/runHandshake.ts"

/** The timeout for WELCOME after CHALLENGE. It ends before the peer's own timeout does. */
const welcomeTimeout = "3 seconds"

/** Runs a handshake as an observer, which changes nothing at the peer. It is `lost` if CHALLENGE arrives and WELCOME does not. */
const shakeHands = (
  context: DialContext,
  address: Address,
  isLarge: boolean
): Effect.Effect<"passed" | "lost" | "unknown"> =>
  Effect.gen(function* () {
    const connection = yield* context.transport.dial(address, context.security)
    const identity = { ...context.identity(0, undefined), capabilities: capabilities.observer }
    const challenged = yield* Deferred.make<void>()
    const handshake = initiate({
      connection,
      config: configFor(context.cluster, context.keyring, connection),
      identity: isLarge ? padded(identity) : identity,
      nonce: context.nonce(),
      onChallenge: () => Deferred.doneUnsafe(challenged, Effect.void),
      decide: () => Effect.succeed({ decision: codes.already_connected, retryAfterMs: 0, knownGeneration: 0 }),
      onRefused: () => {}
    })
    return yield* Effect.raceFirst(
      Effect.map(handshake, ({ _tag }) => (_tag === "Refused" ? ("passed" as const) : ("unknown" as const))),
      Deferred.await(challenged).pipe(Effect.andThen(Effect.sleep(welcomeTimeout)), Effect.as("lost" as const))
    )
  }).pipe(
    Effect.scoped,
    Effect.timeout(2 * handshakeTimeout),
    Effect.orElseSucceed(() => "unknown" as const)
  )

/**
 * Whether the path to a node drops large packets and passes small ones, as a tunnel does whose ICMP messages are filtered. A small handshake
 * has to pass between two large ones that do not, so that a pause of the peer is not taken for it.
 */
export const losesLargePackets = Effect.fnUntraced(function* (context: DialContext, address: Address) {
  for (const isLarge of [true, false, true]) {
    if ((yield* shakeHands(context, address, isLarge)) !== (isLarge ? "lost" : "passed")) return false
  }
  return true
})
