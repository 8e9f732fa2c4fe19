import { assert, describe, it } from "@effect/vitest"
import {
  basenameOf,
  canonicalName,
  hostOf,
  isNodeName,
  isSameName,
  parseClusterName,
  parseNodeName
} from "../../../src/protocol/wire/names.ts"

const name = (text: string) => {
  const result = parseNodeName(text)
  return result.ok ? result.value.name : result
}

const accepts: ReadonlyArray<readonly [text: string, name: string, basename: string, host: string]> = [
  ["a@rosa", "a@rosa", "a", "rosa"],
  ["A@Rosa.Example.ORG", "A@rosa.example.org", "A", "rosa.example.org"],
  ["a@127.0.0.1", "a@127.0.0.1", "a", "127.0.0.1"],
  ["a@::1", "a@[::1]", "a", "::1"],
  ["a@[FE80::1]", "a@[fe80::1]", "a", "fe80::1"],
  ["orders-1/x:y@n_1-2", "orders-1/x:y@n_1-2", "orders-1/x:y", "n_1-2"],
  ["a@482915730264", "a@482915730264", "a", "482915730264"],
  ["a@012345670123", "a@012345670123", "a", "012345670123"],
  [`${"b".repeat(253)}@h`, `${"b".repeat(253)}@h`, "b".repeat(253), "h"]
]

const refuses = [
  "",
  "a",
  "@",
  "a@",
  "@h",
  "a@h@h",
  "a@@h",
  "a b@h",
  "a@h h",
  "a\n@h",
  "a@h\t",
  "a\0@h",
  "a\x7f@h",
  "ä@h",
  "a@hö",

  "a@h/x",
  "a@127.0.0.1:4370",
  "a@h:4370",
  "a@[::1",
  "a@[::1]:80",
  "a@[fe80::1000%et..]",
  "a@[::1%.]",
  "a@1.2.3",
  "a@2130706433",
  "a@h.482915730264",
  "a@h..x",
  "a@.h",
  `${"b".repeat(254)}@h`
]

describe("a node name", () => {
  it.for(accepts)("%s becomes %s", ([text, canonical, basename, host]) => {
    const result = parseNodeName(text)
    assert.deepStrictEqual(result, { ok: true, value: { name: canonical, basename, host } })
    assert.strictEqual(basenameOf(canonical), basename)
    assert.strictEqual(hostOf(canonical), host)
    assert.isTrue(isNodeName(canonical))
    assert.strictEqual(isNodeName(text), text === canonical)
    assert.strictEqual(name(canonical), canonical)
  })

  it.for(refuses)("%j is refused with a reason", (text) => {
    const result = parseNodeName(text)
    assert.isFalse(result.ok)
    assert.isNotEmpty(result.ok ? "" : result.reason)
    assert.isFalse(isNodeName(text))
  })
})

describe("two names", () => {
  it.for(["a@Rosa", "a@rosa.", "a@ROSA."])("%s and a@rosa belong to the same node", (text) => {
    assert.strictEqual(canonicalName(text), "a@rosa")
    assert.isTrue(isSameName(text, "a@rosa"))
  })

  it("belong to different nodes if their basenames or hosts differ", () => {
    for (const text of ["A@rosa", "a@rosa..", "a@rosa.example", "rosa", ""]) assert.isFalse(isSameName(text, "a@rosa"))
  })

  it("never ends with a dot on the wire", () => {
    assert.isFalse(isNodeName("a@rosa."))
  })
})

describe("a cluster name", () => {
  it("is converted to normal form C", () => {
    assert.deepStrictEqual(parseClusterName("cafe\u0301"), { ok: true, value: "caf\u00e9" })
    assert.deepStrictEqual(parseClusterName("orders prod"), { ok: true, value: "orders prod" })
  })

  it("has 1 to 64 bytes", () => {
    assert.isTrue(parseClusterName("é".repeat(32)).ok)
    assert.isTrue(parseClusterName("e\u0301".repeat(32)).ok)
    assert.isFalse(parseClusterName(`${"é".repeat(32)}a`).ok)
    assert.isFalse(parseClusterName("").ok)
  })

  it("has no NUL and no lone surrogate", () => {
    assert.isFalse(parseClusterName("a\0b").ok)
    assert.isFalse(parseClusterName("a\ud800").ok)
  })
})
