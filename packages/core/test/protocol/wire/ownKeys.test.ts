import { describe, expect, it } from "vitest"
import { ownKeys } from "../../../src/observer/internal/ownEntries.ts"
import { isEntryOf, isStopping, keysOfKind, ownValue } from "../../../src/protocol/wire/ownKeys.ts"

describe("the table of gc's metadata keys", () => {
  it.each([
    ["procedure", "call.price", "3"],
    ["group", "rpc.shop", "1"],
    ["nameList", "gc.names", "2 0000000a"],
    ["presence", "presence.online", "1 2224574131"],
    ["topics", "topics.news", "1"],
    ["job", "oldest.mail", "1798262300120 runs"],
    ["mark", "passed.mail", "1798262300120"],
    ["deaths", "deaths.mail", "2 1798262300120 wait"],
    ["runner", "effect-cluster.runner", "12"],
    ["shards", "effect-cluster.shards", "300 default"],
    ["socketIo", "socket.io", "1"],
    ["socketIoRelay", "socket.io.relay", "Zk3-a_9Q"]
  ])("recognises the kind %s in %s=%s, but leaves the same key with other values to the app", (name, key, value) => {
    const kindsOf = (given: string) =>
      Object.entries(ownKeys).flatMap(([each, kind]) => (isEntryOf(kind, key, given) ? [each] : []))
    expect(kindsOf(value)).toEqual([name])
    expect(["north", "1st floor", "room 1", ""].flatMap(kindsOf)).toEqual([])
  })

  it("reads gc's entries, and skips those of the app", () => {
    const metadata = { "call.price": "3", "call.centre": "north", "call.limit": "100", zone: "3" }
    expect(keysOfKind(metadata, ownKeys.procedure)).toEqual(["call.price"])
    expect(["price", "centre", "stock"].map((name) => ownValue(metadata, ownKeys.procedure, name))).toEqual([
      "3",
      undefined,
      undefined
    ])
    expect(ownValue({ "gc.names": "2 00000000" }, ownKeys.nameList)).toBe("2 00000000")
  })
})

it("a member is only stopping if its entry has gc's value", () => {
  const values = [{ "gc.stopping": "1" }, { "gc.stopping": "soon" }, {}]
  expect(values.map((metadata) => isStopping(metadata))).toEqual([true, false, false])
})
