import { assert, describe, it } from "@effect/vitest"
import {
  clusterTag,
  type Cookie,
  deriveKey,
  deriveKeys,
  deriveRoot,
  parseCookie,
  pskIdentity
} from "../../../src/protocol/handshake/keys.ts"
import { handshakeVectors } from "../../vectors/gch1.ts"

const cookie = (text: string): Cookie => {
  const result = parseCookie(text)
  if (!result.ok) throw new Error(result.reason)
  return result.value
}

describe("cookies", () => {
  it('are read as 32 raw bytes if they begin with "hex:"', () => {
    assert.deepStrictEqual(cookie(`hex:${"aB".repeat(32)}`), { _tag: "Raw", bytes: new Uint8Array(32).fill(0xab) })
  })

  it("are read as passphrases in Unicode normal form C if they have at least 16 characters", () => {
    assert.deepStrictEqual(cookie("pa\u0308sswo\u0308rd-pass-12"), {
      _tag: "Passphrase",
      text: "p\u00e4ssw\u00f6rd-pass-12"
    })
    assert.isTrue(parseCookie("😀".repeat(16)).ok)
  })

  it.for(["", "short", "x".repeat(15), "😀".repeat(15), "a\u0308".repeat(15), `${"x".repeat(16)}\ud800`])(
    "%j is refused",
    (text) => {
      assert.isFalse(parseCookie(text).ok)
    }
  )

  it.for([62, 63, 65, 66, 0])('are refused, not used as passphrases, if "hex:" is followed by %i digits', (digits) => {
    assert.isFalse(parseCookie(`hex:${"a".repeat(digits)}`).ok)
  })

  it("are never quoted in an error", () => {
    for (const text of ["secret-secret", `hex:${"5ec2e7".repeat(5)}`, "hex:secret-secret-secret"]) {
      const result = parseCookie(text)
      assert.isFalse(result.ok)
      assert.notInclude(result.ok ? "" : result.reason, text.slice(4, 10))
    }
  })
})

describe("the keys that are derived from a cookie", () => {
  it.for(handshakeVectors)("equal those of the vector: $what", async (vector) => {
    const keys = deriveKeys(await deriveRoot(cookie(vector.cookie), vector.cluster))
    const derived = {
      K_root: keys.root.toHex(),
      K_i: keys.initiator.toHex(),
      K_r: keys.responder.toHex(),
      K_ready: keys.ready.toHex(),
      K_psk: keys.psk.toHex(),
      K_udp: keys.udp.toHex(),
      pskIdentity: pskIdentity(vector.cluster, vector.label)
    }
    for (const [key, value] of Object.entries(derived)) assert.strictEqual(value, vector.expect[key], key)
  })

  it("are the same for every Unicode normal form of a passphrase", async () => {
    const text = "pässwörd of the cluster"
    const vector = handshakeVectors.find((candidate) => candidate.cookie.normalize("NFC") === text)
    const roots = await Promise.all(
      ["NFC", "NFD"].map((form) => deriveRoot(cookie(text.normalize(form)), vector?.cluster ?? ""))
    )
    for (const root of roots) assert.strictEqual(root.toHex(), vector?.expect["K_root"])
  })

  it("differ between clusters with the same cookie", async () => {
    const raw = cookie(`hex:${"00".repeat(32)}`)
    assert.notStrictEqual((await deriveRoot(raw, "orders")).toHex(), (await deriveRoot(raw, "billing")).toHex())
    assert.notStrictEqual(clusterTag("orders").toHex(), clusterTag("billing").toHex())
  })

  it("are derived from a TLS exporter as from a cookie, and only from 32 bytes", () => {
    const root = new Uint8Array(32).fill(7)
    assert.strictEqual(deriveKeys(root).ready.toHex(), deriveKey(root, "gch1 ready").toHex())
    assert.throws(() => deriveKeys(new Uint8Array(31)))
  })
})
