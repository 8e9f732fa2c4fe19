import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { parseCookieFile, parseCookieText } from "../../../src/cluster/internal/options/cookieText.ts"
import { trimText } from "../../../src/options/internal/freeText.ts"

const utf16be = (text: string): Uint8Array => Buffer.from(text, "utf16le").swap16()

const readFile = (bytes: Uint8Array) => Effect.runPromise(parseCookieFile(bytes))

describe("trimText", () => {
  it("removes what an editor, a shell, Docker or Windows adds", () => {
    for (const text of ["orders\n", "orders\r\n", "orders\r", " orders\t", "\ufefforders", '"orders"', "'orders'\n"]) {
      assert.strictEqual(trimText(text), "orders", JSON.stringify(text))
    }
    assert.strictEqual(trimText(`"orders\n"`), "orders")
    assert.strictEqual(trimText(`'"orders"'`), "orders")
  })

  it("keeps the text itself", () => {
    for (const text of ["two words", `it's`, `"one" or "two"`, `"`, `'`, `"half`, `"mixed'`, ""]) {
      assert.strictEqual(trimText(text), text)
    }
  })

  it("is idempotent", () => {
    for (const text of [`" '  a  ' "`, `""`, `"'"'"`, `' " '`, `""a""`]) {
      assert.strictEqual(trimText(trimText(text)), trimText(text), text)
    }
  })
})

describe("the text of a cookie", () => {
  const phrase = "correct horse battery staple"
  const cookie = { _tag: "Passphrase", text: phrase } as const

  it("is the same with and without blanks and quotes around it", () => {
    for (const text of [phrase, `${phrase} `, `"${phrase}"`]) {
      assert.deepStrictEqual(parseCookieText(text), { ok: true, value: cookie })
    }
    const hex = `hex:${"5a".repeat(32)}`
    const raw = parseCookieText(hex)
    assert.isTrue(raw.ok && raw.value._tag === "Raw")
    assert.deepStrictEqual(parseCookieText(`${hex}\n`), raw)
  })

  it("is refused if it is only valid with its blanks and quotes", () => {
    for (const text of ['"fourteen chars"', "fifteen chars.! ", `"hex:${"5a".repeat(31)}"`]) {
      assert.isFalse(parseCookieText(text).ok, text)
    }
  })

  it("is refused if it has only blanks and quotes", async () => {
    for (const text of [
      " ".repeat(32),
      "\r\n".repeat(16),
      '"'.repeat(20),
      `"${" ".repeat(20)}"`,
      `'" '`.repeat(8),
      "\ufeff".repeat(16)
    ]) {
      assert.deepInclude(parseCookieText(text), { ok: false, reason: "it contains nothing but whitespace and quotes" })
      assert.isFalse((await readFile(Buffer.from(text))).ok, JSON.stringify(text))
    }
  })

  it("is read from files in all forms that editors and shells write", async () => {
    const expected = { ok: true, value: cookie } as const
    for (const end of ["", "\n", "\r\n"]) {
      assert.deepStrictEqual(await readFile(Buffer.from(phrase + end)), expected)
      assert.deepStrictEqual(await readFile(Buffer.from(`\ufeff${phrase}${end}`)), expected)
    }
    for (const bytes of [
      Buffer.from(`${phrase}\n\n`),
      Buffer.from(` ${phrase}`),
      Buffer.from(`"${phrase}"\n`),
      Buffer.from(`\ufeff${phrase}\r\n`, "utf16le"),
      utf16be(`\ufeff${phrase}\r\n`)
    ]) {
      assert.deepStrictEqual(await readFile(bytes), expected)
    }
  })

  const umlauts = "zwölf große Vögel"

  it("keeps its umlauts in UTF-16", async () => {
    const read = await readFile(Buffer.from(`\ufeff${umlauts}`, "utf16le"))
    assert.deepStrictEqual(read, { ok: true, value: { _tag: "Passphrase", text: umlauts } })
  })

  it.each([
    ["in Latin-1", Buffer.from(umlauts, "latin1")],
    ["in a list in Latin-1", Buffer.from(JSON.stringify([{ label: "k1", cookie: umlauts }]), "latin1")],
    ["in UTF-16 that was cut short", Buffer.from(`\ufeff${phrase}`, "utf16le").subarray(0, -1)],
    ["in UTF-16LE without a byte-order mark", Buffer.from(phrase, "utf16le")],
    ["in UTF-16BE without a byte-order mark", utf16be(phrase)]
  ])("is refused %s, instead of becoming another cookie", async (_, bytes) => {
    const read = await readFile(bytes)
    assert(!read.ok)
    assert.include(read.reason, "as UTF-8")
  })
})
