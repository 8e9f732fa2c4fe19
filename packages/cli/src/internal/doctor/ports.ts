import * as Address from "@gc/core/Address"
import type { ConfiguredTransport } from "@gc/core/Configuration"
import type { Diagnosis } from "@gc/core/Cluster"
import type { Observer } from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import type { Reason } from "@gc/core/unstable/Errors"
import type { Connection, LinkSecurity, Listener, Transport } from "@gc/core/Transport"
import { TransportError } from "@gc/core/TransportError"
import * as Findings from "@gc/core/unstable/Findings"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import * as References from "effect/References"
import * as Result from "effect/Result"
import * as Scope from "effect/Scope"
import * as Semaphore from "effect/Semaphore"
import { randomBytes } from "node:crypto"
import { lookup } from "node:dns/promises"
import { isIP } from "node:net"
import { networkInterfaces } from "node:os"
import { messageOf } from "../failure.ts"
import { addressOptions } from "../cluster/addressOptions.ts"
import { queryRunningNode } from "./runningNode.ts"
import type { Finding } from "./finding.ts"

/** What doctor needs to check the ports of one transport. */
export interface Ports {
  readonly entry: ConfiguredTransport
  readonly transport: Transport["Service"]
  readonly allowPlaintext: boolean
  /** Used to find out which node is listening on a port. There is none without a cookie. */
  readonly observer: Observer | undefined
  /** The configured name of this node; `undefined` if there is none. */
  readonly node: string | undefined
  /** Whether this node's certificate is invalid, so that nobody can connect to it. */
  readonly isUncertified: boolean
  /** Whether the node picks a free port if its own is taken. */
  readonly mayMove?: Effect.Effect<boolean>
}

/** The result of the port checks: the findings, this node's addresses, and its instance id if it is already running. */
export interface Found {
  readonly findings: ReadonlyArray<Finding>
  readonly addresses: ReadonlyArray<Address.Address>
  /** What a running node advertises. Its `addresses` also have the one at which the doctor has found it. */
  readonly advertised?: ReadonlyArray<Address.Address>
  readonly instance: string | undefined
}

/** The timeout for a dial to the own address of this node. It takes longer only if a firewall drops packets. */
const dialTimeout = "3 seconds"

/**
 * How long to wait for the random token by which doctor recognises its own temporary listener. That listener sends it
 * immediately, so silence means that another program has accepted the connection.
 */
const tokenTimeout = "1 second"

/** The maximum number of connections to serve at once. Further ones wait. */
const maxConnections = 64

/**
 * Creates the token by which the doctor recognises its own listener: random bytes, in a frame type that the protocol
 * doesn't use.
 */
const tokenFrame = (): Uint8Array => Buffer.concat([Buffer.from([0xff]), randomBytes(32)])

/**
 * Creates random keys for the doctor's listener, so that a real node that dials it in the meantime can't complete TLS.
 */
const securityOf = ({ allowPlaintext, entry }: Ports): LinkSecurity => ({
  mode: entry.security,
  psks: [{ identity: `gcluster-doctor-${randomBytes(6).toString("hex")}`, key: Redacted.make(randomBytes(32)) }],
  allowPlaintext
})

/** Sends the token over each connection. A slow or broken one does not delay the others. */
const sendToken = Effect.fnUntraced(function* (
  listener: Listener,
  token: Uint8Array
): Effect.fn.Return<never, TransportError, Scope.Scope> {
  const all = yield* Effect.scope
  const places = yield* Semaphore.make(maxConnections)
  const one = Effect.gen(function* () {
    yield* places.take(1)
    const scope = yield* Scope.fork(all)
    const connection = yield* Scope.provide(listener.accept, scope)
    const sent = Effect.andThen(connection.send([token]), connection.receive)
    yield* Effect.timeoutOption(sent, tokenTimeout).pipe(
      Effect.ignoreCause,
      Effect.ensuring(Effect.andThen(Scope.close(scope, Exit.void), places.release(1))),
      Effect.forkIn(all)
    )
  })
  return yield* Effect.forever(one)
})

const receivesToken = (connection: Connection, token: Uint8Array): Effect.Effect<boolean> =>
  connection.receive.pipe(
    Effect.map(([frame]) => Buffer.from(frame).equals(token)),
    Effect.timeoutOrElse({ duration: tokenTimeout, orElse: () => Effect.succeed(false) }),
    Effect.catch(() => Effect.succeed(false))
  )

const nameIn = ({ node }: Diagnosis): string | undefined => node?.name

/** The finding for an address that does not lead to the listener of doctor. */
const leadsElsewhere = Effect.fnUntraced(function* ({ isUncertified, observer }: Ports, address: Address.Address) {
  const text = Address.format(address)
  const who = observer === undefined ? undefined : nameIn(yield* observer.diagnose(Peer.fromAddress(address)))
  if (who !== undefined) return Findings.failed("advertise", text, "another_node", who)
  return isUncertified
    ? Findings.skipped("advertise", text, "cannot connect to this address, because the node's certificate is invalid")
    : Findings.failed("advertise", text, "another_program")
})

/** The finding for an advertised address at which nothing answers. Other machines may reach one that isn't this machine's. */
const unanswered = Effect.fnUntraced(function* (
  { entry }: Ports,
  address: Address.Address,
  reason: Reason.Reason,
  seen: string
): Effect.fn.Return<Finding> {
  const local = Object.values(networkInterfaces()).flatMap((all = []) => all.map((each) => each.address))
  const resolved = yield* Effect.orElseSucceed(
    Effect.tryPromise(() => lookup(address.host, { all: true })),
    () => []
  )
  // Debian resolves the machine's own name to 127.0.1.1, which no interface lists.
  const isForeign = resolved.length > 0 && resolved.every((each) => ![...local, "127.0.1.1"].includes(each.address))
  return advertises(entry) && isForeign
    ? Findings.warning("advertise", Address.format(address), "behind_nat", seen)
    : Findings.failed("advertise", Address.format(address), reason, seen)
})

const mayLeadHere = (finding: Finding | undefined): boolean =>
  finding?.status === "ok" || finding?.reason === "behind_nat"

const unreachable = (ports: Ports, address: Address.Address, error: unknown): Effect.Effect<Finding> => {
  const reason = error instanceof TransportError ? error.reason : undefined
  if (reason?._tag === "Refused") return unanswered(ports, address, "nobody_there", "the connection was refused")
  if (reason?._tag === "HostUnknown")
    return Effect.succeed(Findings.failed("advertise", Address.format(address), "host_unknown", reason.code))
  return unanswered(ports, address, "not_reachable", reason?.message ?? messageOf(error))
}

/** Dials an advertised address, and checks that the listener of doctor answers. */
const leadsHere = Effect.fnUntraced(function* (
  ports: Ports,
  address: Address.Address,
  security: LinkSecurity,
  token: Uint8Array
) {
  const text = Address.format(address)
  const dialed = yield* Effect.result(
    Effect.scoped(
      Effect.gen(function* () {
        const connection = yield* Effect.timeoutOption(ports.transport.dial(address, security), dialTimeout)
        return Option.isNone(connection) ? undefined : yield* receivesToken(connection.value, token)
      })
    )
  )
  if (Result.isFailure(dialed)) {
    const tag = dialed.failure.reason._tag
    const answered = tag === "SecurityFailed" || tag === "Reset" || tag === "Closed"
    return answered ? yield* leadsElsewhere(ports, address) : yield* unreachable(ports, address, dialed.failure)
  }
  if (dialed.success === undefined)
    return yield* unreachable(ports, address, new Error(`no response within ${dialTimeout}`))
  if (dialed.success) return Findings.ok("advertise", text, "this address reaches this machine")
  return yield* leadsElsewhere(ports, address)
})

const advertises = ({ settings }: ConfiguredTransport): boolean =>
  typeof settings === "object" && settings !== null && "advertise" in settings && settings.advertise !== undefined

/** Listens for a moment as the node would, and dials its advertised addresses. */
const listenBriefly = Effect.fnUntraced(function* (ports: Ports, security: LinkSecurity) {
  const listener = yield* ports.transport.listen(security)
  const token = tokenFrame()
  yield* Effect.forkScoped(Effect.ignore(sendToken(listener, token)))
  // With the option advertise, the addresses of the listener are not those to which it is bound.
  const where = advertises(ports.entry)
    ? `transport.${ports.entry.key}`
    : listener.addresses.map(Address.format).join(" ")
  const findings: Array<Finding> = [Findings.ok("listen", where, "the node can listen here")]
  for (const address of listener.addresses) findings.push(yield* leadsHere(ports, address, security, token))
  const leadHere = listener.addresses.filter((_, index) => mayLeadHere(findings[index + 1]))
  return { findings, addresses: leadHere, instance: undefined } satisfies Found as Found
})

const bound = (text: string): Address.Address | undefined => {
  const address = Result.getOrUndefined(Address.parse(text))
  if (address === undefined || !Address.isUnspecified(address.host)) return address
  return { ...address, host: address.host.includes(":") ? "::1" : "127.0.0.1" }
}

const only = (finding: Finding): Found => ({ findings: [finding], addresses: [], instance: undefined })

/** The findings for a port that is in use: by this node, which runs already, or by another process. */
const takenBy = Effect.fnUntraced(function* (ports: Ports, where: string): Effect.fn.Return<Found> {
  const { node, observer } = ports
  const address = bound(where)
  if (observer === undefined || address === undefined) return only(Findings.failed("listen", where, "port_taken"))
  const { node: found, steps } = yield* observer.diagnose(Peer.fromAddress(address))
  const last = steps.at(-1)
  if (found === undefined && last?.reason?.startsWith("certificate_") === true) {
    const detail =
      "a process with a certificate is listening here; it is probably this node, but doctor cannot query it: " +
      `${last.detail}`
    // If this node's own certificate is the cause, the `tls` step has already reported it.
    if (ports.isUncertified) return only(Findings.skipped("listen", where, detail))
    return only({ ...Findings.failed("listen", where, last.reason), detail, remedy: last.remedy ?? "" })
  }
  if (found === undefined && last?.reason === "wrong_cookie") {
    const detail = "a node with a different cookie is already listening here"
    return only({ ...Findings.failed("listen", where, "wrong_cookie"), detail })
  }
  const which = last?.reason === "hangs" ? "does not respond, and may be paused" : "is not a node in this cluster"
  if (found === undefined) return only(Findings.failed("listen", where, "port_taken", `the process ${which}`))
  if (node !== undefined && found.name !== node)
    return only(Findings.failed("listen", where, "port_taken_by_node", found.name))
  const here = Findings.ok("listen", where, `${found.name} is already listening here`)
  const advertised = yield* Effect.forEach(found.addresses, (each) =>
    Effect.gen(function* () {
      const text = Address.format(each)
      const diagnosis = yield* observer.diagnose(Peer.fromAddress(each))
      if (diagnosis.node?.instance === found.instance)
        return Findings.ok("advertise", text, "this address reaches the running node")
      if (diagnosis.node !== undefined) return yield* leadsElsewhere(ports, each)
      const broken = diagnosis.steps.find((step) => !step.ok)
      const seen = broken?.detail ?? "no response"
      return ["refused", "no_connection", "no_answer"].includes(broken?.reason ?? "")
        ? yield* unanswered(ports, each, "nobody_there", seen)
        : Findings.failed("advertise", text, "nobody_there", seen)
    })
  )
  const addresses = found.addresses.filter((_, index) => mayLeadHere(advertised[index]))
  const missed = yield* queryRunningNode(observer, found.name, Peer.fromAddress(address))
  return {
    findings: [here, ...advertised, ...missed],
    addresses: [address, ...addresses],
    advertised: found.addresses,
    instance: found.instance
  }
})

/** Rewrites the findings about a taken port for a node that would pick another port and start anyway. */
const moved = (found: Found): Found => ({
  ...found,
  findings: found.findings.map((each) =>
    each.reason === "port_taken" || each.reason === "port_taken_by_node" || each.reason === "wrong_cookie"
      ? Findings.ok(
          "listen",
          each.about,
          `${each.detail}; this node will pick a free port, which its discovery announces`
        )
      : each
  )
})

/** The reasons why a transport cannot listen, by the tag of its error. */
const listenReasons: Readonly<Record<string, Reason.Reason>> = {
  AddressInUse: "no_free_port",
  AddressUnavailable: "no_such_address",
  PlaintextRefused: "plaintext_refused",
  SecurityFailed: "transport_unusable",
  HostUnknown: "host_unknown"
}

/** Warns of options with which the node can listen, but only this machine can connect. */
const checkLoopbackOnly = Effect.fnUntraced(function* (entry: ConfiguredTransport, { addresses }: Found) {
  const { advertise, host } = addressOptions(entry)
  const about = `transport.${entry.key}`
  const isLoopback = (each: string) => Address.isLoopback(Address.make("tcp", each, 1))
  if (host !== undefined && !isLoopback(host) && isIP(host) === 0) {
    // A server listens on the first address of a name.
    const bound = yield* Effect.option(Effect.tryPromise(() => lookup(host)))
    if (Option.isSome(bound) && isLoopback(bound.value.address)) {
      return [Findings.warning("listen", about, "loopback_name", `${host} resolves to ${bound.value.address}`)]
    }
  }
  const isUnmet = advertise?.host.includes("/") === true && !/^(127\.|::1\/)/.test(advertise.host)
  return isUnmet && addresses.length > 0 && addresses.every(Address.isLoopback)
    ? [Findings.warning("advertise", about, "no_own_address", advertise.host)]
    : []
})

/** Checks that this node can listen, and that its advertised addresses lead to it. */
export const checkPorts = (ports: Ports): Effect.Effect<Found> => {
  const security = securityOf(ports)
  return Effect.scoped(listenBriefly(ports, security)).pipe(
    Effect.catch((error) => {
      const { address, reason } = error
      if (reason._tag === "AddressInUse" && reason.anyPort !== true)
        return Effect.zipWith(takenBy(ports, address), ports.mayMove ?? Effect.succeed(false), (found, mayMove) =>
          mayMove ? moved(found) : found
        )
      const why = listenReasons[reason._tag] ?? "cannot_listen"
      const seen = "detail" in reason ? reason.detail : undefined
      return Effect.succeed(only(Findings.failed("listen", address, why, seen)))
    }),
    Effect.flatMap((found) =>
      Effect.map(checkLoopbackOnly(ports.entry, found), (more) => ({
        ...found,
        findings: [...found.findings, ...more]
      }))
    ),
    Effect.provideService(References.MinimumLogLevel, "None")
  )
}

/** The findings for a transport that cannot be created. */
export const unusable = (key: string, error: unknown): ReadonlyArray<Finding> => [
  Findings.failed("listen", `transport.${key}`, "transport_unusable", messageOf(error)),
  Findings.skipped("advertise", `transport.${key}`, "cannot check this without a working transport")
]
