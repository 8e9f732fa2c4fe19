import type { DiscoveryError } from "@gc/core/Discovery"
import { Reason } from "@gc/core/unstable/Errors"
import type { Expires } from "./reports.ts"
import type { FailingSource } from "./update.ts"

/** While nodes are visible, a source is only mentioned once it has been failing for this many milliseconds. */
const minOutage = 30_000

/** The sources of the server's own discovery whose latest lookup has failed. */
export class FailedLookups {
  readonly #failing = new Map<string, FailingSource>()

  onFailure(source: string, { code = "", reason }: DiscoveryError, at: number): void {
    const own = "remedy" in reason ? reason.remedy : undefined
    const remedy = own ?? (Reason.isReason(code) ? Reason.explain(code).remedy : "run gcluster doctor to find out why")
    // The error may end with its fix, which the page shows on a line of its own.
    const why = reason.message.replaceAll(Reason.inOneLine({ detail: "", remedy }), "")
    this.#failing.set(source, { source, since: this.#failing.get(source)?.since ?? at, why, remedy })
  }

  onSuccess(source: string): void {
    this.#failing.delete(source)
  }

  clear(): void {
    this.#failing.clear()
  }

  /** Returns the sources to show. If the server has looked for nodes in vain, any failure may be the reason. */
  current(hasFoundNothing: boolean, expires: Expires): ReadonlyArray<FailingSource> {
    return [...this.#failing.values()].filter(({ since }) => hasFoundNothing || expires(since + minOutage))
  }
}
