import { describe, expect, it } from "vitest"
import { serverOfKey } from "../../../src/calls/protocol/rendezvous.ts"

const servers = ["node@a", "node@b", "node@c"]

const keys = Array.from({ length: 3_000 }, (_, index) => `room:${index}`)

describe("serverOfKey", () => {
  it("maps fixed keys to fixed servers, so that all releases agree", () => {
    const hosts = keys.slice(0, 24).map((key) => serverOfKey(key, servers)?.at(-1))
    expect(hosts.join("")).toBe("bbaabbacacababacaccaaacc")
    expect(serverOfKey("é😀", servers)).toBe("node@b")
  })

  it("gives each server its share of the keys", () => {
    for (const server of servers) {
      expect(keys.filter((key) => serverOfKey(key, servers) === server).length).toBeGreaterThan(900)
    }
  })

  it("moves only the keys of a server that has gone", () => {
    const kept = keys.filter((key) => serverOfKey(key, servers) !== "node@b")
    expect(kept.map((key) => serverOfKey(key, ["node@a", "node@c"]))).toEqual(
      kept.map((key) => serverOfKey(key, servers))
    )
  })

  it("takes the first of two servers whose names have the same hash", () => {
    expect(serverOfKey("room:7", ["costarring", "liquid"])).toBe("costarring")
  })

  it("finds none without servers", () => {
    expect(serverOfKey("room:7", [])).toBeUndefined()
  })
})
