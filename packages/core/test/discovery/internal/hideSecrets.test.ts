import { describe, expect, it } from "vitest"
import { hideSecrets } from "../../../src/discovery/internal/hideSecrets.ts"

const hide = (secrets: ReadonlyArray<string>, text: string) => hideSecrets(secrets, 1_000)(text)

const encoders: ReadonlyArray<(text: string) => string> = [
  (text) => text,
  encodeURI,
  encodeURIComponent,
  (text) => encodeURIComponent(text).replace(/%../g, (each) => each.toLowerCase()),
  // The next two imitate axios and qs.
  (text) =>
    encodeURIComponent(text)
      .replace(/%(3A|24|2C)/g, decodeURIComponent)
      .replaceAll("%20", "+"),
  (text) => encodeURIComponent(text).replace(/[!'()*]/g, (each) => `%${each.charCodeAt(0).toString(16)}`),
  (text) => String(new URLSearchParams({ "": text })).slice(1),
  (text) => new URL(`http://api.test/?${text}`).href.slice("http://api.test/?".length),
  (password) => Object.assign(new URL("http://api.test"), { password }).password
]

describe("hideSecrets", () => {
  it("hides a secret with any two awkward parts, whichever characters an encoder escapes", () => {
    const parts = [...Array.from(" \t\n!\"#$%&'()*+,/:;<=?@[\\^`{|~ü🔑"), "%25", "%41", "25"]
    for (const secret of parts.flatMap((one) => parts.map((other) => `a${one}${other}z`))) {
      const text = encoders.map((encode) => encode(secret)).join(" or ")
      expect(hide([secret], text)).toBe(encoders.map(() => "<redacted>").join(" or "))
    }
  })

  it.each(["sesame ", "sesame\r\n", " sesame\0"])("hides %j, whose end a URL drops", (secret) => {
    for (const encode of encoders) expect(hide([secret], encode(secret))).toBe("<redacted>")
  })

  it("hides secrets that overlap or contain each other", () => {
    expect(hide(["open", "nsesame", "ses"], "(opensesame)")).toBe("(<redacted><redacted>)")
  })

  it("leaves the rest of a text as it is", () => {
    expect(hide(["sesame", ""], "100% Sesame%20+🔑 sesam")).toBe("100% Sesame%20+🔑 sesam")
  })

  it("hides a long secret that crosses the limit of a long text", () => {
    const secret = `key:${"+/%".repeat(20_000)}`
    const text = ".".repeat(980) + encodeURIComponent(secret) + "%".repeat(10_000_000)
    expect(hide([secret], text)).toBe(`${".".repeat(980)}<redacted>${"%".repeat(10)}`)
  })
})
