/**
 * If the `host` option names an interface or a network, a node chooses its address at the start, and keeps listening there. DHCP or a VPN
 * may replace that address later, or only then assign the real one. Peers just see a refused connection, so this node has to say why.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { isLocal, ownAddressesBy, type Selector } from "../../os/internal/ownAddresses.ts"
import { selectorOfHost } from "./hostOptions.ts"

const checkInterval = "10 seconds"

/** Matches a link-local address, which an interface has before it gets its real one. */
const linkLocal = /^(169\.254\.|fe[89ab].:)/i

/** Returns the address that a restart would choose, if that is a real one, while the `chosen` one is link-local or has gone. */
const betterAddress = (selector: Selector, chosen: string): string | undefined => {
  const [next] = ownAddressesBy(selector)()
  if (next === undefined || linkLocal.test(next) || isLocal(next)) return undefined
  const hasGone = ownAddressesBy((address) => address === chosen)().length === 0
  return hasGone || linkLocal.test(chosen) ? next : undefined
}

const warnOnceOutdated = Effect.fnUntraced(function* (
  host: string,
  selector: Selector,
  chosen: string
): Effect.fn.Return<void> {
  let better: string | undefined
  // Two checks in a row have to agree, because an address can be missing for a moment while its lease is renewed.
  for (let times = 0; times < 2; times = better === undefined ? 0 : times + 1) {
    yield* Effect.sleep(checkInterval)
    better = betterAddress(selector, chosen)
  }
  yield* Effect.logWarning(
    `this node still listens on ${chosen}, but its host option "${host}" now stands for ${better}, so other nodes may be ` +
      "unable to connect; restart the node, or set advertise instead of host to listen on every address and follow such changes"
  )
})

/** Warns once if a restart would replace the address that was `chosen` for an interface or a network with a better one. */
export const watchHost = (host: unknown, chosen: string | undefined): Effect.Effect<void, never, Scope.Scope> => {
  if (typeof host !== "string" || chosen === undefined) return Effect.void
  const selector = selectorOfHost(host)
  return selector === undefined
    ? Effect.void
    : Effect.asVoid(Effect.forkScoped(warnOnceOutdated(host, selector, chosen)))
}
