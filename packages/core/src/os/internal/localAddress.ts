/**
 * Finds the addresses at which other machines can reach this one. Transports use it to decide what to advertise.
 *
 * **Gotchas**
 *
 * Read the addresses each time you need them, because they can change. A laptop may move to another network, and a
 * container may be attached to a second network after it has started.
 */
import * as Option from "effect/Option"
import { ownAddresses } from "./ownAddresses.ts"

/**
 * Returns up to 8 addresses at which other machines can reach this one, with the best first. The list is empty if the
 * machine has no network.
 *
 * **Details**
 *
 * - The addresses of the default routes come first, followed by one address from each other interface, and then the
 *   rest.
 * - Link-local IPv4 addresses and the addresses of bridges often lead only to containers, so they are left out unless
 *   the machine has nothing else.
 * - Loopback addresses and link-local IPv6 addresses are always left out.
 * - The result is cached for a second. As long as the addresses don't change, you get the same array back.
 */
export const external = (): ReadonlyArray<string> => ownAddresses()

/** Returns the best address from `external`, or `None` if the machine has no network. */
export const firstExternal = (): Option.Option<string> => Option.fromUndefinedOr(ownAddresses()[0])
