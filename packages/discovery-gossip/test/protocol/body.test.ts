import { describe, expect, it } from "vitest"
import { type BeaconHeader, decodeBeaconBody } from "../../src/internal/protocol/beacon.ts"

const header: BeaconHeader = { suite: 0, label: "", instance: "11".repeat(16), counter: 1n, length: 0 }

const field = (type: number, value: string | Buffer): Buffer =>
  Buffer.concat([Buffer.of(type, value.length >> 8, value.length), Buffer.from(value)])

const number = (hex: string): Buffer => Buffer.from(hex.padStart(16, "0"), "hex")

const addresses = (...texts: ReadonlyArray<string>): Buffer =>
  field(8, Buffer.concat(texts.map((text) => Buffer.concat([Buffer.of(text.length), Buffer.from(text)]))))

const valid = {
  name: field(1, "a@host"),
  generation: field(3, number("01")),
  cluster: field(5, "orders"),
  sentAt: field(12, number("02"))
}

const none = Buffer.alloc(0)

const decode = (changes: Readonly<Record<string, Buffer>>) =>
  decodeBeaconBody(Buffer.concat(Object.values({ ...valid, ...changes })), header)

const beacon = { name: "a@host", generation: 1, cluster: "orders", addresses: [], sentAt: 2, instance: header.instance }

const many = (length: number): ReadonlyArray<string> => Array.from({ length }, (_, index) => `tcp://host:${index + 1}`)

describe("the body of a beacon", () => {
  it.each([
    ["no addresses", {}, {}],
    ["an empty optional field that is unknown", { more: field(128, "") }, {}],
    ["eight addresses", { more: addresses(...many(8)) }, { addresses: many(8) }],
    ["an address that can't be dialled", { more: addresses("tcp://0.0.0.0:1", ...many(1)) }, { addresses: many(1) }],
    ["the longest cluster name", { cluster: field(5, "c".repeat(64)) }, { cluster: "c".repeat(64) }],
    ["the largest generation", { generation: field(3, number("1fffffffffffff")) }, { generation: 2 ** 53 - 1 }]
  ])("is read if it has %s", (_, changes, read) => expect(decode(changes)).toEqual({ ...beacon, ...read }))

  it.each([
    ["a field whose head is cut off", { more: Buffer.of(128, 0) }],
    ["a field whose value is cut off", { more: Buffer.of(128, 0, 1) }],
    ["a repeated field", { more: valid.name }],
    ["a required field that is unknown", { more: field(127, "") }],
    ["no name", { name: none }],
    ["an invalid name", { name: field(1, "host") }],
    ["no cluster", { cluster: none }],
    ["a cluster name that is too long", { cluster: field(5, "c".repeat(65)) }],
    ["a cluster name that isn't UTF-8", { cluster: field(5, Buffer.of(0xff)) }],
    ["no generation", { generation: none }],
    ["a generation of nine bytes", { generation: field(3, Buffer.alloc(9)) }],
    ["a time that is too large", { sentAt: field(12, number("20000000000000")) }],
    ["nine addresses", { more: addresses(...many(9)) }],
    ["an invalid address", { more: addresses("host") }],
    ["an address that is cut off", { more: field(8, Buffer.from("\x0dtcp://host:1")) }]
  ])("is malformed if it has %s", (_, changes) => expect(decode(changes)).toBe("malformed"))
})
