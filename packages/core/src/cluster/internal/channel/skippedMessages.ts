import * as Effect from "effect/Effect"
import { logSafely } from "../../../safeguards/internal/logLines.ts"
import { oneLine, printable } from "../../../safeguards/internal/printable.ts"
import type { FeatureNode } from "../extension/privateParts.ts"
import { undecodableCounter } from "./channelMetrics.ts"

/** A warning is logged for the first message that does not decode, and then once per this many. */
const warnEvery = 1_000

const warning = "skipped a message that does not match the channel's schema; use the same schema on all nodes"

/** Reports one message that a channel skips, given its sender and the reason why it does not decode. */
export type ReportSkipped = (from: string, detail: string) => Effect.Effect<void>

/** Returns a function that counts every skipped message of a channel, and warns about some of them. */
export const skipReporter = (node: FeatureNode, name: string): Effect.Effect<ReportSkipped> =>
  Effect.map(undecodableCounter(node, name), (count) => {
    const channel = printable(name)
    let skipped = 0
    return (from, why) =>
      skipped++ % warnEvery === 0
        ? Effect.andThen(
            count,
            Effect.annotateLogs(logSafely("Warn", warning), { channel, from, detail: oneLine(why) })
          )
        : count
  })
