import { describe, expect, it } from "vitest"
import { makeRandom, type Random } from "../../../src/protocol/node/base/random.ts"
import { maxMapBytes, maxMessageBytes, measureEntry, type Value } from "../../../src/presence/protocol/entries.ts"
import { idOf } from "../../../src/presence/protocol/groups.ts"
import {
  decodeMessage,
  encodeMessage,
  encodeUpdate,
  maxParts,
  type Message,
  partRoom
} from "../../../src/presence/protocol/messages.ts"
import { announce, announcedSession, sessionFor } from "../../../src/presence/protocol/names.ts"
import { Published } from "../../../src/presence/protocol/published.ts"
import { Replica } from "../../../src/presence/protocol/replica.ts"

const below = (random: Random, bound: number): number => Math.floor(random.next() * bound)

const pieces = ["a", "7", '"', "\\", ",", "]", "\n", "\0", "é", "😀", "\ud800", "\ufeff", "__proto__"]

const textOf = (random: Random): string =>
  Array.from({ length: 1 + below(random, 5) }, () => pieces[below(random, pieces.length)]).join("")

const jsonOf = (random: Random, depth = 0): unknown => {
  const parts = () => Array.from({ length: below(random, 4) }, () => jsonOf(random, depth + 1))
  const kinds = [
    () => null,
    () => random.next() < 0.5,
    () => (random.next() - 0.5) * 10 ** below(random, 30),
    () => textOf(random),
    parts,
    () => Object.fromEntries(parts().map((part) => [textOf(random), part]))
  ]
  return kinds[below(random, depth < 3 ? 6 : 4)]?.()
}

const valueOf = (key: string, value: unknown) => measureEntry(key, JSON.stringify(value), value) as Value<unknown>

const messageOf = (random: Random): Message => {
  const from = below(random, 2) * below(random, 2 ** 47)
  const keys = Array.from({ length: below(random, 8) }, () =>
    idOf(random.next() < 0.5 ? undefined : textOf(random).slice(1), textOf(random))
  )
  const changes = new Map(keys.map((key) => [key, random.next() < 0.3 ? undefined : valueOf(key, jsonOf(random))]))
  return { session: sessionFor(below(random, 2 ** 32)), from, to: from + 1 + below(random, 2 ** 46), changes }
}

const withHead = (json: string, head = "00000007 000000000000 000000000002"): Uint8Array =>
  Buffer.concat([Buffer.from(head.replaceAll(" ", ""), "hex"), Buffer.from(json)])

const pair = () => ({ published: new Published<unknown>(7, () => {}), replica: new Replica<unknown>(7, () => {}) })
const read = (replica: Replica<unknown>, bytes: Uint8Array) => replica.read(bytes, (_, parsed) => parsed)
const fromOf = (bytes: Uint8Array): number => Buffer.from(bytes).readUIntBE(4, 6)

describe("a message of a presence", () => {
  it("has the bytes of the example in the protocol", () => {
    const changes = new Map([["user:7", valueOf("user:7", { since: 1 })]])
    expect(encodeMessage({ session: 0x2a5f01c3, from: 1, to: 2, changes })).toEqual(
      withHead('[["user:7",{"since":1}]]', "2a5f01c3 000000000001 000000000002")
    )
  })

  it("has a pair for a key in a group, and a string for any other key", () => {
    const [grouped, marked] = [idOf("shop", "ada"), idOf(undefined, idOf("shop", "ada"))]
    const changes = new Map([
      [grouped, valueOf(grouped, 1)],
      [marked, valueOf(marked, 2)],
      [idOf("", "bob"), undefined]
    ])
    expect(encodeMessage({ session: 7, from: 0, to: 2, changes })).toEqual(
      withHead(`[[["shop","ada"],1,${JSON.stringify(grouped)},2],[["","bob"]]]`)
    )
  })

  it("is decoded as it was encoded", () => {
    const random = makeRandom(1)
    for (let round = 0; round < 500; round++) {
      const message = messageOf(random)
      expect(decodeMessage(encodeMessage(message))).toStrictEqual({ ok: true, value: message })
    }
  })

  it("is accepted or refused whatever its bytes are, and an accepted one survives another encoding", () => {
    const random = makeRandom(2)
    const counts = { accepted: 0, refused: 0 }
    for (let round = 0; round < 4_000; round++) {
      const valid = encodeMessage(messageOf(random))
      const bytes = round % 4 === 0 ? valid.subarray(0, below(random, valid.length)) : valid
      const flips = round % 16 === 1 ? bytes.length : below(random, 3)
      for (let flip = 0; flip < flips; flip++) bytes[below(random, bytes.length)] = below(random, round % 2 ? 256 : 128)
      const decoded = decodeMessage(bytes)
      counts[decoded.ok ? "accepted" : "refused"]++
      if (!decoded.ok) continue
      const again = encodeMessage(decoded.value)
      const second = decodeMessage(again)
      expect(second.ok && Buffer.compare(encodeMessage(second.value), again)).toBe(0)
    }
    expect(Math.min(counts.accepted, counts.refused)).toBeGreaterThan(500)
  })

  it.for<[string, Uint8Array, RegExp]>([
    ["a short head", new Uint8Array(15), /15 bytes/],
    ["more than 1 MiB", withHead(`[[]]${" ".repeat(maxMessageBytes)}`), /between 16 and 1048576/],
    ["a state that does not advance", withHead("[[]]", "00000007 000000000002 000000000002"), /later state/],
    ["invalid UTF-8", Buffer.concat([withHead('[["'), Buffer.of(255), Buffer.from('",1]]')]), /UTF-8/],
    ["an object", withHead("{}"), /expected a list/],
    ["a key without a value", withHead('[["a"]]'), /expected a list/],
    ["four lists", withHead("[[],[],[0,1],[]]"), /expected a list/],
    ["only a head", withHead(""), /not valid UTF-8 encoded JSON/],
    ["exactly 1 MiB that is no list", withHead("{}".padEnd(maxMessageBytes - 16)), /expected a list/],
    ["removed keys that are no list", withHead('[[],"a"]'), /expected a list/],
    ["a place that is no list", withHead('[[],[],"01"]'), /expected the index/],
    ["an empty key", withHead('[["",1]]'), /keys of 1 to 256/],
    ["a key of 257 characters", withHead(`[["${"k".repeat(257)}",1]]`), /keys of 1 to 256/],
    ["a number as removed key", withHead("[[],[1]]"), /keys of 1 to 256/],
    ["a number as a group", withHead('[[[7,"a"],1]]'), /keys of 1 to 256/],
    ["an empty key in a group", withHead('[[["g",""],1]]'), /keys of 1 to 256/],
    ["more than a group and a key", withHead('[[["g","a","b"],1]]'), /keys of 1 to 256/],
    [
      "a group that makes its entry too long",
      withHead(`[[["${"g".repeat(4_087)}","a"],1]]`),
      /group's name.* 4097 char/
    ],
    ["a key that is set and removed", withHead('[["a",1],["a"]]'), /unique keys/],
    [
      "an entry of 4,097 characters",
      withHead(`[["a","${"x".repeat(4_091)}"]]`),
      /^the key and value are 4097 characters/
    ],
    ["deep nesting", withHead(`[["a",${"[".repeat(100_000)}${"]".repeat(100_000)}]]`), /too deeply|200004 characters/]
  ])("is refused with %s", ([, bytes, reason]) => {
    expect(decodeMessage(bytes)).toEqual({ ok: false, reason: expect.stringMatching(reason) as string })
  })
})

describe("the session number of a presence in a node's metadata", () => {
  it("is read only from a well-formed value of format 1", () => {
    const sessions = [0, 2 ** 32 - 3, 2 ** 32 - 1].map(sessionFor)
    expect(sessions.map(announce).map(announcedSession)).toEqual([1, 2 ** 32 - 2, 2])
    for (const value of [undefined, "", "1", "2 7", "1 0", "1 7.5", "1 07", "1 7 8", "1 4294967295"]) {
      expect(announcedSession(value)).toBeUndefined()
    }
  })
})

describe("the replica of a member's presence entries", () => {
  it("equals the member's entries after each message, however far it was behind", () => {
    const random = makeRandom(3)
    const { published, replica } = pair()
    let state = 0
    const kinds = new Set<boolean>()
    for (let round = 0; round < 60; round++) {
      for (let writes = below(random, round % 10 === 9 ? 6_000 : 30); writes >= 0; writes--) {
        const key = idOf([undefined, "", "é"][below(random, 3)], `é${below(random, 14)}`)
        published.entries.set(key, random.next() < 0.3 ? undefined : valueOf(key, [writes, textOf(random)]))
      }
      if (published.state === state) continue
      const [message] = published.since(state) as [Uint8Array]
      if (round > 0) kinds.add(fromOf(message) === 0)
      expect(read(replica, message)).toBeUndefined()
      state = published.state
      expect(replica.entries.values.groups).toEqual(published.entries.values.groups)
      expect([replica.entries.bytes, published.entries.bytes]).toEqual(Array(2).fill(published.since(0)[0]?.length))
    }
    expect(kinds.size).toBe(2)
  })

  it("ignores messages of another session, and changes to a state that it does not have", () => {
    const { replica } = pair()
    read(replica, withHead('[["a",1]]', "00000008 000000000000 000000000002"))
    read(replica, withHead('[["a",2]]', "00000007 000000000001 000000000002"))
    expect([replica.isAwaited, replica.entries.values.size]).toEqual([true, 0])
    read(replica, withHead('[["a",3]]'))
    read(replica, withHead('[["a",4]]', "00000007 000000000003 000000000004"))
    expect(replica.entries.values.get("a")?.value).toBe(3)
  })

  it("gets the whole map if the removed keys exceed the messages that it accepts", () => {
    const published = new Published<unknown>(7, () => {})
    const { entries } = published
    const old = Array.from({ length: 2_000 }, (_, index) => `${index}`.padEnd(256, "€"))
    for (const key of old) entries.set(key, valueOf(key, 0))
    const { state } = published
    /** Replaces the old keys with large entries, one by one, and adds more until the map has this size. */
    const fillTo = (bytes: number) => {
      while (entries.bytes < bytes) {
        const key = `new${published.state}`
        entries.set(key, valueOf(key, "x".repeat(4_000)))
        for (const removed of old.splice(0, 1)) entries.set(removed, undefined)
      }
      return published.since(state).map(fromOf)
    }
    expect(fillTo(maxMapBytes - 1_000_000)).toEqual(Array(maxParts).fill(state))
    expect(new Set(fillTo(maxMapBytes - 5_000))).toEqual(new Set([0]))
  })
})

describe("the removed keys of a message", () => {
  it("must be a list", () => {
    const head = encodeMessage({ session: 7, from: 1, to: 2, changes: new Map() }).subarray(0, 16)
    const isRead = (json: string) => decodeMessage(Buffer.concat([head, Buffer.from(json)])).ok
    expect(['[[],["a"]]', '[[],"a"]'].map(isRead)).toEqual([true, false])
  })
})

describe("an update of a presence that is too large for one message", () => {
  const part = (json: string, place: string, to = 2) =>
    withHead(`[[${json}],[],[${place}]]`, `00000007 000000000000 00000000000${to}`)
  const keysAfter = (...messages: ReadonlyArray<Uint8Array>) => {
    const { replica } = pair()
    for (const message of messages) read(replica, message)
    return replica.isAwaited ? "awaited" : Array.from(replica.entries.values, ([id]) => id).join()
  }

  it("fits into the allowed parts with the largest map and entries, and is applied with the last one", () => {
    const { published, replica } = pair()
    for (let index = 0; ; index++) {
      const value = valueOf(`${index}`, "€".repeat(4_087))
      if (published.entries.bytes + value.bytes > maxMapBytes) break
      published.entries.set(`${index}`, value)
    }
    const parts = published.since(0)
    const sizes = parts.map((each) => (expect(read(replica, each)).toBeUndefined(), replica.entries.values.size))
    expect(sizes).toEqual([...Array(maxParts - 1).fill(0), published.entries.values.size])
  })

  it("is split as soon as its entries and removed keys exceed the room of a message", () => {
    const countFor = (bytes: number) => {
      const changes = new Map([
        ["a", { json: "0", bytes, value: 0 }],
        ["é", undefined],
        ["b", { json: "0", bytes: 0, value: 0 }]
      ])
      return encodeUpdate({ session: 7, from: 1, to: 2, changes }).map((each) =>
        Buffer.from(each.subarray(16)).toString()
      )
    }
    expect(countFor(partRoom - 24)).toEqual(['[["a",0,"b",0],["é"]]'])
    expect(countFor(partRoom - 23)).toEqual(['[["a",0],[],[0,2]]', '[["b",0],["é"],[1,2]]'])
  })

  it("stays within the size of a message if it is full of removed keys", () => {
    const changes = new Map(Array.from({ length: 300_000 }, (_, index) => [index.toString(36), undefined]))
    const parts = encodeUpdate({ session: 7, from: 1, to: 2, changes })
    expect(parts.map((each) => decodeMessage(each).ok)).toEqual([true, true])
  })

  it("is only continued by the next part of the same update", () => {
    const [first, second, third] = [part('"a",1', "0,3"), part('"b",1', "1,3"), part('"c",1', "2,3")]
    expect(keysAfter(first, second, third)).toBe("a,b,c")
    expect([keysAfter(second, third), keysAfter(first, third)]).toEqual(["awaited", "awaited"])
    expect(keysAfter(first, part('"x",1', "1,3", 3), part('"y",1', "1,2"), second, third)).toBe("a,b,c")
  })

  it("is forgotten when another update begins, or a message is malformed", () => {
    const [first, second] = [part('"a",1', "0,2"), part('"b",1', "1,2")]
    expect(keysAfter(first, part('"x",1', "0,2"), second)).toBe("x,b")
    expect(keysAfter(first, withHead('[["x",1]]'), second)).toBe("x")
    expect(keysAfter(first, withHead("{}"), second)).toBe("")
    expect(keysAfter(first, second, part('"x",1', "1,2"))).toBe("a,b")
  })

  it("needs a valid place in each part", () => {
    const isRead = (place: string) => decodeMessage(withHead(`[[],[],${place}]`)).ok
    expect(["[0,1]", "[16,17]"].map(isRead)).toEqual([true, true])
    const wrong = ["[0,18]", "[2,2]", "[-1,2]", "[0.5,2]", '["0",2]', "[0]", "[0,2,3]", '"ab"', "[0,2],1"]
    expect(wrong.filter(isRead)).toEqual([])
  })
})
