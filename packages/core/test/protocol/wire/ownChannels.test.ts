import { expect, it } from "vitest"
import { isAppChannel } from "../../../src/protocol/wire/ownChannels.ts"

it("counts every channel as the app's, apart from those with gc's prefix", () => {
  const own = ["gc/calls", "gc/calls/answers", "gc/cache", "gc/presence/online", "gc/topics/chat", "gc/acme.limits"]
  expect([...own, "orders", "gc", "my/gc/x"].filter(isAppChannel)).toEqual(["orders", "gc", "my/gc/x"])
})
