import type { Member } from "@gc/core/Member"
import type { NodeName } from "@gc/core/NodeName"
import { expect, it } from "vitest"
import { recordOfMember, tableOf } from "../src/internal/print/printMembers.ts"

const member: Member = {
  name: "web@10.0.0.7" as NodeName,
  instance: "0".repeat(32),
  generation: 0,
  addresses: [],
  metadata: { zone: "a", "call.price": "3", "call.stock": "3", "presence.online": "1 77" },
  state: "alive",
  self: false,
  appVersion: "2.0"
}

it("gcluster members summarises gc's own metadata and shows the app's version, and --json has every entry", () => {
  expect(tableOf([member])[1]).toMatch(/ zone=a \(app 2\.0, 2 names, 1 presence\)$/)
  expect(recordOfMember(member)).toMatchObject({ metadata: member.metadata, appVersion: "2.0" })
})

it("gcluster members cuts nothing off in a terminal that reports a width of 0", () => {
  expect(tableOf([member], 0)).toEqual(tableOf([member], 1_000))
})
