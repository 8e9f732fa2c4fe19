import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import { constants } from "node:crypto"
import { errorMessage } from "../../safeguards/internal/errorText.ts"
import type { CertificateNames } from "../../protocol/handshake/certificates.ts"
import type { LinkProof, Psk } from "../../transport/Transport.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { SecurityProblem } from "../../errors/TransportError.ts"
import { readCertificates } from "./certificates.ts"
import { isCertificateError, problemOfCode } from "../../errors/internal/tlsCodes.ts"
import { pemText } from "./pem.ts"

/**
 * The certificates that a node uses in `mtls` mode. Pass each of them in PEM format, as a string or as bytes.
 *
 * **Details**
 *
 * - `cert` is the node's certificate, followed by any intermediate certificates up to the root. It must be valid for
 *   both server and client authentication, because a node acts as both.
 * - `key` is the certificate's private key, which must be unencrypted.
 * - `ca` contains the root certificates that are allowed to sign the members' certificates. The system's root
 *   certificates aren't trusted. TLS accepts any certificate that one of these roots has signed, and gc then checks
 *   that its names match the name of the node.
 *
 * To renew the certificates while the node is running, assign all the new values to this object, with no `await` in
 * between. Outgoing connections use them immediately, and the listener picks them up within 2 seconds. Existing links
 * stay open.
 *
 * @category models
 * @since 0.1.0
 */
export interface TlsMaterial {
  readonly cert: string | Uint8Array
  readonly key: Redacted.Redacted<string | Uint8Array>
  readonly ca: string | Uint8Array | ReadonlyArray<string | Uint8Array>
}

/**
 * The form that `TlsMaterial` takes in a configuration file, where each part is the path of a PEM file. Only the owner
 * of the key file may have access to it, and its group if that owner is root.
 *
 * @category models
 * @since 0.1.0
 */
export interface TlsFiles {
  readonly certFile: string
  readonly keyFile: string
  readonly caFile: string
}

/**
 * Says how the peer on a connection has authenticated. If it hasn't, the failure is a sentence that explains why.
 *
 * @category models
 * @since 0.1.0
 */
export type Proof = Result.Result<LinkProof, string>

/**
 * The properties of a `tls.TLSSocket` that are needed to build a proof after the handshake.
 *
 * @category models
 * @since 0.1.0
 */
export interface TlsStream {
  readonly alpnProtocol: string | false | null
  readonly authorized: boolean
  readonly authorizationError: unknown
  getProtocol(): string | null
  getPeerX509Certificate(): { readonly subjectAltName?: string | undefined } | undefined
  isSessionReused(): boolean
  exportKeyingMaterial(length: number, label: string, context: Uint8Array): Uint8Array
}

/**
 * The TLS options for a security mode. Pass `context` to `tls.createSecureContext`, which throws if a certificate is
 * malformed. Pass `server` to `tls.createServer`. Pass `client` to `tls.connect`, together with the context that you
 * created.
 *
 * @category models
 * @since 0.1.0
 */
export interface TlsMode {
  readonly context: {
    readonly minVersion: "TLSv1.3"
    readonly maxVersion?: "TLSv1.3"
    readonly ca: string | Array<string>
    readonly cert?: string
    readonly key?: string
    readonly ciphers?: string
    readonly ecdhCurve?: string
  }
  readonly server: {
    readonly minVersion: "TLSv1.3"
    readonly maxVersion?: "TLSv1.3"
    readonly ALPNProtocols: Array<string>
    readonly handshakeTimeout: number
    readonly secureOptions: number
    readonly cert?: string
    readonly key?: string
    readonly ca: string | Array<string>
    readonly requestCert?: boolean
    readonly rejectUnauthorized?: boolean
    readonly ciphers?: string
    readonly ecdhCurve?: string
    readonly pskCallback?: (socket: object, identity: string) => Uint8Array | null
  }
  readonly client: {
    readonly minVersion: "TLSv1.3"
    readonly ALPNProtocols: Array<string>
    readonly checkServerIdentity?: () => undefined
    readonly pskCallback?: () => { readonly psk: Uint8Array; readonly identity: string }
  }
  readonly proveAccepted: (socket: TlsStream) => Proof
  readonly proveDialed: (socket: TlsStream) => Proof
  /** Explains why a handshake failed, if the security mode can tell you more than the error itself does. */
  readonly explain: (error: Error) => string | undefined
  /** Returns the `SecurityProblem` for a failed handshake, in the cases that `explain` covers. */
  readonly problemOf: (error: Error) => SecurityProblem | undefined
}

/** Both TLS versions are set, because Node's `--tls-max-v1.2` flag would otherwise leave none to use. */
const versions = { minVersion: "TLSv1.3", maxVersion: "TLSv1.3" } as const

/** The options of both ends of each TLS connection. */
const common = (alpn: string) => ({ ...versions, ALPNProtocols: [alpn] })

const listening = (alpn: string) => ({
  ...common(alpn),
  // This only limits the milliseconds between two bytes. The deadline in `gather` stops a peer that keeps sending
  // slowly.
  handshakeTimeout: 5000,
  // TLS 1.3 still sends tickets, but they only name a session in a cache, and the server keeps none. So no session is
  // resumed, and each connection authenticates by its own key or certificate.
  secureOptions: constants.SSL_OP_NO_TICKET
})

/** Returns the connection if it uses TLS 1.3 and the application protocol `alpn`. */
export const secured = (stream: TlsStream, alpn: string): Result.Result<TlsStream, string> => {
  if (stream.getProtocol() !== "TLSv1.3")
    return Result.fail(`the connection uses ${stream.getProtocol()} instead of TLSv1.3`)
  if (stream.alpnProtocol !== alpn) return Result.fail(`the peer uses TLS, but does not support ${alpn}`)
  return Result.succeed(stream)
}

/** A TLS exporter with an empty context, 32 bytes (RFC 8446 section 7.5). */
const exported = (stream: TlsStream, label: string): Uint8Array =>
  stream.exportKeyingMaterial(32, label, Buffer.alloc(0))

/** The channel binding of RFC 9266. */
const channelBinding = (stream: TlsStream): Uint8Array => exported(stream, "EXPORTER-Channel-Binding")

/** A pre-shared key works with cipher suites of its own hash only (RFC 8446 section 4.2.11), which is SHA-256. */
const ciphers = "TLS_AES_128_GCM_SHA256:TLS_CHACHA20_POLY1305_SHA256"

/**
 * The key exchange. OpenSSL 3.5 and later prefer a hybrid with ML-KEM, which takes a fifth of the handshake. It is not
 * needed here: an attacker who breaks the curve one day still lacks the pre-shared key.
 */
const ecdhCurve = "X25519:P-256"

const certificateShown = Reason.explain("certificate_shown").detail

/**
 * Checks that the connection was made with a pre-shared key. If the keys differ, Node silently falls back to
 * certificates at both ends. So the key was used only if the peer has no certificate and the session counts as resumed.
 */
const provePsk = (socket: TlsStream, alpn: string, identity: string | undefined): Proof =>
  Result.flatMap(secured(socket, alpn), (stream): Proof => {
    if (stream.getPeerX509Certificate() !== undefined) return Result.fail(certificateShown)
    if (!stream.isSessionReused() || identity === undefined)
      return Result.fail("the TLS handshake did not use the pre-shared key")
    return Result.succeed({ _tag: "Psk", identity, channelBinding: channelBinding(stream) })
  })

/**
 * Returns the TLS options for the `psk` mode, which uses TLS 1.3 with pre-shared keys. `alpn` is the application
 * protocol to negotiate.
 *
 * @category constructors
 * @since 0.1.0
 */
export const pskMode = (psks: ReadonlyArray<Psk>, alpn: string): Result.Result<TlsMode, string> => {
  const [first] = psks
  if (first === undefined) return Result.fail("the psk security mode needs a cookie to derive its pre-shared key from")
  const presented = new WeakMap<object, string>()
  return Result.succeed({
    context: { ...versions, ciphers, ecdhCurve, ca: [] },
    server: {
      ...listening(alpn),
      // Without an empty list Node would load the system's roots, though the server requests no certificate.
      ca: [],
      ciphers,
      ecdhCurve,
      pskCallback: (socket, identity) => {
        const psk = psks.find((one) => one.identity === identity)
        if (psk === undefined) return null
        presented.set(socket, identity)
        return Redacted.value(psk.key)
      }
    },
    client: {
      ...common(alpn),
      pskCallback: () => ({ psk: Redacted.value(first.key), identity: first.identity })
    },
    proveAccepted: (socket) => provePsk(socket, alpn, presented.get(socket)),
    proveDialed: (socket) => provePsk(socket, alpn, first.identity),
    explain: (error) => (isCertificateError(error) ? certificateShown : undefined),
    problemOf: (error) => (isCertificateError(error) ? "certificate_shown" : undefined)
  })
}

/**
 * Matches one subject alternative name of a certificate: its type, and its value, which is quoted if it contains a
 * separator.
 */
const entry = /([A-Za-z0-9 ]+):("(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[\dA-Fa-f]{4})*"|[^,"]*)(?:, |$)/y

/**
 * Parses a certificate's subject alternative names from the format that Node.js uses, such as
 * `DNS:a.test, IP Address:127.0.0.1, URI:"gc:a\u002cb"`. Names of any other type are ignored. If the string is
 * malformed, the result contains no names.
 */
export const certificateNames = (text: string): CertificateNames => {
  const names = { dns: new Array<string>(), ip: new Array<string>(), uri: new Array<string>() }
  entry.lastIndex = 0
  while (entry.lastIndex < text.length) {
    const match = entry.exec(text)
    if (match === null) return { dns: [], ip: [], uri: [] }
    const [, kind, value = ""] = match
    const name: unknown = value.startsWith('"') ? JSON.parse(value) : value
    if (kind === "DNS") names.dns.push(String(name))
    else if (kind === "IP Address") names.ip.push(String(name))
    else if (kind === "URI") names.uri.push(String(name))
  }
  return names
}

const certificateRejected = "this node rejected the peer's certificate"

/**
 * Returns the problem behind a failed `Proof`, whose public type only has room for a sentence. Unless its certificate was
 * rejected, a peer that completes the TLS handshake without authenticating presumably speaks another protocol.
 */
export const problemOfProof = (failure: string): SecurityProblem => {
  if (!failure.startsWith(certificateRejected)) return "other_protocol"
  const [, code = ""] = failure.split(/[()]/)
  return problemOfCode(code) ?? "certificate_invalid"
}

const proveMtls = (socket: TlsStream, alpn: string): Proof =>
  Result.flatMap(secured(socket, alpn), (stream): Proof => {
    const certificate = stream.getPeerX509Certificate()
    if (certificate === undefined) return Result.fail("the peer presented no certificate")
    if (!stream.authorized) {
      const code = String(stream.authorizationError)
      const problem = code === "INVALID_PURPOSE" ? "certificate_usage" : problemOfCode(code)
      const why = problem === undefined || problem === "certificate_invalid" ? "" : `: ${Reason.sentence(problem)}`
      return Result.fail(`${certificateRejected} (${code})${why}`)
    }
    return Result.succeed({
      _tag: "Mtls",
      names: certificateNames(certificate.subjectAltName ?? ""),
      channelBinding: channelBinding(stream),
      exporterKey: Redacted.make(exported(stream, "EXPORTER-gch1-key"))
    })
  })

/** Takes a snapshot of a node's certificates and key, because renewing them changes the original object. */
export const copyOfMaterial = ({ ca, cert, key }: TlsMaterial): TlsMaterial => ({ ca, cert, key })

/** Whether two sets of certificates and keys are the same, compared with `===`. */
export const isSameMaterial = (one: TlsMaterial | undefined, other: TlsMaterial | undefined): boolean =>
  one?.cert === other?.cert && one?.key === other?.key && one?.ca === other?.ca

const isMany = <A>(one: A | ReadonlyArray<A>): one is ReadonlyArray<A> => Array.isArray(one)

/**
 * Converts root certificates into the form that Node.js expects for its `ca` option.
 *
 * @category conversions
 * @since 0.1.0
 */
export const pemsOf = (ca: TlsMaterial["ca"]): string | Array<string> => (isMany(ca) ? ca.map(pemText) : pemText(ca))

const noRoots = "cannot use options.tls, because an entry in ca contains no PEM certificates or a malformed one"

/**
 * Checks that every entry in `ca` contains certificates, and that all of them are well-formed. OpenSSL would silently
 * ignore malformed ones.
 *
 * @category conversions
 * @since 0.1.0
 */
export const hasCertificates = (ca: TlsMaterial["ca"]): boolean =>
  [pemsOf(ca)].flat().every((text) => readCertificates(text) !== undefined)

/**
 * Returns the TLS options for the `mtls` mode, which uses TLS 1.3 with a certificate at both ends. `alpn` is the
 * application protocol to negotiate.
 *
 * @category constructors
 * @since 0.1.0
 */
export const mtlsMode = (material: TlsMaterial | undefined, alpn: string): Result.Result<TlsMode, string> => {
  if (material === undefined)
    return Result.fail(
      "the mtls security mode needs certificates; set options.tls to { cert, key, ca }, or tls to { certFile, keyFile, caFile } in a configuration file"
    )
  // The app may have assigned invalid values while renewing its certificates.
  const read = Result.try({
    try: () => ({ cert: pemText(material.cert), key: pemText(Redacted.value(material.key)), ca: pemsOf(material.ca) }),
    catch: unusable
  })
  if (Result.isFailure(read)) return Result.fail(read.failure)
  const own = read.success
  if (!hasCertificates(own.ca)) return Result.fail(noRoots)
  return Result.succeed({
    context: { ...own, ...versions },
    // Node would close an unauthorized connection silently. `proveAccepted` refuses it with a reason.
    server: { ...listening(alpn), ...own, requestCert: true, rejectUnauthorized: false },
    client: {
      ...common(alpn),
      // Skip Node's check of the host name. gc later compares the certificate with the peer's node name, not its
      // address.
      checkServerIdentity: () => undefined
    },
    proveAccepted: (socket) => proveMtls(socket, alpn),
    proveDialed: (socket) => proveMtls(socket, alpn),
    explain: () => undefined,
    problemOf: () => undefined
  })
}

/**
 * Turns an error from `tls.createSecureContext` into a message that explains how to fix it.
 *
 * @category conversions
 * @since 0.1.0
 */
export const unusable = (error: unknown): string =>
  `cannot use options.tls (${errorMessage(error)}); check that cert, key and ca are in PEM format, and that the key matches the certificate`
