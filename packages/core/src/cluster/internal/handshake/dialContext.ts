import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Address from "../../../nodes/Address.ts"
import type { NameResolver } from "../../../discovery/NameResolver.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"
import type { KeyringEntry } from "../../../protocol/handshake/transcript.ts"
import type { Identity } from "../../../protocol/wire/identity.ts"
import type { LinkSecurity, Transport } from "../../../transport/Transport.ts"
import { ConnectTimeout, HostUnknown, TransportError } from "../../../errors/TransportError.ts"
import { handshakeTimeout } from "./runHandshake.ts"

/** The transport, keys and identity with which a node or an observer dials. */
export interface DialContext {
  readonly cluster: string
  readonly keyring: ReadonlyArray<KeyringEntry>
  readonly security: LinkSecurity
  readonly transport: Transport["Service"]
  readonly resolver: NameResolver
  readonly nonce: () => Uint8Array
  /** The identity to send in AUTH. `attempt` counts the dials of this target, `dialed` is the expected name of the peer. */
  readonly identity: (attempt: number, dialed: string | undefined) => Identity
}

/** The target of a dial: an address, or a name that is resolved to addresses. */
export interface AddressOrName {
  readonly address: string | undefined
  readonly name: string | undefined
}

/** The target as text, for logs and errors. */
export const describeTarget = ({ address, name }: AddressOrName): string => address ?? name ?? ""

/** The shortest timeout for one of several addresses, in milliseconds. */
const minConnectTime = 500

/** The error of a dial that failed for this reason. */
export const dialFailure = (
  context: DialContext,
  target: AddressOrName,
  reason: TransportError["reason"]
): TransportError => new TransportError({ transport: context.transport.name, address: describeTarget(target), reason })

/** Connects to the first address that accepts. The time is divided among the addresses, so a silent one leaves some for the next. */
export const connect = Effect.fnUntraced(function* (context: DialContext, target: AddressOrName) {
  const { resolver, security, transport } = context
  const addresses =
    target.address === undefined
      ? yield* resolver.resolve(target.name as NodeName, transport.protocols)
      : [Address.parseUnsafe(target.address)]
  const [only] = addresses
  // The caller sets a timeout for the whole dial.
  if (only !== undefined && addresses.length === 1) return yield* transport.dial(only, security)
  const share = Math.max(minConnectTime, handshakeTimeout / addresses.length)
  let last = dialFailure(context, target, new HostUnknown({ code: "no address" }))
  for (const address of addresses) {
    const exit = yield* Effect.exit(
      Effect.timeoutOrElse(transport.dial(address, security), {
        duration: share,
        orElse: () => Effect.fail(dialFailure(context, target, new ConnectTimeout({ millis: share })))
      })
    )
    if (Exit.isSuccess(exit)) return exit.value
    const error = Cause.findErrorOption(exit.cause)
    if (Option.isNone(error)) return yield* exit
    last = error.value
  }
  return yield* last
})
