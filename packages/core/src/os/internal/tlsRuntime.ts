/**
 * What `node:tls` can do in Node.js, Bun and Deno. They silently ignore options that they lack, so gc has to go by the
 * runtime's name and version.
 */

/** The part of `process.versions` that tells the runtimes apart. */
export type Versions = Readonly<Partial<Record<"bun" | "deno" | "openssl", string>>>

const isBefore = (version: string, least: string): boolean => {
  const own = version.split(".").map((part) => Number.parseInt(part))
  const differences = least.split(".").map((part, index) => (own[index] ?? 0) - Number(part))
  return !((differences.find((difference) => difference !== 0) ?? 0) >= 0)
}

/** Whether TLS 1.3 has pre-shared keys, which BoringSSL and rustls lack. */
export const hasPsk = ({ bun, deno }: Versions): boolean => bun === undefined && deno === undefined

/**
 * Returns the name of the post-quantum key exchange for `ecdhCurve`, if the runtime accepts one. A leading question
 * mark makes OpenSSL ignore it if it isn't available. Deno ignores the whole option.
 */
export const hybridGroup = ({ bun, openssl = "0" }: Versions): string | undefined => {
  if (bun !== undefined) return "X25519MLKEM768"
  return isBefore(openssl, "3.5") ? undefined : "?X25519MLKEM768"
}

/**
 * The oldest versions of Bun and Deno that have passed gc's security tests of TLS. Older ones may silently skip checks.
 */
const oldest = [
  ["bun", "Bun", "1.5.0"],
  ["deno", "Deno", "2.9.6"]
] as const

/** Explains why the runtime can't secure connections in this mode, or returns `undefined` if it can. */
export const runtimeProblem = (versions: Versions, mode: "psk" | "mtls", hasFallback: boolean): string | undefined => {
  for (const [key, name, least] of oldest) {
    const version = versions[key]
    if (version === undefined) continue
    if (mode === "mtls" && key === "deno")
      return "the mtls security mode does not work on Deno, whose node:tls lacks exportKeyingMaterial; use the psk mode, or run this node on Node.js or Bun"
    if (isBefore(version, least))
      return `gc cannot rely on the TLS of ${name} ${version} to authenticate a peer; upgrade to ${name} ${least} or newer`
    if (mode === "psk" && !hasFallback)
      return `the pskFallback option is false, but ${name} has no pre-shared keys in TLS and needs the fallback; remove the option, or run this node on Node.js`
  }
  return undefined
}
