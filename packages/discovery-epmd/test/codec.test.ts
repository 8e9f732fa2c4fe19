import { assert, describe, it } from "@effect/vitest"
import * as codec from "../src/internal/codec.ts"

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex")

const alpha: codec.Entry = {
  name: "alpha",
  port: 40_001,
  type: 77,
  protocol: 0,
  highest: 6,
  lowest: 5,
  extra: ""
}

/** Recorded between Erlang/OTP 25.2.3 and its epmd. */
const requests: ReadonlyArray<readonly [bytes: string, request: codec.Request]> = [
  ["0012 78 9c41 4d 00 0006 0005 0005 616c706861 0000", { _tag: "Alive2", entry: alpha }],
  [
    "0015 78 9c41 48 00 0006 0005 0005 616c706861 0003 677831",
    { _tag: "Alive2", entry: { ...alpha, type: 72, extra: "gx1" } }
  ],
  ["0006 7a 616c706861", { _tag: "PortPlease2", name: "alpha" }],
  ["0001 6e", { _tag: "Names" }],
  ["0001 64", { _tag: "Dump" }],
  ["0001 6b", { _tag: "Kill" }],
  ["0006 73 616c706861", { _tag: "Stop", name: "alpha" }]
]

describe("a request", () => {
  for (const [bytes, request] of requests) {
    it(`${request._tag} is encoded as ${bytes}`, () => {
      assert.strictEqual(codec.encodeRequest(request).toString("hex"), hex(bytes).toString("hex"))
      assert.deepStrictEqual(codec.decodeRequest(hex(bytes).subarray(2)), request)
    })
  }

  it("is decoded as undefined if it is invalid", () => {
    for (const body of ["", "00", "01 02", "7a", "7a 00 61", "78 9c41", "78 9c41 4d 00 0006 0005 0005 616c"]) {
      assert.isUndefined(codec.decodeRequest(hex(body)), body)
    }
  })
})

describe("epmd's response", () => {
  it("answers a registration with a 32-bit creation number since version 6, and a 16-bit one before", () => {
    assert.strictEqual(codec.encodeAlive(6, 0x6b02583d).toString("hex"), "76006b02583d")
    assert.strictEqual(codec.encodeAlive(6, undefined).toString("hex"), "760100000063")
    assert.strictEqual(codec.encodeAlive(5, 4).toString("hex"), "79000002")
    assert.strictEqual(codec.encodeAlive(5, undefined).toString("hex"), "79010063")
    assert.deepStrictEqual(codec.decodeAlive(hex("76006b02583d")), { isRegistered: true, creation: 0x6b02583d })
    assert.deepStrictEqual(codec.decodeAlive(hex("79000002")), { isRegistered: true, creation: 2 })
    assert.deepStrictEqual(codec.decodeAlive(hex("760100000063")), { isRegistered: false, creation: 99 })
  })

  it("is decoded as incomplete until the last byte of a registration's result has arrived", () => {
    for (const [whole, length] of [
      ["76006b02583d", 6],
      ["79000002", 4]
    ] as const) {
      for (let end = 0; end < length; end++) assert.strictEqual(codec.decodeAlive(hex(whole).subarray(0, end)), "more")
    }
    assert.isUndefined(codec.decodeAlive(hex("4e4f")))
    assert.isUndefined(codec.decodeAlive(hex("7900000200")))
  })

  it("answers PORT_PLEASE2 with the registered entry, or with two bytes for an unknown name", () => {
    const bytes = "77009c414d00000600050005616c7068610003677831"
    const entry = { ...alpha, extra: "gx1" }
    assert.strictEqual(codec.encodePort(entry).toString("hex"), bytes)
    assert.deepStrictEqual(codec.decodePort(hex(bytes)), { entry })
    assert.strictEqual(codec.encodePort(undefined).toString("hex"), "7701")
    assert.deepStrictEqual(codec.decodePort(hex("7701")), { entry: undefined })
    for (const wrong of ["", "77", "7801", bytes.slice(0, -2)]) assert.isUndefined(codec.decodePort(hex(wrong)))
  })

  it("is decoded line by line for NAMES, with the port at the end, and other lines are ignored", () => {
    const text = [
      "name alpha at port 40001",
      "name a at port 5 at port 6",
      "name  at port 7",
      "name evil",
      "name forged at port 80",
      "name x at port 65536",
      "name x at port -1",
      "name x at port ",
      "nonsense",
      ""
    ].join("\n")
    assert.deepStrictEqual(codec.decodeNames(Buffer.concat([hex("00001111"), Buffer.from(text)])), {
      port: 0x1111,
      lines: [
        { name: "alpha", port: 40_001 },
        { name: "a at port 5", port: 6 },
        { name: "", port: 7 },
        { name: "forged", port: 80 }
      ]
    })
    assert.isUndefined(codec.decodeNames(hex("000011")))
  })

  it("is invalid for NAMES if it ends within a line or does not begin with a port", () => {
    const [head, two] = [hex("00001111"), "name a at port 1\nname b at port 23\n"]
    assert.lengthOf(codec.decodeNames(Buffer.concat([head, Buffer.from(two)]))?.lines ?? [], 2)
    for (const cut of [1, 2, 3, 16]) {
      assert.isUndefined(codec.decodeNames(Buffer.concat([head, Buffer.from(two.slice(0, -cut))])), `${cut} less`)
    }
    assert.isUndefined(codec.decodeNames(Buffer.from("HTTP/1.1 400 Bad Request\r\n\r\n")))
    assert.isUndefined(codec.decodeNames(hex("00011111")))
  })

  it("ends each line with a NUL for DUMP", () => {
    assert.strictEqual(
      codec.encodeDump(0x1111, [{ name: "alpha", port: 40_001, handle: 5 }]).toString("latin1"),
      "\0\0\x11\x11active name     <alpha> at port 40001, fd = 5\n\0"
    )
  })
})
