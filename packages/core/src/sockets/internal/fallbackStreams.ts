/**
 * Runs the fallback for the `psk` mode on Bun and Deno, whose TLS has no pre-shared keys (GC/1 section 3.1). The
 * listener shows a self-signed certificate, and both ends then prove the cookie with the messages in
 * `protocol/handshake/fallback.ts`.
 */
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import { randomBytes } from "node:crypto"
import * as Fallback from "../../protocol/handshake/fallback.ts"
import { concat } from "../../protocol/wire/bytes.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { LinkProof, Psk } from "../../transport/Transport.ts"
import type { SecurityFailed, SecurityProblem } from "../../errors/TransportError.ts"
import { insecure } from "./errors.ts"
import { securityProblem } from "../../errors/internal/tlsCodes.ts"
import { fallbackCertificate } from "./fallbackCertificate.ts"
import type { StreamMakers, Streams } from "./streams.ts"
import { problemOfProof, type Proof, secured, type TlsMode, type TlsStream } from "./tlsModes.ts"
import { hasPsk, hybridGroup } from "../../os/internal/tlsRuntime.ts"

/** The result of authenticating a connection. With `"again"`, the dialler has to open another one. */
type Confirmed = Result.Result<LinkProof, SecurityFailed> | "again"

/** Authenticates a connection whose TLS handshake has finished. `done` isn't called if the connection closes first. */
export type Confirm<Socket> = (socket: Socket, done: (confirmed: Confirmed) => void) => void

/** The error for a peer that completed the TLS handshake but didn't authenticate. */
const unproven = (detail: string): SecurityFailed => insecure(detail, problemOfProof(detail))

/** Adapts an authentication that needs nothing beyond the TLS handshake to the callback style of `Confirm`. */
export const atOnce =
  <Socket>(prove: (socket: Socket) => Proof): Confirm<Socket> =>
  (socket, done) =>
    done(Result.mapError(prove(socket), unproven))

/** The part of a `tls.TLSSocket` that the fallback uses. */
interface FallbackSocket extends TlsStream {
  getPeerCertificate(): { readonly subjectaltname?: string; readonly raw?: Uint8Array } | null
  on(event: "data", listener: (chunk: Uint8Array) => void): unknown
  off(event: "data", listener: (chunk: Uint8Array) => void): unknown
  unshift(chunk: Uint8Array): unknown
  write(bytes: Uint8Array, done?: () => void): unknown
}

const refused = (problem: SecurityProblem): Confirmed => Result.fail(insecure(Reason.explain(problem).detail, problem))

const confirmedBy = (outcome: Fallback.Outcome): Confirmed => {
  if (outcome._tag === "Proven") return Result.succeed({ ...outcome, _tag: "Psk" })
  return outcome._tag === "Again" ? "again" : refused(outcome.problem)
}

/**
 * Reads from a socket until `parse` returns a result, which takes at most 97 bytes plus one chunk. The caller provides
 * the timeout.
 */
const readUntilParsed = <A>(
  socket: FallbackSocket,
  parse: (bytes: Uint8Array) => A | undefined,
  then: (read: A) => void
) => {
  let bytes: Uint8Array = new Uint8Array(0)
  const onData = (chunk: Uint8Array): void => {
    bytes = concat(bytes, chunk)
    const result = parse(bytes)
    if (result === undefined) return
    socket.off("data", onData)
    then(result)
  }
  socket.on("data", onData)
}

/**
 * Accepts the listener's self-signed certificate. The listener then authenticates it with a MAC, which `confirmDialed`
 * checks.
 */
const anyIssuer = { rejectUnauthorized: false }

const byName = { ...anyIssuer, servername: Fallback.fallbackName }

const changedListener = {
  detail:
    "the peer asked for the fallback and then refused it, so either several listeners share this address, or an attacker is in between",
  problem: "other_protocol"
} as const

const toFallbackKey = ({ identity, key }: Psk): Fallback.FallbackKey => ({ identity, key: Redacted.value(key) })

const listenerExchange =
  (psks: ReadonlyArray<Psk>): Confirm<FallbackSocket> =>
  (socket, done) =>
    readUntilParsed(
      socket,
      (bytes) => Fallback.readRequest(bytes, psks.map(toFallbackKey), fallbackCertificate().raw),
      ({ answer, outcome }) => {
        const finish = (): void => done(confirmedBy(outcome))
        // After a refusal, `done` closes the connection, so it has to wait until the answer has been written.
        if (outcome._tag !== "Proven") return void socket.write(answer, finish)
        socket.write(answer)
        finish()
      }
    )

/**
 * Returns the bytes of the peer's certificate as they were sent, if it is one of the fallback.
 *
 * Never use `getPeerX509Certificate` here. Deno doesn't check the signature of the handshake if it can't parse the
 * certificate, and that function would turn a member's certificate in PEM format into the member's own bytes.
 */
const peerFallbackCertificate = (socket: FallbackSocket): Uint8Array | undefined => {
  const shown = Result.getOrNull(Result.try(() => socket.getPeerCertificate()))
  return shown?.subjectaltname === `DNS:${Fallback.fallbackName}` ? shown.raw : undefined
}

/**
 * Runs the dialling side of the fallback, by proving that it knows `psk`. Without a key, it only tells the listener
 * that it will dial again.
 */
const dialerExchange =
  (psk: Psk | undefined): Confirm<FallbackSocket> =>
  (socket, done) => {
    const shown = peerFallbackCertificate(socket)
    if (shown === undefined) return done(refused("certificate_shown"))
    const request = psk && Fallback.requestOf(toFallbackKey(psk), shown, randomBytes(32))
    readUntilParsed(
      socket,
      (bytes) => Fallback.readAnswer(bytes, request),
      ({ outcome, rest }) => {
        done(confirmedBy(outcome))
        if (rest.length > 0) socket.unshift(rest)
      }
    )
    socket.write(request?.bytes ?? Fallback.again)
  }

/**
 * Extends `native`, which opens TLS connections with pre-shared keys, so that it also connects to and from runtimes
 * without them.
 */
export const withFallback = <Protocol extends string, Server, Socket, Context>(
  native: Streams<Protocol, Server, Socket>,
  { alpn, mode, psks }: { readonly alpn: string; readonly mode: TlsMode; readonly psks: ReadonlyArray<Psk> },
  { connectTls, createContext, serveTls, tlsOf }: StreamMakers<Server, Socket, Context>
): Streams<Protocol, Server, Socket> => {
  const isNative = hasPsk(process.versions)
  const hybrid = hybridGroup(process.versions)
  const certificate = () => ({ cert: fallbackCertificate().cert, key: fallbackCertificate().key })

  const confirming =
    (exchange: Confirm<FallbackSocket>, prove: (socket: Socket) => Proof): Confirm<Socket> =>
    (socket, done) => {
      const stream = tlsOf(socket)
      // TLS reports a pre-shared key as a resumed session.
      if (stream === undefined || (isNative && stream.isSessionReused())) return atOnce(prove)(socket, done)
      const checked = secured(stream, alpn)
      if (Result.isFailure(checked)) done(Result.fail(unproven(checked.failure)))
      else exchange(stream as FallbackSocket, done)
    }

  let asking: Context | undefined
  // A listener that doesn't support the fallback has no certificate to show, and aborts the TLS handshake.
  const isRefusal = (error: Error): boolean => securityProblem(error) === "nothing_in_common"
  const refusal = isNative ? changedListener : { ...Reason.explain("no_fallback"), problem: "no_fallback" as const }
  const { pskCallback: _, ...client } = mode.client
  const fallback: Streams<Protocol, Server, Socket> = {
    ...native,
    connect: (options) =>
      connectTls({
        ...client,
        ...options,
        // Node.js doesn't ask for the fallback by name. If it did, an attacker who had answered its first connection
        // could forward this one to a listener on Node.js.
        ...(isNative ? anyIssuer : byName),
        // X25519 is left out, because a listener on Node.js would prefer it to the post-quantum key exchange.
        secureContext: (asking ??= createContext({ ...mode.context, ...(hybrid && { ecdhCurve: `${hybrid}:P-256` }) }))
      }),
    confirmDialed: confirming(dialerExchange(psks[0]), native.proveDialed),
    confirmAccepted: confirming(listenerExchange(psks), native.proveAccepted),
    explain: (error) => (isRefusal(error) ? refusal.detail : undefined),
    problemOf: (error) => (isRefusal(error) ? refusal.problem : undefined)
  }
  if (!isNative) {
    const groups = hybrid && { ecdhCurve: `${hybrid}:${mode.server.ecdhCurve}` }
    return { ...fallback, serve: (options) => serveTls({ ...options, ...mode.server, ...groups, ...certificate() }) }
  }

  let showing: Context | undefined
  const onRequest = {
    // X25519 must come first. Otherwise, OpenSSL would send this list to diallers that use a pre-shared key.
    ...(hybrid && { ecdhCurve: `X25519:${hybrid}:P-256` }),
    SNICallback(
      this: { setKeyCert?(context: Context): void } | undefined,
      name: string,
      done: (error: null, context?: Context) => void
    ): void {
      if (name !== Fallback.fallbackName) return done(null)
      showing ??= createContext({ ...mode.context, ...certificate() })
      if (this?.setKeyCert === undefined) return done(null, showing)
      // If it were passed to `done`, the context would replace the listener's after a HelloRetryRequest, and ALPN would
      // be lost.
      this.setKeyCert(showing)
      done(null)
    }
  }
  return {
    ...native,
    serve: (options) => serveTls({ ...options, ...mode.server, ...onRequest }),
    connect: (options) => native.connect({ ...options, ...anyIssuer }),
    confirmDialed: confirming(dialerExchange(undefined), native.proveDialed),
    confirmAccepted: confirming(listenerExchange(psks), native.proveAccepted),
    again: fallback
  }
}
