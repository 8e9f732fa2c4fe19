import { expect, it } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

it("a member has the appVersion that it was configured with", async () => {
  const a = await joinTest({ ...settings("a"), appVersion: "1.0" })
  const b = await joinTest(settings("b", [a]))
  await b.awaitMembers(2)
  expect([a.self, ...b.members].map(({ appVersion }) => appVersion)).toEqual(["1.0", undefined, "1.0"])
})
