/**
 * The parts of byte channels with which `@gc/node` sends and reads without a fiber or a copy.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export { withoutCopy } from "../cluster/internal/channel/byteChannel.ts"
export type { Consumer } from "../cluster/internal/channel/intakes.ts"
export type { OpenChannel } from "../cluster/internal/channel/mailboxes.ts"
export { type ReportSkipped, skipReporter } from "../cluster/internal/channel/skippedMessages.ts"
export { unclaimedLifetime } from "../cluster/internal/channel/unclaimedChannels.ts"
export { offer } from "../cluster/internal/channel/withoutFibers.ts"
