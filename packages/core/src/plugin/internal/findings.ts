/** Creates the findings of `gcluster doctor`, with the sentences of `Reason`. */
import type { Finding } from "../Plugin.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import { shellPath } from "../../options/internal/shellPath.ts"

/** A finding that names its step. */
export type StepFinding = Finding & { readonly step: string }

type Problem = (step: string, about: string, reason: Reason.Reason, seen?: string) => StepFinding

const problem =
  (status: Finding["status"]): Problem =>
  (step, about, reason, seen) => {
    const { detail, remedy } = Reason.explain(reason, seen)
    // A fix such as "chmod 600 FILE" gets the path that the finding is about. Names such as GC_COOKIE_FILE stay as they are.
    return {
      step,
      about,
      status,
      reason: Reason.codeOf(reason),
      detail,
      remedy: remedy.replace(/\bFILE\b/, () => shellPath(about))
    }
  }

/** Creates a finding for a check that has passed. */
export const ok = (step: string, about: string, detail: string): StepFinding => ({ step, about, status: "ok", detail })

/** Creates a finding for a failure. `seen` is what was observed, such as an address, an error code or a date. */
export const failed: Problem = problem("failed")

/** Creates a finding for a problem that doesn't keep the node from working. */
export const warning: Problem = problem("warning")

/** Creates a finding for a check that couldn't run. */
export const skipped = (step: string, about: string, detail: string): StepFinding => ({
  step,
  about,
  status: "skipped",
  detail
})
