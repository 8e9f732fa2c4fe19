/**
 * Lists the corrections by what they guard.
 *
 * Each correction wraps those before it, so the first is the closest to Effect's services. A later one sees a call first and its result
 * last, while an earlier one's wrapper of a setup runs first. `test/groups.test.ts` has the rules for this order, each with its reason.
 */
import { crashingWork } from "../crashes/crashingWork.ts"
import { lostCalls } from "../crashes/lostCalls.ts"
import { abandonedCalls } from "./abandonedCalls.ts"
import { backlogs } from "./backlogs.ts"
import { brokenIds } from "./brokenIds.ts"
import { cancelledMessages } from "./cancelledMessages.ts"
import type { Correction } from "./correction.ts"
import { circularCalls } from "./circularCalls.ts"
import { deadReaders } from "./deadReaders.ts"
import { discardedErrors } from "./discardedErrors.ts"
import { earlyReplies } from "./earlyReplies.ts"
import { earlyWakes } from "./earlyWakes.ts"
import { failedReads } from "./failedReads.ts"
import { failedSingletons } from "./failedSingletons.ts"
import { faultyVersions } from "./faultyVersions.ts"
import { firstMessages } from "./firstMessages.ts"
import { fullNode } from "./fullNode.ts"
import { hiddenInterrupts } from "./hiddenInterrupts.ts"
import { invisibleMessages } from "./invisibleMessages.ts"
import { lateAnswers } from "./lateAnswers.ts"
import { lateChildren } from "./lateChildren.ts"
import { loadingEntities } from "./loadingEntities.ts"
import { lostAcks } from "./lostAcks.ts"
import { missingTypes } from "./missingTypes.ts"
import { movedCalls } from "./movedCalls.ts"
import { movedReaders } from "./movedReaders.ts"
import { overlappingCopies } from "./overlappingCopies.ts"
import { refusedCalls } from "./refusedCalls.ts"
import { refusedFinalizers } from "./refusedFinalizers.ts"
import { repeatedNames } from "./repeatedNames.ts"
import { sharedResults } from "./sharedResults.ts"
import { skippedCompensations } from "./skippedCompensations.ts"
import { staleClaims } from "./staleClaims.ts"
import { startingEntities } from "./startingEntities.ts"
import { storedNulls } from "./storedNulls.ts"
import { stuckWakes } from "./stuckWakes.ts"
import { throwingCalls } from "./throwingCalls.ts"
import { unreadableMessages } from "./unreadableMessages.ts"
import { unsavedItems } from "./unsavedItems.ts"

export const groups: Readonly<Record<string, ReadonlyArray<Correction>>> = {
  /** Work that fails or ends its process doesn't take other work with it. */
  crashes: [crashingWork, lostCalls, failedSingletons],
  /** Every stored message is read, and waits if this node can't handle it. */
  reads: [staleClaims, backlogs, unreadableMessages, fullNode, missingTypes],
  /** A persisted stream delivers every item, and ends once its reader has gone. */
  streams: [unsavedItems, lostAcks, hiddenInterrupts, movedReaders, deadReaders, earlyReplies],
  /** A persisted message wakes its receiver, and its outcome reaches somebody. */
  messages: [discardedErrors, earlyWakes, invisibleMessages, cancelledMessages, firstMessages],
  /** An ordinary call has the same outcome wherever its entity is, even if that moves. */
  calls: [sharedResults, movedCalls, abandonedCalls, circularCalls, brokenIds],
  /** A workflow ends in one way, with all its compensations. */
  workflows: [
    faultyVersions,
    lateAnswers,
    skippedCompensations,
    failedReads,
    refusedFinalizers,
    lateChildren,
    stuckWakes,
    refusedCalls,
    repeatedNames,
    storedNulls
  ],
  /** An entity has one copy at a time, whose setup and handlers hold up no other entity. */
  entities: [loadingEntities, startingEntities, overlappingCopies, throwingCalls]
}
