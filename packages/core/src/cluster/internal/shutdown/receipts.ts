import type { Link } from "../link/link.ts"
import type { Engine } from "../node/engine.ts"
import { awaitingMessages } from "./unsent.ts"

/** Tells each link what to report with its LEAVE, so that a member gets a gap if any message to or from it was lost. */
export const prepareReceipts = (engine: Engine): void => {
  const { links, mailboxes } = engine
  const unsent = awaitingMessages(engine)
  const { hasReadChannels, intakes } = mailboxes
  mailboxes.noteUnread()
  for (const name of links.reachableNames) {
    const hasLoss = intakes.hasLost(name) || unsent.includes(name)
    if (hasLoss || hasReadChannels) (links.linkTo(name) as Link).prepareReceipt(hasLoss)
  }
}
