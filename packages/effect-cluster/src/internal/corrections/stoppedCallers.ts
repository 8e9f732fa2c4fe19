/**
 * Effect keeps the persisted messages of a stopping process, but it only notices the stop once its layers close. A signal
 * interrupts the callers before that, so every deploy cancels the messages that they are waiting for. The node knows
 * about the signal, so this asks it.
 */
import { withoutCancellations } from "./cancellations.ts"
import type { Correction } from "./correction.ts"

export const stoppedCallers: Correction = ({ cluster }) =>
  withoutCancellations(() => cluster.unstableHandle().shutdown.isStopping)
