import * as Effect from "effect/Effect"
import { expect, it } from "vitest"
import { Port } from "../../src/calls/internal/port.ts"
import { Mailboxes } from "../../src/cluster/internal/channel/mailboxes.ts"
import { frameCost } from "../../src/protocol/channel/sendWindow.ts"

const ignore = () => {}

it("a port starts requests synchronously, and keeps the credit of those that wait during a break", async () => {
  const size = 100_000
  const mailboxes = new Mailboxes(ignore, ignore, () => false)
  const started: Array<number> = []
  // Each handler takes two seconds.
  const now = () => 2_000 * started.length
  const reading = { mailbox: mailboxes.open("requests"), holdOthers: (isHeld: boolean) => mailboxes.hold(isHeld) }
  const extension = { self: { name: "worker" }, reading, now, timing: { loggedPause: 3_000 }, fork: Effect.runFork }
  const port = new Port(extension, extension)
  port.listenWithBreaks((_, frame) => void started.push(frame[0]))
  let released = 0
  const origin = { release: (bytes: number) => (released += bytes / (size + frameCost)) }
  for (let id = 0; id < 5; id++)
    mailboxes.deliver("requests", "web", new Uint8Array(size).fill(id), origin, undefined, now)
  mailboxes.wake()
  expect({ started, released }).toEqual({ started: [0, 1], released: 2 })
  await expect
    .poll(() => ({ started, released }), { timeout: 20_000 })
    .toEqual({ started: [0, 1, 2, 3, 4], released: 5 })
})
