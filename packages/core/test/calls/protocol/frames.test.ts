import { describe, expect, it } from "vitest"
import { Call, type FailureReason, mayHaveRun } from "../../../src/calls/protocol/call.ts"
import { readReply, writeCancel, writeMore, writeQuery, writeRequest } from "../../../src/calls/protocol/format.ts"
import { type Body, incarnationOf, isLater, nameOf, write } from "../../../src/calls/protocol/frames.ts"

const incarnation = "0102030405060708"
const self = incarnationOf(`${incarnation}ffffffffffffffff`)

/** A frame about call 7, in hexadecimal digits. */
const frame = (kind: string, body = "", of = incarnation) => `${kind}${of}00000007${body}`

class Ignored extends Call {
  onAnswer = () => true
  onFailure = () => {}
}

const callOf = (body: Body = "") => Object.assign(new Ignored("ab", undefined, body, false), { number: 7 })

/** Reads a frame of a server. Returns the calls of the handlers, and the problem. */
const read = (hex: string) => {
  const seen: Array<unknown> = []
  const note =
    (name: string) =>
    (...values: ReadonlyArray<unknown>) =>
      void seen.push(name, ...values.map((value) => (value instanceof Uint8Array ? value.toHex() : value)))
  const problem = readReply(self, Uint8Array.fromHex(hex), {
    onAnswer: note("answer"),
    onPart: note("part"),
    onRefusal: note("refusal"),
    onUnreadable: note("unreadable"),
    onTally: note("tally"),
    onGoodbye: note("goodbye")
  })
  return { seen, problem }
}

describe("a call", () => {
  it("keeps its target, and whether it may be repeated", () => {
    expect(new Ignored("ab", "b@host", "", true)).toMatchObject({ target: "b@host", isRepeatable: true })
  })

  it("has certainly not run only if it was not sent, not served, or refused as busy", () => {
    const harmless: ReadonlyArray<FailureReason> = ["notSent", "notServed", "busy"]
    const others: ReadonlyArray<FailureReason> = ["down", "left", "stopped", "lost", "silent", "unsendable"]
    expect([...harmless, ...others].filter(mayHaveRun)).toEqual(others)
  })

  it("counts as later than the 2³¹ − 1 call numbers before its own, even when they wrap around", () => {
    expect([isLater(1, 0), isLater(0, 2 ** 32 - 1), isLater(2 ** 31 - 1, 0)]).toEqual([true, true, true])
    expect([isLater(1, 1), isLater(0, 1), isLater(2 ** 31, 0)]).toEqual([false, false, false])
  })
})

describe("a frame that a caller sends", () => {
  it.for<Body>(["ä!", Uint8Array.of(0xc3, 0xa4, 0x21), [Uint8Array.of(0xc3), Uint8Array.of(0xa4, 0x21)]])(
    "contains the header, the name and the payload %j",
    (body) => {
      expect(writeRequest(self, callOf(body)).toHex()).toBe(frame("00", "026162c3a421"))
      expect(writeMore(self, callOf(), body).toHex()).toBe(frame("01", "c3a421"))
    }
  )

  it("contains the payload that the call has for the chosen member", () => {
    const call = Object.assign(callOf("other"), { node: "b", bodyFor: (node: string) => node })
    expect(writeRequest(self, call).toHex()).toBe(frame("00", "02616262"))
  })

  it("consists of only the header if it cancels a call", () => {
    expect(writeCancel(self, callOf("payload")).toHex()).toBe(frame("02"))
  })

  it("lists each call's number and count of further payloads if it queries open calls", () => {
    const calls = [1, 2].map((number) => Object.assign(callOf(), { number, more: number + 4 }))
    expect(writeQuery(self, calls, 7).toHex()).toBe(frame("03", "00000001000000050000000200000006"))
  })

  it.for(["ab", "a", "abc", "ax", "xb", ""])("is decoded with its real name if the decoder's guess is %j", (likely) => {
    expect(nameOf(writeRequest(self, callOf("c")), likely)).toBe("ab")
    expect(nameOf(writeRequest(self, callOf()), likely)).toBe("ab")
  })

  it.for(["", "02", "0261"])("is decoded without a name if it is cut off after %j", (body) => {
    expect(nameOf(Uint8Array.fromHex(frame("00", body)), "ab")).toBeUndefined()
  })
})

describe("a frame that a server sends", () => {
  it.for([
    [frame("00", "01abcd"), ["answer", 7, 1, "abcd"]],
    [frame("01", "abcd"), ["part", 7, "abcd"]],
    [frame("02", "01"), ["refusal", 7, "busy", undefined]],
    [frame("02", "036e6f"), ["refusal", 7, "unsendable", "no"]],
    [frame("04"), ["goodbye", 7]]
  ] as const)("is decoded and passed to the handler of its kind: %s", ([hex, seen]) => {
    expect(read(hex)).toEqual({ seen, problem: undefined })
  })

  it("has the given leading byte between its header and its payload", () => {
    expect(write(0, incarnationOf(incarnation), 7, 1, "!").toHex()).toBe(frame("00", "0121"))
  })

  it("says for each queried call how many parts were sent, or that it ended or never arrived", () => {
    expect(read(frame("03", "000000010000000900000002ffffffff00000003fffffffe")).seen).toEqual([
      "tally",
      [
        [1, 9],
        [2, "ended"],
        [3, "neverReceived"]
      ]
    ])
  })

  it.for(["ff02030405060708", "01020304050607ff"])("is ignored if it is for another incarnation: %s", (other) => {
    expect(read(frame("00", "01", other))).toEqual({ seen: [], problem: undefined })
  })

  it.for([frame("00"), frame("02"), frame("02", "05"), frame("05", "0000000000000000")])(
    "fails its call as unreadable if it is incomplete or of an unknown kind: %s",
    (hex) => {
      const problem = `received an unknown or incomplete frame (kind ${Number(hex.slice(0, 2))}, ${hex.length / 2} bytes)`
      expect(read(hex)).toEqual({ seen: ["unreadable", 7, problem], problem })
    }
  )

  it.for([
    ["", "kind none, 0 bytes"],
    [frame("04").slice(0, -2), "kind 4, 12 bytes"],
    [frame("03", "00000001"), "kind 3, 17 bytes"]
  ] as const)("is reported without failing a call if it is too short to name one: %j", ([hex, what]) => {
    expect(read(hex)).toEqual({ seen: [], problem: `received an unknown or incomplete frame (${what})` })
  })
})
