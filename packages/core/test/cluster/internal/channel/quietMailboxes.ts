import { Mailboxes } from "../../../../src/cluster/internal/channel/mailboxes.ts"
import type { NodeName } from "../../../../src/nodes/NodeName.ts"

/** Returns the mailboxes of a node that logs nothing. */
export const quietMailboxes = (): Mailboxes =>
  new Mailboxes({
    now: () => 0,
    isStopping: () => false,
    onUnread: () => true,
    onDropped: () => {},
    gapSince: (member, since) => ({ member: member as NodeName, since }),
    onGap: () => {}
  })
