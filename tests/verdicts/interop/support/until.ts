import { until as untilHolds } from "@gc/harness/until"
import type * as Effect from "effect/Effect"

/** Like the harness's `until`, but patient enough for leases and the page's rounds, and cheap enough for many rows at once. */
export const until = (
  what: string,
  condition: () => boolean | Effect.Effect<boolean>,
  details: () => unknown = () => ""
): Effect.Effect<void> => untilHolds(what, condition, { details, interval: "200 millis", timeout: "60 seconds" })
