import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { frameCost, initialWindow } from "../../../protocol/channel/sendWindow.ts"
import type { SpanContext } from "../../../protocol/wire/linkFrames.ts"
import type { Mailbox } from "./mailboxes.ts"
import type { CreditSource } from "../link/incomingChannels.ts"

/** Delivers messages of this node to itself. The sender waits while the unread messages exceed the initial credit of a link. */
export const makeSelfDelivery = (
  mailbox: Pick<Mailbox, "push" | "wake">,
  self: string
): ((batch: ReadonlyArray<Uint8Array>, span: SpanContext | undefined) => Effect.Effect<void>) => {
  const room = Latch.makeUnsafe(true)
  let held = 0
  const origin: CreditSource = {
    release: (cost) => {
      held -= cost
      if (held < initialWindow) room.openUnsafe()
    }
  }
  const push = (bytes: Uint8Array, span: SpanContext | undefined): void => {
    held += bytes.length + frameCost
    if (held >= initialWindow) room.closeUnsafe()
    mailbox.push(self, bytes, origin, span)
  }
  const deliver = (batch: ReadonlyArray<Uint8Array>, span: SpanContext | undefined): Effect.Effect<void> =>
    Effect.suspend(() => {
      if (held >= initialWindow) return Effect.andThen(room.await, deliver(batch, span))
      return Effect.sync(() => {
        for (const bytes of batch) push(bytes, span)
        mailbox.wake()
      })
    })
  return deliver
}
