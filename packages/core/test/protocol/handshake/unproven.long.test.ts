import { assert, describe, it } from "@effect/vitest"
import { networkOf } from "../../../src/protocol/wire/hosts.ts"
import { makesRoom, type Unproven, UnprovenConnections } from "../../../src/protocol/handshake/unproven.ts"

const one = (host: string | undefined, progress: number, heardAt: number): Unproven => ({ host, progress, heardAt })

/** A table with one connection, followed by ten thousand new ones. */
const filled = (first: Unproven, next: (now: number) => Unproven): UnprovenConnections<Unproven> => {
  const table = new UnprovenConnections()
  table.add(first)
  for (let now = 1; now < 10_000; now++) table.add(next(now))
  return table
}

describe("a listener that evicts an unauthenticated connection to make room", () => {
  it("evicts nothing when no connection is pending", () => {
    assert.isUndefined(makesRoom([]))
  })

  const rules: ReadonlyArray<readonly [what: string, waiting: ReadonlyArray<Unproven>, index: number]> = [
    ["the one with the longest silence", [one("a", 0, 7), one("a", 0, 5), one("a", 0, 6)], 1],
    ["the first of two with equal silence", [one("a", 0, 5), one("a", 0, 5)], 0],
    ["one with less progress, although it was active last", [one("a", 1, 1), one("a", 0, 9), one("a", 2, 0)], 1],
    [
      "one of the host with the most connections, although it has more progress",
      [one("a", 0, 1), one("b", 1, 9), one("b", 1, 8)],
      2
    ],
    ["one of any host if all have the same number", [one("a", 1, 1), one("b", 0, 9), one("c", 1, 0)], 1],
    [
      "one of the /48 with the most connections",
      [one("2001:db8:1:1::1", 1, 8), one("2001:db8:1:2::1", 1, 9), one("c", 0, 0)],
      0
    ],
    [
      "one of the /64 with the most connections in that /48",
      [one("2001:db8:1:1::1", 0, 1), one("2001:db8:1:2::1", 1, 9), one("2001:db8:1:2::2", 1, 8), one("c", 0, 0)],
      2
    ],
    [
      "one of a /64, whatever the rest of the address is",
      [one("2001:db8::1", 1, 9), one("2001:db8::ffff:2", 1, 8), one("c", 0, 0)],
      1
    ],
    ["one without a known host, if most are such", [one(undefined, 0, 9), one("a", 0, 1), one(undefined, 0, 8)], 2]
  ]
  for (const [what, waiting, index] of rules) {
    it(`evicts ${what}`, () => assert.strictEqual(makesRoom(waiting), waiting[index]))
  }

  it("keeps one that has sent its first message, during a silent flood from the same host", () => {
    const patient = one("a", 1, 0)
    const table = filled(patient, (now) => one("a", 0, now))
    assert.isTrue(table.has(patient))
  })

  it("keeps the only one of a host, during a flood from three others with the same progress", () => {
    const alone = one("b", 1, 0)
    const table = filled(alone, (now) => one(`a${now % 3}`, 1, now))
    assert.isTrue(table.has(alone))
  })

  it("keeps the only one of a host, during a flood from many /64 networks of one site", () => {
    const alone = one("b", 0, 0)
    const table = filled(alone, (now) => one(`2001:db8:0:${(now % 256).toString(16)}::1`, 1, now))
    assert.isTrue(table.has(alone))
  })
})

describe("unauthenticated connections", () => {
  it("are limited to 64, and never displace the new one", () => {
    const connections = new UnprovenConnections()
    const all = Array.from({ length: 64 }, (_, index) => one(`h${index}`, 1, index))
    for (const each of all) assert.isUndefined(connections.add(each))
    assert.isTrue(connections.isFull)
    const newcomer = one("late", 0, 99)
    assert.strictEqual(connections.add(newcomer), all[0])
    assert.isTrue(connections.has(newcomer))
    assert.lengthOf([...connections], 64)
  })

  it("free their place when they end, once", () => {
    const connections = new UnprovenConnections({ max: 1 })
    const first = one("a", 0, 0)
    connections.add(first)
    assert.isTrue(connections.delete(first))
    assert.isFalse(connections.delete(first))
    assert.isUndefined(connections.add(one("b", 0, 1)))
  })

  it("are limited for each host, except this machine and unknown hosts", () => {
    const connections = new UnprovenConnections({ maxPerHost: 2 })
    for (const host of ["10.0.0.7", "127.0.0.1", undefined]) {
      connections.add(one(host, 0, 0))
      assert.isFalse(connections.isCrowded(host))
      connections.add(one(host, 0, 0))
    }
    assert.deepStrictEqual(
      ["10.0.0.7", "10.0.0.8", "127.0.0.1", undefined].map((host) => connections.isCrowded(host)),
      [true, false, false, false]
    )
  })
})

describe("networkOf", () => {
  const same: ReadonlyArray<readonly [string, string]> = [
    ["2001:db8:0:1::1", "2001:DB8:0:1:ffff::2"],
    ["10.0.0.7", "::ffff:10.0.0.7"],
    ["Rosa.example", "rosa.example"]
  ]
  const different: ReadonlyArray<readonly [string, string]> = [
    ["2001:db8:0:1::1", "2001:db8:0:2::1"],
    ["127.0.0.1", "127.0.0.2"],
    ["rosa", "emma"],
    ["::1", "0.0.0.0"]
  ]
  it("returns an IPv4 address, a /64, or a name", () => {
    for (const [left, right] of same) assert.strictEqual(networkOf(left), networkOf(right))
    for (const [left, right] of different) assert.notStrictEqual(networkOf(left), networkOf(right))
  })
})
