import * as Reason from "@gc/core/Reason"

/** The steps of an examination, in the order in which they are taken. */
export type Step =
  | "configuration"
  | "cookie"
  | "tls"
  | "listen"
  | "advertise"
  | "running"
  | "discovery"
  | "dns"
  | "multicast"
  | "epmd"
  | "peer"
  | "names"

/** `warning`: a risk, but nothing has failed. `skipped`: not checked, for a reason that another finding has. */
export type Status = "ok" | "warning" | "failed" | "skipped"

/** The result of one check. */
export interface Finding {
  readonly step: Step
  /** The file, address, source or peer that was checked. */
  readonly about: string
  readonly status: Status
  /** The reason as a word for programs, such as `wrong_cookie`. Absent if nothing is wrong. */
  readonly reason?: string
  /** What was found. */
  readonly detail: string
  /** What to do. */
  readonly remedy?: string
}

export const ok = (step: Step, about: string, detail: string): Finding => ({ step, about, status: "ok", detail })

const problem =
  (status: Status) =>
  (step: Step, about: string, reason: Reason.Reason, seen?: string): Finding => {
    const { detail, remedy } = Reason.explain(reason, seen)
    // In a command for a file, the file is the subject of the finding. Names such as GC_COOKIE_FILE stay as they are.
    return {
      step,
      about,
      status,
      reason: Reason.codeOf(reason),
      detail,
      remedy: remedy.replace(/\bFILE\b/, () => about)
    }
  }

/** Creates a finding for a failure. `seen` is what was observed: an address, an error code, a date. */
export const failed = problem("failed")

/** Creates a finding for a risk. */
export const warning = problem("warning")

export const skipped = (step: Step, about: string, detail: string): Finding => ({
  step,
  about,
  status: "skipped",
  detail
})
