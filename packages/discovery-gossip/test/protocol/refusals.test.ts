import { clusterTag } from "@gc/core/Discovery"
import { assert, describe, expect, it } from "vitest"
import {
  type BeaconHeader,
  decryptBeacon,
  deriveBeaconKey,
  encodeBeacon,
  maxBeaconBytes,
  openBeacon,
  readBeaconHeader
} from "../../src/internal/protocol/beacon.ts"
import { beaconLimits, BeaconReceiver } from "../../src/internal/protocol/beaconReceiver.ts"

const beacon = { name: "a@host", instance: "11".repeat(16), generation: 1, cluster: "orders", addresses: [], sentAt: 1 }
const tag = clusterTag("orders")
const plain = encodeBeacon(beacon, { clusterTag: tag, label: "", key: undefined, counter: 1n })

describe("an unencrypted gossip beacon", () => {
  it("is refused if its content is cut", () => {
    const receiver = new BeaconReceiver({ cluster: "orders", instance: "ff".repeat(16) }, [])
    expect(receiver.receive(plain.subarray(0, -1), "host", 1, 0)).toEqual({ _tag: "Refused", reason: "malformed" })
  })

  it("fits into a packet, whatever the length of its addresses", () => {
    const sizes = Array.from({ length: 140 }, (_, more) => {
      const addresses = Array.from({ length: 8 }, () => `tcp://${"h".repeat(100 + more)}:1`)
      return encodeBeacon({ ...beacon, addresses }, { clusterTag: tag, label: "", key: undefined, counter: 1n }).length
    })
    expect(Math.max(...sizes)).toBeLessThanOrEqual(maxBeaconBytes)
  })

  it("has no field for addresses if there are none, or if none fits", () => {
    const addresses = [`tcp://host:1/${"p".repeat(maxBeaconBytes)}`]
    const head = readBeaconHeader(plain, tag, 0) as BeaconHeader
    expect(plain.length - head.length).toBe(4 * 3 + "a@host".length + "orders".length + 2 * 8)
    expect(encodeBeacon({ ...beacon, addresses }, { clusterTag: tag, label: "", key: undefined, counter: 1n })).toEqual(
      plain
    )
  })

  it("has a header that can be read without the content", () => {
    const head = readBeaconHeader(plain, tag, 0) as BeaconHeader
    expect(readBeaconHeader(plain.subarray(0, head.length), tag, 0)).toEqual(head)
  })

  it("is refused if its header claims encryption", () => {
    const head = readBeaconHeader(plain, tag, 0) as BeaconHeader
    expect(openBeacon(plain, head, undefined)).toEqual(beacon)
    expect(openBeacon(plain, { ...head, suite: 1 }, undefined)).toBe("tag")
  })

  it("may fill a packet to its last byte", () => {
    const encode = (last: number) => {
      const addresses = [...Array.from({ length: 5 }, () => 200), last].map((length) => `tcp://${"h".repeat(length)}:1`)
      return encodeBeacon({ ...beacon, addresses }, { clusterTag: tag, label: "", key: undefined, counter: 1n })
    }
    const full = encode(1 + maxBeaconBytes - encode(1).length)
    expect(full).toHaveLength(maxBeaconBytes)
    expect(readBeaconHeader(full, tag, 0)).toMatchObject({ instance: beacon.instance })
  })
})

describe("a beacon of a new sender", () => {
  it("is accepted while beacons of known senders are ignored because of forgeries", () => {
    const key = new Uint8Array(32)
    const receiver = new BeaconReceiver({ cluster: "orders", instance: "ff".repeat(16) }, [{ label: "k0", key }])
    const sealed = (instance: string, counter: bigint, by = deriveBeaconKey(key, instance)) =>
      encodeBeacon({ ...beacon, instance }, { clusterTag: tag, label: "k0", key: by, counter })
    const receive = (packet: Uint8Array) => receiver.receive(packet, "host", 1, 0)
    receive(sealed(beacon.instance, 1n))
    const forged = sealed(beacon.instance, 2n, key)
    for (let count = 0; count < beaconLimits.forged; count++) receive(forged)
    expect(receive(forged)).toEqual({ _tag: "Refused", reason: "overload" })
    expect(receive(sealed("22".repeat(16), 1n))._tag).toBe("Heard")
  })
})

describe("an encrypted gossip beacon", () => {
  it("fits into a packet together with its tag", () => {
    const sizes = Array.from({ length: 140 }, (_, more) => {
      const addresses = Array.from({ length: 8 }, () => `tcp://${"h".repeat(100 + more)}:1`)
      const key = new Uint8Array(32)
      return encodeBeacon({ ...beacon, addresses }, { clusterTag: tag, label: "", key, counter: 1n }).length
    })
    expect(Math.max(...sizes)).toBeLessThanOrEqual(maxBeaconBytes)
  })

  it("can only be decrypted with the key of its sender", () => {
    const key = new Uint8Array(32).fill(1)
    const packet = encodeBeacon(beacon, { clusterTag: tag, label: "", key, counter: 1n })
    const head = readBeaconHeader(packet, tag, 1) as BeaconHeader
    expect(openBeacon(packet, head, key)).toEqual(beacon)
    expect(openBeacon(packet, head, new Uint8Array(32).fill(2))).toBe("tag")
  })
})

describe("two copies of a beacon that are decrypted at the same time", () => {
  it("are accepted only once", () => {
    const root = new Uint8Array(32).fill(7)
    const key = deriveBeaconKey(root, beacon.instance)
    const packet = encodeBeacon(beacon, { clusterTag: tag, label: "", key, counter: 1n })
    const receiver = new BeaconReceiver({ cluster: "orders", instance: "ff".repeat(16) }, [{ label: "", key: root }])
    const copies = [receiver.screen(packet, "host", 1, 0), receiver.screen(packet, "host", 1, 0)]
    const verdicts = copies.map((copy) => {
      assert(copy._tag === "Encrypted")
      const content = decryptBeacon(copy.parts, key)
      return receiver.accept(copy, content && { content, key }, 1)
    })
    expect(verdicts).toEqual([
      { _tag: "Heard", beacon, isLate: false },
      { _tag: "Refused", reason: "replay" }
    ])
  })
})
