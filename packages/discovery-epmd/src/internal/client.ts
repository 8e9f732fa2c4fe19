/** A client for epmd, which lists the names and ports that are registered on a host, and registers a node's name. */
import * as Deferred from "effect/Deferred"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import type * as Result from "effect/Result"
import type * as Scope from "effect/Scope"
import type { Socket } from "node:net"
import { Dropped, type EpmdError, NameTaken } from "../EpmdError.ts"
import * as codec from "./codec.ts"
import { type Endpoint, exchange, failure, invalid } from "./exchange.ts"
import * as metrics from "./metrics.ts"
import { readEndpoint, readNode, readQueriedName } from "./settings.ts"

/** The maximum number of names that `names` can return. It fails if an epmd lists more. */
const maxNames = 4096

/** The options for a request to epmd. */
export interface Options {
  // queryOptions of "./options.ts", written by "npm run generate"
  /** The port that epmd listens on. Expected: an integer from 1 to 65535. Default: 4369. */
  readonly port?: number | undefined
  /** How long one query may take, including the time to connect. Default: 2 seconds. */
  readonly timeout?: Duration.Input | undefined
}

/**
 * A registered name and its port. Don't treat it as proof of identity, because epmd doesn't authenticate the programs
 * that register.
 */
export interface Listed {
  readonly name: string
  readonly port: number
}

/**
 * Describes a node that you want to register with epmd.
 *
 * - `name` must be 1 to 255 bytes of UTF-8. A name of exactly 255 bytes appears in listings, but can't be looked up.
 * - `extra` can hold up to 1,020 bytes of your own data, which `port` returns unchanged.
 * - A `hidden` node is listed like any other, but Erlang doesn't connect it to its mesh.
 */
export interface Node {
  readonly name: string
  readonly port: number
  /** Whether to register as a hidden node. Default: false. */
  readonly hidden?: boolean | undefined
  /** Data to store with the name. Default: empty. */
  readonly extra?: Uint8Array | undefined
}

/** Everything that epmd knows about a registered name. */
export interface Registered {
  readonly name: string
  readonly port: number
  readonly hidden: boolean
  /** The node's transport protocol, where 0 means TCP. */
  readonly protocol: number
  /**
   * The lowest and highest versions of Erlang's distribution protocol that the node supports. Each is an integer from 0
   * to 65535.
   */
  readonly versions: readonly [lowest: number, highest: number]
  readonly extra: Uint8Array
}

/** A handle for a name that you have registered. The registration lasts until its scope closes or epmd stops. */
export interface Registration {
  /** A number that distinguishes this registration from other registrations of the same name. */
  readonly creation: number
  /**
   * Waits until the registration is lost, and returns the reason. Closing the scope yourself doesn't count as a loss.
   */
  readonly lost: Effect.Effect<EpmdError>
}

const checked = <A>(host: unknown, port: unknown, read: Result.Result<A, string>): Effect.Effect<A, EpmdError> =>
  Effect.mapError(Effect.fromResult(read), (detail) => invalid(host, port, detail))

const endpointOf = (host: string, given: Options = {}): Effect.Effect<Endpoint, EpmdError> =>
  checked(host, given?.port, readEndpoint(host, given))

const latin1 = (text: string): string => Buffer.from(text).toString("latin1")
const utf8 = (bytes: string): string => Buffer.from(bytes, "latin1").toString()

const counted = <A, E, R>(request: string, effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.andThen(metrics.countQuery(request), effect)

/** The size of a listing with `maxNames` names of the maximum length, in bytes. */
const maxListingBytes = 4 + maxNames * (codec.maxBytes.name + 24)

/**
 * Returns all the names that are registered with a host's epmd, in no particular order.
 *
 * Any program on that host can register any name. A name that contains spaces and line breaks can even look like
 * several entries in the list. To make sure that a listed name is really registered, look it up with `port`.
 */
export const names = (host: string, options?: Options): Effect.Effect<ReadonlyArray<Listed>, EpmdError> =>
  counted(
    "names",
    Effect.flatMap(endpointOf(host, options), (endpoint) =>
      exchange(endpoint, {
        request: { _tag: "Names" },
        maxBytes: maxListingBytes,
        read: (bytes, hasEnded) => {
          if (!hasEnded || bytes.length === 0) return "more"
          const listing = codec.decodeNames(bytes)
          if (listing === undefined) throw new Error("the response is not a list of names")
          if (listing.lines.length > maxNames) throw new Error(`the response lists more than ${maxNames} names`)
          return { done: listing.lines.map(({ name, port }) => ({ name: utf8(name), port })) }
        }
      })
    )
  )

/** Asks a host's epmd for the port and other details of one name. Names are case-sensitive. */
export const port = (
  name: string,
  host: string,
  options?: Options
): Effect.Effect<Option.Option<Registered>, EpmdError> =>
  counted(
    "port",
    Effect.gen(function* () {
      const endpoint = yield* endpointOf(host, options)
      const queriedName = latin1(yield* checked(host, endpoint.port, readQueriedName(name)))
      return yield* exchange(endpoint, {
        request: { _tag: "PortPlease2", name: queriedName },
        maxBytes: 2 * codec.maxBytes.request,
        read: (bytes, hasEnded) => {
          if (!hasEnded || bytes.length === 0) return "more"
          const found = codec.decodePort(bytes)
          if (found === undefined) throw new Error("the response is not a valid result for a name lookup")
          return { done: Option.map(Option.fromUndefinedOr(found.entry), toRegistered) }
        }
      })
    })
  )

const toRegistered = (entry: codec.Entry): Registered => ({
  name: utf8(entry.name),
  port: entry.port,
  hidden: entry.type === codec.nodeTypes.hidden,
  protocol: entry.protocol,
  versions: [entry.lowest, entry.highest],
  extra: Buffer.from(entry.extra, "latin1")
})

/**
 * Registers a node with epmd until the scope closes. An idle connection to epmd stays open for that time.
 *
 * Fails with the reason `NameTaken` if a running program has already registered the name, or if the epmd is full. When
 * a program exits, its name becomes available again within milliseconds. A paused program keeps its name.
 */
export const register = Effect.fnUntraced(function* (
  node: Node,
  host: string,
  options?: Options
): Effect.fn.Return<Registration, EpmdError, Scope.Scope> {
  const endpoint = yield* endpointOf(host, options)
  yield* checked(host, endpoint.port, readNode(node))
  const lost = yield* Deferred.make<EpmdError>()
  let socket: Socket | undefined
  yield* Effect.addFinalizer(() => Effect.sync(() => socket?.destroy()))
  const { creation, isRegistered } = yield* counted(
    "register",
    registerOn(endpoint, node, (opened) => {
      socket = opened
      const onEnd = (): void => {
        opened.destroy()
        Deferred.doneUnsafe(lost, Effect.succeed(failure(endpoint, new Dropped({}))))
      }
      opened.on("data", onEnd).on("end", onEnd).on("close", onEnd)
    })
  )
  if (isRegistered) return { creation, lost: Deferred.await(lost) }
  socket?.destroy()
  return yield* failure(endpoint, new NameTaken({ name: node.name }))
})

/** Sends a registration. `keep` receives the socket, which has to stay open. */
const registerOn = (endpoint: Endpoint, node: Node, keep: (socket: Socket) => void) =>
  exchange(endpoint, {
    request: {
      _tag: "Alive2",
      entry: {
        name: latin1(node.name),
        port: node.port,
        type: node.hidden === true ? codec.nodeTypes.hidden : codec.nodeTypes.normal,
        protocol: 0,
        highest: 6,
        lowest: 5,
        extra: Buffer.from(node.extra ?? []).toString("latin1")
      }
    },
    maxBytes: codec.maxBytes.request,
    read: (bytes) => {
      const response = codec.decodeAlive(bytes)
      if (response === undefined) throw new Error("the response is not a valid result for a registration")
      return response === "more" ? "more" : { done: response }
    },
    keep
  })
