import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Tracer from "effect/Tracer"
import * as LocalMachine from "../../../os/internal/localMachine.ts"
import { accepted, codeName, codes } from "../../../protocol/handshake/decisions.ts"
import type { Identity } from "../../../protocol/wire/identity.ts"
import type { DialFailure, Output } from "../../../protocol/node/base/inputsAndOutputs.ts"
import { ConnectTimeout, TransportError } from "../../../errors/TransportError.ts"
import type { DiagnosisStep } from "../../../errors/internal/diagnosis.ts"
import { NameResolveError } from "../../../discovery/NameResolver.ts"
import * as Reason from "../../../errors/internal/reasons.ts"
import type { SecurityMode } from "../../../transport/Transport.ts"
import { endingWith } from "../../../safeguards/internal/logLines.ts"
import { broken, brokenBy, dialFailed, refusalReason } from "../diagnosis/steps.ts"
import { admitPeer } from "./admitPeer.ts"
import { connect, dialFailure, describeTarget } from "../handshake/dialContext.ts"
import { DialLookups, stillQueued } from "../handshake/dialLookups.ts"
import { inTurn } from "./dialQueue.ts"
import type { Engine } from "./engine.ts"
import { configFor, type Handshake, handshakeTimeout, initiate } from "../handshake/runHandshake.ts"
import type { Link } from "../link/link.ts"
import { detailOf } from "./logEnd.ts"
import { runLink } from "./runLink.ts"

type DialOutput = Extract<Output, { readonly _tag: "Dial" }>

/** The result of a handshake. `challenged` is whether the peer answered HELLO with CHALLENGE. */
interface Opened {
  readonly link: Link
  readonly handshake: Handshake
  readonly challenged: boolean
}

/**
 * Gives each dial its own trace, because a node keeps dialling for as long as it runs. A span link points to the join.
 */
const spanOptions = (engine: Engine, output: DialOutput): Tracer.SpanOptions => {
  const span = Context.getOrUndefined(engine.parts.context, Tracer.ParentSpan)
  const links = span === undefined ? [] : [{ span, attributes: {} }]
  return { root: true, kind: "client", links, captureStackTrace: false, attributes: { peer: describeTarget(output) } }
}

/** Dials a peer, and runs the link until it ends. */
export const dial = (engine: Engine, output: DialOutput): Effect.Effect<void> =>
  Effect.scoped(
    Effect.gen(function* () {
      const lookups = new DialLookups(output)
      const opened = yield* Effect.exit(
        inTurn(engine, output.dial, describeTarget(output), () => openLink(engine, output, lookups))
      )
      if (Exit.isFailure(opened))
        return onDialFailed(engine, output, opened.cause, isStaleRedial(engine, output, lookups))
      const { handshake, link } = opened.value
      if (handshake._tag === "Open") return yield* runLink(engine, link, handshake.rest)
      onHandshakeRefused(engine, output, opened.value)
    })
  ).pipe(
    Effect.onInterrupt(() =>
      Effect.sync(() => engine.dispatch({ _tag: "DialFailed", dial: output.dial, failure: "failed" }))
    )
  )

/**
 * Whether the result of a redial must not count as evidence of a crash. Other dials report what they find, so that a node that has
 * restarted under a new name is still discovered.
 */
const isStaleRedial = (engine: Engine, output: DialOutput, lookups: DialLookups): boolean =>
  engine.state.dials.get(output.dial)?.isRedial === true && lookups.isStale

/** Classifies a failed dial: `refused`, `reset` before the handshake was complete, `starved` by a shortage of this machine, or `failed`. */
const classifyFailure = ({ reason }: TransportError): DialFailure => {
  switch (reason._tag) {
    case "Refused":
      return "refused"
    case "Reset":
    case "Closed":
      return "reset"
    case "AddressUnavailable":
      return "starved"
    case "HostUnknown":
      return reason.code === stillQueued ? "starved" : "failed"
    case "TransportFailed":
      return Option.isSome(LocalMachine.shortage(reason.cause)) ? "starved" : "failed"
    default:
      return "failed"
  }
}

const onDialFailed = (engine: Engine, output: DialOutput, cause: Cause.Cause<unknown>, isStale: boolean): void => {
  const error = Cause.squash(cause)
  // Describe the failure now instead of keeping the error, whose stack would keep the socket and the dial's fibers
  // alive.
  const why = failureStep(engine.parts.security.mode, output.address, error)
  engine.noteFailure(output.dial, () => why)
  const known = error instanceof TransportError ? error : undefined
  if (known?.reason._tag === "SecurityFailed") {
    // A failed TLS handshake means the same as a failed authentication: the nodes share no secret.
    const { detail, problem } = known.reason
    const refusal = { code: codes.auth_failed, retryAfterMs: 0 }
    const step = why ?? broken("secure", "tls_failed")
    return reportRejection(engine, output, refusal, step, { ...(problem !== undefined && { problem }), detail })
  }
  const fields = { peer: describeTarget(output) }
  const detail = detailOf(cause)
  const failure =
    known === undefined || (isStale && known.reason._tag === "Refused") ? "failed" : classifyFailure(known)
  if (Cause.hasDies(cause)) {
    engine.log.warn(
      `dial ${describeTarget(output)}`,
      `a connection attempt failed with an unexpected error: ${Cause.pretty(cause)}`,
      fields
    )
  } else if (known !== undefined && failure === "starved" && known.reason._tag !== "HostUnknown") {
    engine.log.warn("dial starved", `cannot connect to peers: ${known.reason.message}; gc will keep trying`, fields)
  } else engine.log.write("Debug", `a connection attempt failed: ${detail}`, fields)
  // Any other failure of a lookup may be that of the name server.
  const isUnreachable =
    !isStale &&
    (known?.reason._tag === "Unreachable" ||
      (known?.reason._tag === "HostUnknown" && known.reason.code === "ENOTFOUND"))
  engine.dispatch({ _tag: "DialFailed", dial: output.dial, failure, detail, isUnreachable })
}

/** Describes the step at which a dial failed, in the form that `diagnose` reports. */
const failureStep = (mode: SecurityMode, address: string | undefined, error: unknown): DiagnosisStep | undefined =>
  error instanceof NameResolveError
    ? brokenBy("resolve", "name_unknown", error)
    : dialFailed(mode, address?.split(":", 1)[0] ?? "", Cause.fail(error as TransportError)).at(-1)

/** Handles a refusal before WELCOME: logs it, and passes it to the protocol. */
const reportRejection = (
  engine: Engine,
  output: DialOutput,
  refusal: { readonly code: number; readonly retryAfterMs: number },
  why: DiagnosisStep,
  fields: Readonly<Record<string, string>>
): void => {
  const { code, retryAfterMs } = refusal
  const address = describeTarget(output)
  engine.metrics.add("handshakes_failed")
  const text = endingWith(`cannot connect to a peer: ${Reason.inOneLine(why)}`, why.reason)
  const all = { address, reason: codeName(code) ?? code, ...fields }
  // Don't warn while searching for a lost member, because a node of another cluster may well have its address by now.
  if (engine.state.dials.get(output.dial)?.isSearch === true) engine.log.write("Debug", text, all)
  else engine.log.warn(`${code} ${address}`, text, all)
  engine.dispatch({ _tag: "DialRejected", dial: output.dial, code, retryAfterMs })
}

/** Handles a handshake that ended before WELCOME. Refusals after authentication are already handled. */
const onHandshakeRefused = (engine: Engine, output: DialOutput, { challenged, handshake }: Opened): void => {
  if (handshake._tag !== "Rejected" && handshake._tag !== "Failed") return
  const { code } = handshake
  const why = broken(challenged ? "authenticate" : "hello", refusalReason(code, challenged))
  engine.noteFailure(output.dial, () => why)
  if (handshake._tag === "Rejected") reportRejection(engine, output, handshake, why, {})
  else reportRejection(engine, output, { code, retryAfterMs: 0 }, why, { detail: handshake.reason })
}

const openLink = (engine: Engine, output: DialOutput, lookups: DialLookups) =>
  connectAndShakeHands(engine, output, lookups).pipe(
    Effect.timeoutOrElse({
      duration: handshakeTimeout,
      orElse: () =>
        Effect.fail(dialFailure(engine.dialContext, output, new ConnectTimeout({ millis: handshakeTimeout })))
    }),
    Effect.mapError((error) => lookups.explain(error)),
    Effect.withSpan("Cluster.dial", spanOptions(engine, output))
  )

const connectAndShakeHands = Effect.fnUntraced(function* (engine: Engine, output: DialOutput, lookups: DialLookups) {
  const context = engine.dialContext
  const connection = yield* connect(context, output)
  const link = engine.links.make(connection)
  const onRefused = (peer: Identity, decision: number, retryAfterMs: number): void => {
    const isOtherNode = decision === codes.name_mismatch || decision === codes.self_connect
    if (isOtherNode && isStaleRedial(engine, output, lookups)) {
      const detail = "another node has answered at the last known address of the host name; check your name server"
      engine.dispatch({ _tag: "DialFailed", dial: output.dial, failure: "failed", detail })
    } else engine.dispatch({ _tag: "Welcomed", dial: output.dial, link: link.id, peer, decision, retryAfterMs })
  }
  let challenged = false
  const handshake = yield* initiate({
    connection,
    onChallenge: () => {
      challenged = true
    },
    config: configFor(context.cluster, context.keyring, connection),
    identity: engine.identity(output.attempt, output.name),
    nonce: engine.parts.nonce(),
    decide: (peer) =>
      admitPeer(
        engine,
        connection,
        peer,
        engine.requestVerdict({
          _tag: "Welcomed",
          dial: output.dial,
          link: link.id,
          peer,
          host: Option.getOrUndefined(connection.remoteHost),
          decision: accepted,
          retryAfterMs: 0
        }),
        () => onRefused(peer, codes.not_admitted, 0)
      ),
    onRefused
  }).pipe(Effect.onError(() => Effect.sync(() => engine.dropLink(link))))
  if (handshake._tag !== "Open") engine.dropLink(link)
  return { link, handshake, challenged } satisfies Opened
})
