import { expect, it } from "vitest"
import { isAppChannel } from "../../../src/protocol/wire/ownChannels.ts"

it("counts every channel as the app's, apart from those of calls, caches, presences and topics", () => {
  const own = ["gc/calls", "gc/calls/answers", "gc/cache", "gc/presence/online", "gc/topics/chat"]
  expect([...own, "orders", "gc/other"].filter(isAppChannel)).toEqual(["orders", "gc/other"])
})
