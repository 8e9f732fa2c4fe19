import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import { ClusterError, OptionInvalid } from "../../../errors/ClusterError.ts"
import { trimText } from "../../../options/internal/freeText.ts"
import { show } from "../../../options/internal/optionValues.ts"
import { options as described } from "./clusterOptions.ts"
import { withoutCookie } from "./cookieText.ts"
import { readGiven } from "./readOptions.ts"
import { readVariable } from "./variables.ts"

/**
 * Fails if `GC_CLUSTER` names another cluster than the options do. Ignoring the variable would let a preview join
 * production, whose cookie it reads from `GC_COOKIE`. Obeying it would override the app's code.
 */
export const checkClusterVariable = Effect.fnUntraced(function* (options: unknown) {
  const text = Result.getOrUndefined(yield* Effect.result(readVariable("GC_CLUSTER")))
  if (text === undefined) return
  const { cluster } = yield* readGiven(described, options)
  const named = trimText(text).normalize()
  if (named === cluster.normalize()) return
  const expected = `the name in GC_CLUSTER, which is ${withoutCookie(show(named))}; pass that name or unset the variable, or use Cluster.make for a second cluster`
  return yield* new ClusterError({ reason: new OptionInvalid({ key: "cluster", value: show(cluster), expected }) })
})
