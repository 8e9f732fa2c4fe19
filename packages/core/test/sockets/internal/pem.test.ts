import { describe, expect, it } from "vitest"
import { pemText } from "../../../src/sockets/internal/pem.ts"

const key = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----"

describe("pemText", () => {
  it.each(["", "\n", "\r\n", " \n\n"])(
    "ends a key that is followed by %j with a single line end, as Deno requires",
    (end) => {
      expect(pemText(key + end).trimStart()).toBe(`${key}\n`)
    }
  )
})
