import { assert, describe, it } from "@effect/vitest"
import { runInNewContext } from "node:vm"
import { errorCode, errorMessage } from "../../src/safeguards/internal/errorText.ts"
import { isError } from "../../src/safeguards/internal/foreign.ts"
import { openReason, streamReason } from "../../src/sockets/internal/errors.ts"

/** An error as Node's modules throw it in Jest, whose tests run in a realm of their own. */
const failed = (code: string, fields: object = {}): Error =>
  runInNewContext("Object.assign(new Error(`it failed: ${code}`), { code, ...fields })", { code, fields })

const severalFailed = (...errors: ReadonlyArray<Error>): Error =>
  runInNewContext("Object.assign(new AggregateError(errors), { code: errors[0].code })", { errors })

describe("an error from another JavaScript realm", () => {
  it("has a code and a message", () => {
    const error = failed("ENOENT")
    assert.isFalse(error instanceof Error)
    assert.isTrue(isError(error))
    assert.strictEqual(errorCode(error), "ENOENT")
    assert.strictEqual(errorMessage(error), "it failed: ENOENT")
    assert.strictEqual(errorMessage(severalFailed(error)), "ENOENT")
  })

  it("is mapped to the same transport reason as an error from this realm", () => {
    const tags = (...errors: ReadonlyArray<Error>) => errors.map((error) => openReason(error)._tag)
    assert.deepStrictEqual(
      tags(
        failed("EADDRINUSE", { syscall: "listen" }),
        failed("ENOENT", { syscall: "connect" }),
        failed("CERT_HAS_EXPIRED"),
        severalFailed(failed("ENETUNREACH"), failed("ECONNREFUSED"))
      ),
      ["AddressInUse", "Refused", "SecurityFailed", "Refused"]
    )
    assert.strictEqual(streamReason(failed("ECONNRESET"))._tag, "Reset")
  })
})

describe("errorMessage", () => {
  it.each([
    [new Error("a message"), "a message"],
    [new TypeError(), "TypeError"],
    ["a string", "a string"],
    [{ wrong: 5 }, '{"wrong":5}'],
    [Object.create(null), "{}"],
    [undefined, "undefined"]
  ])("describes %o", (value, message) => {
    assert.strictEqual(errorMessage(value), message)
  })
})
