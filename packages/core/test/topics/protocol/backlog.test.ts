import { expect, it } from "vitest"
import { Backlog } from "../../../src/topics/protocol/backlog.ts"

it("replaces the unread items of a backlog by one gap for each publisher", () => {
  const backlog = new Backlog(10_000)
  for (const from of ["read", "b", "a", "b"]) backlog.push({ from, payload: "1" })
  backlog.push({ from: "c", payload: undefined })
  backlog.shift()
  expect([backlog.size, [...backlog.publishers]]).toEqual([4, ["b", "a", "c"]])
  expect([backlog.discard(), backlog.size, backlog.shift()]).toEqual([3, 3, { from: "b", payload: undefined }])
})
