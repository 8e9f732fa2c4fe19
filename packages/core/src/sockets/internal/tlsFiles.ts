import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import { createPrivateKey, type KeyObject } from "node:crypto"
import { ConfigurationError, type Problem, ValuesInvalid } from "../../errors/ConfigurationError.ts"
import type { Boot, Checked } from "../../plugin/Plugin.ts"
import type { SecurityMode } from "../../transport/Transport.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import { dateProblems, warnOfProblems } from "./certificateProblems.ts"
import { readCertificates } from "./certificates.ts"
import { followFiles } from "./followFiles.ts"
import { pemFileText } from "./pem.ts"
import type { TlsFiles, TlsMaterial } from "./tlsModes.ts"
import { configured, unusedWarning } from "./unusedTls.ts"

const readKey = (pem: string): KeyObject | undefined => {
  try {
    return createPrivateKey(pem)
  } catch {
    return undefined
  }
}

const names = ["certFile", "keyFile", "caFile"] as const

/**
 * Checks that the TLS files exist, that only the owner of the key file can read it, and that the security mode actually
 * uses the files. Their contents are checked later by `readTls`, when the transport starts.
 */
export const checkTls = Effect.fnUntraced(function* (
  tls: TlsFiles | undefined,
  { files, path }: Boot,
  security: SecurityMode,
  users: ReadonlyArray<SecurityMode> = ["mtls"]
): Effect.fn.Return<Checked> {
  const key = `${path}.tls`
  if (tls === undefined) {
    const expected = '{ certFile, keyFile, caFile }, because security is "mtls"'
    return { problems: security === "mtls" ? [{ key, value: "missing", expected }] : [], warnings: [] }
  }
  const problems: Array<Problem> = []
  for (const name of names) {
    const read: (key: string, path: string) => Effect.Effect<unknown, ConfigurationError> =
      name === "keyFile" ? files.readSecret : files.read
    const reason = yield* Effect.match(read(`${key}.${name}`, tls[name]), {
      onFailure: (error) => error.reason,
      onSuccess: () => undefined
    })
    if (reason?._tag === "ValuesInvalid") problems.push(...reason.problems)
  }
  return { problems, warnings: users.includes(security) ? [] : [unusedWarning(key, security)] }
})

/** Reads the files, and fails with every problem of their contents. */
const readMaterial = Effect.fnUntraced(function* (
  { caFile, certFile, keyFile }: TlsFiles,
  { files, path, source }: Boot
): Effect.fn.Return<TlsMaterial, ConfigurationError> {
  const problems: Array<Problem> = []
  const refuse = (name: string, file: string, expected: string): void => {
    problems.push({ key: `${path}.tls.${name}`, value: JSON.stringify(files.resolve(file)), expected })
  }
  const loaded = <A>(reading: Effect.Effect<A, ConfigurationError>): Effect.Effect<A | undefined, ConfigurationError> =>
    reading.pipe(
      Effect.catch((error) => {
        if (error.reason._tag !== "ValuesInvalid") return Effect.fail(error)
        problems.push(...error.reason.problems)
        return Effect.undefined
      })
    )
  const cert = yield* loaded(Effect.flatMap(files.read(`${path}.tls.certFile`, certFile), pemFileText))
  const keyBytes = yield* loaded(files.readSecret(`${path}.tls.keyFile`, keyFile))
  const key = keyBytes && Redacted.make(yield* pemFileText(Redacted.value(keyBytes)))
  const ca = yield* loaded(Effect.flatMap(files.read(`${path}.tls.caFile`, caFile), pemFileText))
  const chain = cert === undefined ? [] : readCertificates(cert)
  const roots = ca === undefined ? [] : readCertificates(ca)
  const secret = key && readKey(Redacted.value(key))
  if (chain === undefined) refuse("certFile", certFile, "a file that contains a certificate in PEM format")
  if (roots === undefined) refuse("caFile", caFile, "a file that contains certificates in PEM format")
  if (key !== undefined && secret === undefined) {
    refuse("keyFile", keyFile, "a file that contains an unencrypted private key in PEM format")
  }
  if (secret !== undefined && chain?.[0]?.checkPrivateKey(secret) === false) {
    refuse("keyFile", keyFile, `the private key that matches the certificate in ${files.resolve(certFile)}`)
  }
  if (problems.length > 0 || cert === undefined || key === undefined || ca === undefined) {
    return yield* new ConfigurationError({ reason: new ValuesInvalid({ source, problems }) })
  }
  return { cert, key, ca }
})

/**
 * Reads the TLS files. It fails if a file isn't in PEM format or if the key doesn't match the certificate, and the
 * error lists every problem. If a certificate has expired or isn't valid yet, it logs a warning.
 *
 * **Details**
 *
 * If you call it in a scope, such as that of a layer, the result stays up to date until the scope closes: its
 * properties change a few seconds after the files are renewed. If the new files can't be used, they are ignored and the
 * reason is logged once. A new certificate that has expired or isn't valid yet is also ignored, as long as the current
 * one is still valid.
 */
export const readTls = Effect.fnUntraced(function* (
  tls: TlsFiles,
  boot: Boot
): Effect.fn.Return<TlsMaterial, ConfigurationError> {
  const key = `${boot.path}.tls`
  const material = yield* followFiles({
    key,
    paths: names.map((name) => tls[name]),
    files: boot.files,
    load: readMaterial(tls, boot),
    objection: (loaded, next, now) => {
      const [problem] = dateProblems(loaded, now).length === 0 ? dateProblems(next, now) : []
      return problem && Reason.sentence(problem.reason, problem.seen)
    }
  })
  yield* warnOfProblems(
    material,
    dateProblems(material, yield* Clock.currentTimeMillis),
    (part) => `${key}.${part}File (${boot.files.resolve(tls[`${part}File`])})`
  )
  configured.add(material)
  return material
})
