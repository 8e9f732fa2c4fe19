import { describe, expect, it } from "vitest"
import { parseAddress } from "../../../src/protocol/wire/addresses.ts"
import { hideCredentials } from "../../../src/protocol/wire/credentials.ts"

describe("hideCredentials", () => {
  it.each([
    ["wss://ada:secret@web-1:443/gc", "wss://<redacted>@web-1:443/gc"],
    ["wss://token@web-1", "wss://<redacted>@web-1"],
    ["wss://:secret@[::1]:443", "wss://<redacted>@[::1]:443"],
    ["wss://ada:s/e?c#r@e t@web-1", "wss://<redacted>@web-1"],
    ["ada:secret@web-1:443", "<redacted>@web-1:443"],
    ["tcp://web-1:1,wss://ada:secret@web-2", "tcp://web-1:1,wss://<redacted>@web-2"]
  ])("turns %s into %s", (text, hidden) => expect(hideCredentials(text)).toBe(hidden))

  it.each([
    "b@web-1:4370",
    '{"name":"b@web-1"}',
    "b@web-1:4370,c@web-2:4370",
    "web-1:4370,c@web-2",
    "tcp://web-1:4370 c@web-2",
    "wss://web-1/@shop",
    "wss://[::1]:443/@shop"
  ])("leaves %s as it is", (text) => expect(hideCredentials(text)).toBe(text))
})

describe("parseAddress", () => {
  it("rejects a user name for the same reason with and without a password", () => {
    expect(parseAddress("wss://ada:secret@web-1:443")).toEqual(parseAddress("wss://ada@web-1:443"))
  })
})
