import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import { certificateProblems, dateProblems, warnOfProblems } from "./certificateProblems.ts"
import { renewalInterval } from "./certificates.ts"
import { copyOfMaterial, isSameMaterial, mtlsMode, type TlsMaterial, type TlsMode, unusable } from "./tlsModes.ts"

/** The part of a server of `node:tls` that replaces its certificate. */
export interface RenewingServer {
  setSecureContext?(options: TlsMode["server"]): unknown
}

/** How often an unchanged certificate is checked for expiry, in milliseconds. */
const checkInterval = 60_000

/**
 * Updates a server whenever its certificates in `material` are renewed, until the scope closes, and warns if peers will
 * refuse them. `served` is the copy that the server was created with. Unless `isMutual` is set, only the dates are
 * checked, because diallers then use their own root certificates.
 */
export const followCertificate = Effect.fnUntraced(function* (options: {
  readonly server: RenewingServer
  readonly material: TlsMaterial
  readonly served: TlsMaterial
  readonly isMutual: boolean
  readonly address: string
  readonly node: string | undefined
}) {
  const { address, isMutual, material, node, server } = options
  let { served } = options
  let tried = served
  let checkedAt = -Infinity
  const follow = Effect.gen(function* () {
    const now = yield* Clock.currentTimeMillis
    if (!isSameMaterial(tried, material)) {
      tried = copyOfMaterial(material)
      const replaced = Result.flatMap(mtlsMode(tried, ""), (mode) =>
        Result.try({ try: () => server.setSecureContext?.(mode.server), catch: unusable })
      )
      if (Result.isFailure(replaced)) {
        return yield* Effect.logWarning(
          `${address}: still using the previous certificate, because the new one cannot be used: ${replaced.failure}`
        )
      }
      served = tried
    } else if (Math.abs(now - checkedAt) < checkInterval) return
    checkedAt = now
    const problems = (isMutual ? certificateProblems : dateProblems)(served, now, node)
    yield* warnOfProblems(material, problems, () => address)
  })
  yield* follow
  yield* Effect.forkScoped(Effect.forever(Effect.delay(follow, renewalInterval)))
})
