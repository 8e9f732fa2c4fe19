import { assert, describe, it } from "@effect/vitest"
import { decode, encode } from "dns-packet"
import { decodeResponse, encodeQuery, rcodeText } from "../src/internal/resolver/message.ts"

const question = { name: "web.shop", type: "A" } as const
const wireQuestion = { name: "web.shop", type: "A", class: "IN" } as const
const response = encode({
  type: "response",
  id: 7,
  questions: [wireQuestion],
  answers: [{ type: "A", name: "Web.Shop", data: "10.0.0.1", ttl: 30 }]
})

/** The response with some bytes replaced. */
const changed = (at: number, ...bytes: ReadonlyArray<number>) => {
  const copy = Buffer.from(response)
  copy.set(bytes, at)
  return copy
}

const withRecordsOf = (name: string) =>
  encode({ type: "response", id: 7, questions: [wireQuestion], answers: [{ type: "A", name, data: "10.6.6.6" }] })

describe("a query", () => {
  it("requests recursion, and responses of up to 1,232 bytes with EDNS", () => {
    const packet = decode(Buffer.from(encodeQuery(513, question, true)))
    assert.strictEqual(packet.id, 513)
    assert.isTrue(packet.flag_rd)
    assert.deepStrictEqual(packet.questions, [wireQuestion])
    const [opt] = packet.additionals ?? []
    assert.strictEqual(opt?.type === "OPT" && opt.udpPayloadSize, 1232)
    assert.lengthOf(decode(Buffer.from(encodeQuery(513, question, false))).additionals ?? [], 0)
  })
})

describe("a DNS response", () => {
  it("is decoded, with its names in lower case", () => {
    assert.deepStrictEqual(decodeResponse(response, 7, question), {
      rcode: 0,
      isTruncated: false,
      hasEdns: false,
      isReferral: false,
      answers: [{ type: "A", name: "web.shop", ttl: 30, data: "10.0.0.1" }],
      additionals: []
    })
  })

  it("matches a question whose name differs in case", () => {
    assert.isObject(decodeResponse(response, 7, { name: "wEb.sHOP", type: "A" }))
  })

  it.each([
    ["another id", response, 8, question, "id"],
    ["another name", response, 7, { name: "web.shops", type: "A" }, "question"],
    ["another type", response, 7, { name: "web.shop", type: "AAAA" }, "question"],
    ["another class", changed(25, 3), 7, question, "question"],
    ["no question", encode({ type: "response", id: 7 }), 7, question, "question"],
    [
      "two questions",
      encode({ type: "response", id: 7, questions: [wireQuestion, wireQuestion] }),
      7,
      question,
      "question"
    ],
    ["a query", encode({ type: "query", id: 7, questions: [wireQuestion] }), 7, question, "malformed"],
    ["another opcode", changed(2, 0xa0), 7, question, "malformed"],
    ["missing bytes", response.subarray(0, 20), 7, question, "malformed"],
    ["surplus bytes", Buffer.concat([response, Buffer.alloc(1)]), 7, question, "malformed"],
    [
      "an address of five bytes",
      Buffer.concat([changed(response.length - 5, 5), Buffer.alloc(1)]),
      7,
      question,
      "malformed"
    ],
    ["records of another name", withRecordsOf("web.shops"), 7, question, "question"],
    ["no bytes", Buffer.alloc(0), 7, question, "malformed"]
  ] as const)("is ignored for this fault: %s", (_, bytes, id, wanted, mismatch) => {
    assert.strictEqual(decodeResponse(bytes, id, wanted), mismatch)
  })

  it("is accepted as a bare header with the right id, but only for FORMERR, SERVFAIL, NOTIMP and REFUSED", () => {
    for (let rcode = 0; rcode < 16; rcode++) {
      const bytes = encode({ type: "response", id: 7, flags: rcode })
      const read = decodeResponse(bytes, 7, question)
      if ([1, 2, 4, 5].includes(rcode)) assert.deepInclude(read as object, { rcode, answers: [] })
      else assert.strictEqual(read, "question", rcodeText(rcode))
      assert.strictEqual(decodeResponse(bytes, 8, question), "id")
    }
  })

  it.each([12 + 14, response.length - 2, response.length])(
    "is recognised as truncated if it has the flag and ends after %d bytes",
    (length) => {
      const bytes = changed(2, response[2]! | 0x02).subarray(0, length)
      assert.deepInclude(decodeResponse(bytes, 7, question) as object, { isTruncated: true, answers: [] })
    }
  )

  it("takes the upper bits of its code from EDNS", () => {
    const opt = { type: "OPT", name: ".", udpPayloadSize: 512, extendedRcode: 1, ednsVersion: 0, flags: 0 } as const
    const additionals = [{ ...opt, flag_do: false, options: [] }]
    const bytes = encode({ type: "response", id: 7, questions: [wireQuestion], additionals })
    const read = decodeResponse(bytes, 7, question)
    assert.strictEqual(typeof read === "object" && rcodeText(read.rcode), "BADVERS")
  })

  it("ignores records of another class, and reads a negative TTL as 0", () => {
    const answers = [
      { type: "A", name: "web.shop", data: "10.0.0.1", ttl: 0x8000_0000 },
      { type: "A", name: "web.shop", data: "10.0.0.2", class: "CH" }
    ] as const
    const read = decodeResponse(
      encode({ type: "response", id: 7, questions: [wireQuestion], answers: [...answers] }),
      7,
      question
    )
    assert.deepStrictEqual(typeof read === "object" && read.answers, [
      { type: "A", name: "web.shop", ttl: 0, data: "10.0.0.1" }
    ])
  })
})
