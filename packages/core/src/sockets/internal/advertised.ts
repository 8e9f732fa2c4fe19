import * as Address from "../../nodes/Address.ts"
import { isLoopback } from "../../protocol/wire/hosts.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { LinkSecurity, SecurityMode } from "../../transport/Transport.ts"
import { ownAddressesBy } from "../../os/internal/ownAddresses.ts"
import { type Advertise, selectorOf } from "./hostOptions.ts"

/**
 * Returns the host to listen on, where `undefined` means every IPv6 and IPv4 address. In plain mode, it returns
 * `127.0.0.1` unless `host` or `allowPlaintext` is set.
 *
 * @category options
 * @since 0.1.0
 */
export const listenHost = (
  settings: { readonly host: string | undefined },
  mode: SecurityMode,
  security: LinkSecurity
): string | undefined => settings.host ?? (mode === "plain" && !security.allowPlaintext ? "127.0.0.1" : undefined)

const loopbackOf = (bound: string): string => (bound.includes(":") ? "::1" : "127.0.0.1")

/**
 * Returns a function that gives you the addresses to advertise. They come from the `advertise` option if it is set, and
 * otherwise from the host that the server is bound to.
 *
 * For a network, an interface or a wildcard host, the function returns the machine's current addresses. If the machine
 * has none at the moment, it returns the last ones that it had, or loopback if it never had any. As long as the
 * addresses don't change, you get the same array back.
 *
 * @category options
 * @since 0.1.0
 */
export const advertising = (
  settings: { readonly advertise: Advertise | undefined },
  protocol: string,
  bound: string,
  port: number,
  path = ""
): (() => ReadonlyArray<Address.Address>) => {
  const { advertise } = settings
  const host = advertise === undefined || advertise.host === "auto" ? bound : advertise.host
  const addressOf = (own: string) =>
    Address.make(advertise?.protocol ?? protocol, own, advertise?.port ?? port, advertise?.path ?? path)
  const selector = Address.isUnspecified(host) ? (own: string) => !isLoopback(own) : selectorOf(host)
  if (selector === undefined) {
    const only = [addressOf(host)]
    return () => only
  }
  // A listener on 0.0.0.0 accepts IPv4 only.
  const read = ownAddressesBy((own, device) => selector(own, device) && (bound !== "0.0.0.0" || !own.includes(":")))
  let hosts: ReadonlyArray<string> | undefined
  let addresses: ReadonlyArray<Address.Address> = []
  return () => {
    const now = read()
    // Keep the last addresses while the network is down. If loopback were advertised instead, peers would later dial
    // themselves.
    if (now === hosts || (now.length === 0 && hosts !== undefined)) return addresses
    hosts = now
    addresses = (now.length > 0 ? now : [loopbackOf(bound)]).map(addressOf)
    return addresses
  }
}

/**
 * Returns a warning if other machines can't reach the listener although its options suggest that they should: `host`
 * has resolved to loopback, or `advertise` selects none of this machine's addresses.
 */
export const loopbackWarning = (
  { advertise, host }: { readonly advertise: Advertise | undefined; readonly host: string | undefined },
  bound: string
): string | undefined => {
  if (host !== undefined && !isLoopback(host) && isLoopback(bound)) {
    return Reason.sentence("loopback_name", `${host} resolves to ${bound}`)
  }
  const selector = advertise && selectorOf(advertise.host)
  return selector !== undefined && ownAddressesBy(selector)().length === 0
    ? Reason.sentence("no_own_address", advertise?.host)
    : undefined
}

/**
 * Returns just the first of the addresses from `advertising`.
 *
 * @category options
 * @since 0.1.0
 */
export const advertised = (
  settings: { readonly advertise: Advertise | undefined },
  protocol: string,
  bound: string,
  port: number,
  path = ""
): Address.Address => advertising(settings, protocol, bound, port, path)()[0] as Address.Address
