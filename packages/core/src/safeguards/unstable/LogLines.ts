/**
 * What the log lines of all of gc's packages have in common. Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
export { logCause, logSafely, MemberLevel, tamed } from "../internal/logLines.ts"
