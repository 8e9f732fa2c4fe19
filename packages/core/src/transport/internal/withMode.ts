import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import type { Address } from "../../nodes/Address.ts"
import { type LinkSecurity, type SecurityMode, Transport } from "../Transport.ts"

/**
 * Security settings whose mode `withMode` must not override. A diagnosis uses them to try modes that the cluster
 * doesn't use.
 */
interface ExplicitMode extends LinkSecurity {
  readonly explicit: true
}

/** Returns a `LinkSecurity` with this mode, which takes precedence over the mode of `withMode`. */
export const withExplicitMode = (security: LinkSecurity, mode: SecurityMode): LinkSecurity => {
  const wanted: ExplicitMode = { ...security, mode, explicit: true }
  return wanted
}

const isExplicit = (security: LinkSecurity): boolean => "explicit" in security

/**
 * Returns a transport that uses this security mode instead of the cluster's. Only a dial with `withExplicitMode` can
 * override it.
 */
export const withMode = <E>(layer: Layer.Layer<Transport, E>, mode: SecurityMode): Layer.Layer<Transport, E> =>
  Layer.effect(
    Transport,
    Effect.map(Transport, (transport) => ({
      ...transport,
      listen: (security) => transport.listen({ ...security, mode }),
      dial: Object.assign(
        (address: Address, security: LinkSecurity) =>
          transport.dial(address, isExplicit(security) ? security : { ...security, mode }),
        { knock: transport.dial.knock }
      )
    }))
  ).pipe(Layer.provide(layer))
