import { assert, describe, it } from "@effect/vitest"
import { checkPeer } from "../../../src/protocol/handshake/checkPeer.ts"
import { codes } from "../../../src/protocol/handshake/decisions.ts"
import { capabilities, type Identity } from "../../../src/protocol/wire/identity.ts"
import { alice, bob } from "./handshakePair.ts"

const now = 1_750_000_100_000
const day = 86_400_000

describe("checkPeer", () => {
  it("accepts a peer without a fault, on both sides", () => {
    assert.strictEqual(checkPeer(alice, bob, now), 0)
    assert.strictEqual(checkPeer(bob, alice, now), 0)
    assert.strictEqual(checkPeer(bob, { ...alice, dialed: "" }, now), 0)
    assert.strictEqual(checkPeer({ ...bob, name: "b@rosa" }, { ...alice, dialed: "b@rosa." }, now), 0)
  })

  const refused: ReadonlyArray<readonly [what: string, change: Partial<Identity>, code: number]> = [
    ["another cluster", { cluster: "billing" }, codes.cluster_mismatch],
    ["the node's own instance", { instance: bob.instance }, codes.self_connect],
    ["a dialer that expected another name", { dialed: "c@10.0.0.2" }, codes.name_mismatch],
    ["an invalid name", { name: "a" }, codes.malformed],
    ["a name that is not canonical", { name: "a@ROSA" }, codes.malformed],
    ["an invalid address", { addresses: ["tcp://h"] }, codes.malformed],
    ["a generation too far ahead", { generation: now + day + 1 }, codes.malformed],
    ["a generation that is not an integer", { generation: Number.NaN }, codes.malformed],
    ["a negative generation", { generation: -1 }, codes.malformed],
    ["a required capability that the node lacks", { required: 1n << 40n }, codes.capability_missing]
  ]

  it.for(refused)("refuses %s", ([, change, code]) => {
    assert.strictEqual(checkPeer(bob, { ...alice, ...change }, now), code)
  })

  it("refuses an answer from another node than the dialed one", () => {
    assert.strictEqual(checkPeer(alice, { ...bob, name: "c@10.0.0.2" }, now), codes.name_mismatch)
  })

  it("accepts a peer that requires capabilities which this node has", () => {
    assert.strictEqual(checkPeer(bob, { ...alice, required: 6n }, now), 0)
  })

  it.for([1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15, 16])(
    "refuses a member without bit %i of the baseline",
    (bit) => {
      const peer = { ...alice, capabilities: alice.capabilities & ~(1n << BigInt(bit)) }
      assert.strictEqual(checkPeer(bob, peer, now), codes.capability_missing)
    }
  )

  it("accepts an observer without the baseline, and a member with bits of a later version", () => {
    assert.strictEqual(checkPeer(bob, { ...alice, capabilities: capabilities.observer }, now), 0)
    assert.strictEqual(checkPeer(bob, { ...alice, capabilities: alice.capabilities | (1n << 40n) }, now), 0)
  })

  it("accepts a generation 24 hours ahead", () => {
    assert.strictEqual(checkPeer(bob, { ...alice, generation: now + day }, now), 0)
  })

  it("returns self_connect, not name_mismatch, if a node has dialed itself by another name", () => {
    assert.strictEqual(checkPeer(alice, { ...bob, instance: alice.instance, name: "x@h" }, now), codes.self_connect)
  })
})
