/**
 * The delays between attempts. This module also runs in a browser. Only gc's own packages may use it.
 *
 * @since 0.6.0
 */
export { type Delays, doublingDelay, restartDelays } from "../safeguards/internal/doublingDelay.ts"
