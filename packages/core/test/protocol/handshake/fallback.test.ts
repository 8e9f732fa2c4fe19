import { assert, describe, it } from "@effect/vitest"
import { again, type Outcome, readAnswer, readRequest, requestOf } from "../../../src/protocol/handshake/fallback.ts"
import { concat, utf8 } from "../../../src/protocol/wire/bytes.ts"

const keyOf = (identity: string, byte: number) => ({ identity, key: new Uint8Array(32).fill(byte) })
const [old, fresh] = [keyOf("gc1:00:k0", 1), keyOf("gc1:00:k1", 2)]
const certificate = utf8("the certificate")
const nonce = new Uint8Array(32).fill(3)

const request = requestOf(old, certificate, nonce)
const heard = (bytes: Uint8Array) => readRequest(bytes, [fresh, old], certificate)
const { answer } = heard(request.bytes)!

const flipped = (bytes: Uint8Array, bit: number): Uint8Array =>
  Uint8Array.from(bytes, (byte, index) => (index === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte))

const types = { nothing_in_common: 0xf2, wrong_key: 0xf3, other_protocol: 0xf4 } as const

const refused = (problem: keyof typeof types): Outcome => ({ _tag: "Refused", problem })

const refusal = (problem: keyof typeof types) => ({ outcome: refused(problem), answer: Uint8Array.of(types[problem]) })

describe("the fallback for runtimes without pre-shared keys in TLS", () => {
  it.each([old, fresh])("proves the key $identity to both ends, with one channel binding", (key) => {
    const sent = requestOf(key, certificate, nonce)
    const proven = { _tag: "Proven", identity: key.identity, channelBinding: sent.binding } as const
    const accepted = heard(sent.bytes)!
    assert.deepStrictEqual(accepted.outcome, proven)
    assert.deepStrictEqual(readAnswer(accepted.answer, sent)?.outcome, proven)
  })

  it("has another channel binding for another nonce or certificate", () => {
    assert.notDeepEqual(requestOf(old, certificate, flipped(nonce, 0)).binding, request.binding)
    assert.notDeepEqual(requestOf(old, flipped(certificate, 0), nonce).binding, request.binding)
  })

  it("needs a nonce of 32 bytes", () => {
    assert.throws(() => requestOf(old, certificate, nonce.subarray(1)), RangeError)
  })

  it("lets a dialer announce that it will connect again", () => {
    assert.deepStrictEqual(heard(again), { outcome: { _tag: "Again" }, answer: Uint8Array.of(0xf1) })
    assert.deepStrictEqual(readAnswer(again, undefined)?.outcome, { _tag: "Again" })
  })
})

describe("readRequest, which checks a dialer's proof of the key,", () => {
  it("waits for the rest of a request", () => {
    for (let length = 0; length < 97; length++) assert.isUndefined(heard(request.bytes.subarray(0, length)))
  })

  it("refuses a request with any bit changed, and answers with no MAC", () => {
    for (let bit = 0; bit < 97 * 8; bit++) {
      const problem = bit < 8 ? "other_protocol" : bit < 33 * 8 ? "nothing_in_common" : "wrong_key"
      assert.deepStrictEqual(heard(flipped(request.bytes, bit)), refusal(problem), `bit ${bit}`)
    }
  })

  it("refuses another key, another label's key, and a request for another certificate", () => {
    for (const other of [
      requestOf(keyOf(old.identity, 9), certificate, nonce),
      requestOf({ ...fresh, identity: old.identity }, certificate, nonce),
      requestOf(old, utf8("the certificate of a relay"), nonce)
    ]) {
      assert.deepStrictEqual(heard(other.bytes), refusal("wrong_key"))
    }
  })

  it("refuses an answer's MAC in a request", () => {
    assert.deepStrictEqual(heard(concat(request.bytes.subarray(0, 65), answer.subarray(1))), refusal("wrong_key"))
  })

  it("refuses another protocol at its first byte, and any byte behind a request", () => {
    for (const bytes of [utf8("G"), concat(request.bytes, Uint8Array.of(0)), concat(again, again)]) {
      assert.deepStrictEqual(heard(bytes), refusal("other_protocol"))
    }
  })
})

describe("readAnswer, which checks a listener's proof of the key,", () => {
  it("waits for the rest of an answer", () => {
    for (let length = 0; length < 33; length++) assert.isUndefined(readAnswer(answer.subarray(0, length), request))
    assert.isUndefined(readAnswer(new Uint8Array(0), undefined))
  })

  it("returns the bytes that follow a proof, but none that follow a refusal", () => {
    assert.deepStrictEqual([...readAnswer(concat(answer, Uint8Array.of(5, 6)), request)!.rest], [5, 6])
    assert.isEmpty([...readAnswer(Uint8Array.of(0xf3, 5), request)!.rest])
  })

  it("refuses an answer with any bit of its MAC changed, a reflected MAC, and the answer to another request", () => {
    const answers = [
      ...Array.from({ length: 32 * 8 }, (_, bit) => flipped(answer, 8 + bit)),
      concat(answer.subarray(0, 1), request.bytes.subarray(65)),
      heard(requestOf(old, certificate, flipped(nonce, 0)).bytes)!.answer
    ]
    for (const each of answers) assert.deepStrictEqual(readAnswer(each, request)?.outcome, refused("wrong_key"))
  })

  it("reports the reason of a refusal", () => {
    for (const problem of ["nothing_in_common", "wrong_key", "other_protocol"] as const) {
      assert.deepStrictEqual(readAnswer(refusal(problem).answer, request)?.outcome, refused(problem))
    }
  })

  it("refuses an answer of the wrong kind, so that a listener can't make a dialer connect a third time", () => {
    assert.deepStrictEqual(readAnswer(again, request)?.outcome, refused("other_protocol"))
    assert.deepStrictEqual(readAnswer(answer, undefined)?.outcome, refused("other_protocol"))
  })
})
