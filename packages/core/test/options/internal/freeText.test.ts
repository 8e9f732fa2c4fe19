import { assert, describe, it } from "@effect/vitest"
import { parseCookieFile, parseCookieText } from "../../../src/cluster/internal/options/cookieText.ts"
import { decodeText, howToConvert, trimText } from "../../../src/options/internal/freeText.ts"

const utf16be = (text: string): Uint8Array => Buffer.from(text, "utf16le").swap16()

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

  it("gets its text from decodeText, which accepts only UTF-8 and UTF-16", () => {
    for (const bytes of [
      Buffer.from("größer"),
      Buffer.from("\ufeffgrößer"),
      Buffer.from("\ufeffgrößer", "utf16le"),
      Buffer.from("größer", "utf16le"),
      utf16be("\ufeffgrößer"),
      utf16be("größer")
    ]) {
      assert.strictEqual(decodeText(bytes), "größer")
    }
    assert.strictEqual(decodeText(new Uint8Array()), "")
    assert.isUndefined(decodeText(Buffer.from("größer", "latin1")))
    assert.isUndefined(decodeText(Buffer.from([0xff, 0xfe, 0x61])))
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
    assert.isFalse(parseCookieFile(Buffer.from("fifteen chars.!", "utf16le"))?.ok)
  })

  it("is refused if it has only blanks and quotes", () => {
    for (const text of [
      " ".repeat(32),
      "\r\n".repeat(16),
      '"'.repeat(20),
      `"${" ".repeat(20)}"`,
      `'" '`.repeat(8),
      "\ufeff".repeat(16)
    ]) {
      assert.deepInclude(parseCookieText(text), { ok: false, reason: "it contains nothing but whitespace and quotes" })
      assert.isFalse(parseCookieFile(Buffer.from(text))?.ok, JSON.stringify(text))
    }
  })

  it("is read from files in all forms that editors and shells write", () => {
    const read = (bytes: Uint8Array) => {
      const parsed = parseCookieFile(bytes)
      return parsed?.ok === true ? parsed.value : undefined
    }
    for (const end of ["", "\n", "\r\n"]) {
      assert.deepStrictEqual(read(Buffer.from(phrase + end)), cookie)
      assert.deepStrictEqual(read(Buffer.from(`\ufeff${phrase}${end}`)), cookie)
    }
    for (const bytes of [
      Buffer.from(`${phrase}\n\n`),
      Buffer.from(` ${phrase}`),
      Buffer.from(`"${phrase}"\n`),
      Buffer.from(`\ufeff${phrase}\r\n`, "utf16le"),
      utf16be(`\ufeff${phrase}\r\n`)
    ]) {
      assert.deepStrictEqual(read(bytes), cookie)
    }
  })

  it("is refused in Latin-1, but is read from UTF-16", () => {
    const text = "zwölf große Vögel"
    assert.isUndefined(parseCookieFile(Buffer.from(text, "latin1")))
    const read = parseCookieFile(Buffer.from(`\ufeff${text}`, "utf16le"))
    assert.deepStrictEqual(read, { ok: true, value: { _tag: "Passphrase", text } })
  })
})

it("howToConvert names no Unix command on Windows", () => {
  assert.strictEqual(
    howToConvert("C:\\cookie", "win32"),
    "it is not encoded as UTF-8; open C:\\cookie in Notepad, and save it with the encoding UTF-8"
  )
})
