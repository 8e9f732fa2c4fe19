import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import { describe, expect, it } from "vitest"

describe("summarise", () => {
  it("counts the entries of gc, and keeps those of the app", () => {
    const metadata = {
      "call.price": "3",
      "rpc.stock": "2",
      "presence.online": "1 77",
      "oldest.mail": "1798262300120 idle",
      "passed.mail": "1798262300120",
      "call.centre": "north",
      zone: "1a"
    }
    expect(OwnEntries.summarise(metadata)).toEqual({
      counts: ["2 names", "1 presence", "1 leader or schedule"],
      entries: [
        ["call.centre", "north"],
        ["zone", "1a"]
      ]
    })
  })

  it("mentions the packages whose entries it leaves out", () => {
    const metadata = {
      "effect-cluster.runner": "7",
      "effect-cluster.shards": "300 default",
      "socket.io": "1",
      "socket.io.relay": "Zk3-a_9Q"
    }
    expect(OwnEntries.summarise(metadata)).toEqual({ counts: ["entities", "socket.io"], entries: [] })
  })

  it('says "more than 2 names" if a node announces two names and a list of further ones', () => {
    const summary = OwnEntries.summarise({ "call.a": "3", "call.b": "3", "gc.names": "2 00000000" })
    expect(summary).toEqual({ counts: ["more than 2 names"], entries: [] })
  })
})
