import { explain, type Explanation } from "@gc/core/Diagnostics"
import type { ResolveError } from "../ResolveError.ts"
import { reasons } from "./reasons.ts"
import { reasonOfRcode } from "./resolver/reasonOfRcode.ts"

/** Returns the problem behind a failed query, and what was observed. */
export const explainFailure = ({ reason }: ResolveError): readonly [problem: Explanation, seen: string] => {
  switch (reason._tag) {
    case "ServerFailure":
      return [explain(reasonOfRcode(reason.rcode) ?? reasons.server_failed), reason.rcode]
    case "ServerUnreachable":
      return [reasons.dns_not_running, reason.code]
    case "NoAnswer":
      return [reasons.dns_silent, `no response within ${reason.millis} ms`]
    default:
      return [reasons.server_failed, reason.message]
  }
}
