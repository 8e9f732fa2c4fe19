import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, it } from "vitest"
import { countedEvents } from "../../../../src/cluster/internal/node/countedEvents.ts"
import type { DiscardCause } from "../../../../src/cluster/internal/node/reporting.ts"
import type { FailureReason } from "../../../../src/calls/protocol/call.ts"
import { refusals } from "../../../../src/protocol/handshake/decisions.ts"
import type { DialFailure, MemberEvent } from "../../../../src/protocol/node/base/inputsAndOutputs.ts"

const failures: Record<DialFailure, 0> = { failed: 0, refused: 0, reset: 0, starved: 0 }

const calls: Record<FailureReason | "timeout", 0> = {
  busy: 0,
  down: 0,
  left: 0,
  lost: 0,
  notSent: 0,
  notServed: 0,
  silent: 0,
  stopped: 0,
  timeout: 0,
  unreadable: 0,
  unsendable: 0
}

const discards: Record<DiscardCause, 0> = { invalid: 0, stale: 0, unclaimed: 0, unsent: 0 }

const tags: Record<MemberEvent["_tag"], 0> = {
  Down: 0,
  Left: 0,
  NameConflict: 0,
  Reachable: 0,
  Recovered: 0,
  Removed: 0,
  Suspected: 0,
  Unreachable: 0,
  Up: 0,
  Updated: 0
}

it("countedEvents lists exactly the events that the sources count, so that each series begins at 0", () => {
  const sources = globSync(join(import.meta.dirname, "../../../../src/**/*.ts")).map((file) =>
    readFileSync(file, "utf8")
  )
  const literals = [...sources.join().matchAll(/(?:metrics\.add\(|\bcount\(state, )"(\w+)"/g)].map(([, event]) => event)
  const dials = Object.keys({ ...failures, ...refusals }).map((outcome) => `dials_${outcome}`)
  const events = Object.keys(tags).map((tag) => `events_${tag}`)
  const failedCalls = Object.keys(calls).map((reason) => `calls_${reason}`)
  const discarded = Object.keys(discards).map((cause) => `messages_${cause}`)
  expect(new Set(countedEvents)).toEqual(new Set([...literals, ...dials, ...events, ...failedCalls, ...discarded]))
})
