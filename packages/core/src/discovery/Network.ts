/**
 * Lets a discovery use the network without getting in the way of the app that runs it.
 *
 * **When to use**
 *
 * Use it if your discovery connects to a host name, or keeps a socket, a timer or a watcher open.
 *
 * **Gotchas**
 *
 * Only {@link track} and {@link connectOptions} are stable. The other exports may change in any release.
 *
 * @since 0.8.0
 */
import * as Effect from "effect/Effect"
import type * as Option from "effect/Option"
import * as Random from "effect/Random"
import * as KeepAlive from "../os/internal/keepAlive.ts"
import * as LocalMachine from "../os/internal/localMachine.ts"
import { hostLookup, listenAddressOf } from "../os/internal/lookUpHost.ts"
import { ownAddresses } from "../os/internal/ownAddresses.ts"
import { doublingDelay } from "../safeguards/internal/doublingDelay.ts"

/**
 * The options that {@link connectOptions} adds to a connection. Node.js defines what they mean.
 *
 * @category models
 * @since 0.8.0
 */
export interface ConnectOptions {
  readonly lookup: (
    host: string,
    options: { readonly all?: boolean | undefined; readonly hints?: number | undefined },
    answer: (
      error: Error | null,
      found: string | Array<{ readonly address: string; readonly family: number }>,
      family?: number
    ) => void
  ) => void
  readonly autoSelectFamilyAttemptTimeout: number
}

/**
 * Returns the options to add to those of `net.connect`, `tls.connect` or `http.request` if the host may be a name. `timeout` is
 * that of your connection, in milliseconds. You still have to enforce it yourself.
 *
 * **Details**
 *
 * Node.js looks up two names at a time and can't cancel a lookup, so a discovery that keeps asking for a name that times out would hold
 * up all lookups of the app. With these options, your lookups take turns with gc's, and leave one of the two places to the app.
 *
 * They ignore the `family` option of your connection, which can therefore use both IPv4 and IPv6.
 *
 * @category constructors
 * @since 0.8.0
 */
export const connectOptions: (timeout: number) => ConnectOptions = hostLookup

/**
 * Returns the IP address that `server.listen` would choose for a host. It looks up a name in the same way as {@link connectOptions}.
 *
 * @category accessors
 * @since 0.8.0
 */
export const listenAddress: (host: string) => Effect.Effect<string, Error> = listenAddressOf

/**
 * Registers a socket, server, watcher, timer or client that you keep open, and returns it. If an app of `@gc/node` handles a signal
 * itself, gc calls the handle's `unref` method, so that the process still exits once the app has finished.
 *
 * **Gotchas**
 *
 * The handle stays in memory until it emits `close` or you call {@link untrack}.
 *
 * @category combinators
 * @since 0.8.0
 */
export const track: <H extends object>(handle: H) => H = KeepAlive.track

/**
 * Forgets a handle that you have given up, but that doesn't emit `close`. That applies to timers, to most database clients, and to
 * a server that has failed to listen.
 *
 * @category combinators
 * @since 0.8.0
 */
export const untrack: (handle: object) => void = KeepAlive.untrack

/**
 * Returns up to 8 addresses at which other machines can reach this one, with the best first. The list is empty if the machine has no
 * network. It can change, so read it each time you need it.
 *
 * @category accessors
 * @since 0.8.0
 */
export const addresses: () => ReadonlyArray<string> = ownAddresses

export type { InterfaceAddress } from "../os/internal/localMachine.ts"

/**
 * Returns the addresses of each network interface, keyed by the interface's name. It returns `None` where `os.networkInterfaces`
 * throws, which it does in a sandbox that forbids netlink sockets, and on Deno without `--allow-sys`.
 *
 * @category accessors
 * @since 0.8.0
 */
export const interfaces: () => Option.Option<Readonly<Record<string, ReadonlyArray<LocalMachine.InterfaceAddress>>>> =
  LocalMachine.interfaces

/**
 * Returns how many milliseconds to wait after one or more failures in a row. The delay doubles from `first` up to `longest`, which
 * are in milliseconds too. It varies by 20% either way, so that nodes don't retry at the same moment.
 *
 * @category accessors
 * @since 0.8.0
 */
export const retryDelay = (
  delays: { readonly first: number; readonly longest: number },
  failures: number
): Effect.Effect<number> =>
  Effect.map(Random.next, (random) => doublingDelay({ ...delays, jitter: 0.2 }, failures, random))
