/** Provides the random bytes that gc uses for instance IDs, nonces and seeds. */
import * as Context from "effect/Context"
import { randomBytes } from "node:crypto"

/**
 * The generator of random bytes. By default, the bytes come from the operating system.
 *
 * **Gotchas**
 *
 * Never use a deterministic generator outside a simulation. An attacker who can guess a nonce can replay a handshake.
 */
export const Entropy: Context.Reference<{ readonly bytes: (length: number) => Uint8Array }> = Context.Reference(
  "@gc/core/Entropy",
  { defaultValue: () => ({ bytes: (length: number): Uint8Array => new Uint8Array(randomBytes(length)) }) }
)
