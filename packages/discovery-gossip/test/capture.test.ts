import { assert, describe, it } from "@effect/vitest"
import { clusterTag } from "@gc/core/Discovery"
import { createDecipheriv, hkdfSync } from "node:crypto"
import { decodeHeartbeat } from "../src/internal/libclusterFormat.ts"

const bytes = (...fields: ReadonlyArray<string>) => Buffer.from(fields.join(""), "hex")

/** Recorded from `a@127.0.0.1` in the cluster `orders`, with the cookie 000102…1f. */
const beacon = bytes(
  "47435531",
  "01",
  "f42e9a9b41e161b3",
  "026b30",
  "5ed9090fe1df46a0d70615115ffcaa55",
  "0000fe1148cc9db1",
  "a60004a9e85cdee400955db409007ddccfbf4f0187b2d4756555fdf55f225bd45640b51b89a01cbfa091fd3eb21c7ef7110cdfd40499951ce393acb2d6695bf1c15fc72853",
  "dc71032a440744d8eccb1523ad762e31"
)
/** Its content: name, generation, cluster, address and time. */
const body = bytes(
  "01000b61403132372e302e302e31",
  "030008000001a20144944a",
  "0500066f7264657273",
  "08001514746c733a2f2f3132372e302e302e313a34333730",
  "0c0008000001a20144945c"
)
/**
 * Recorded from the same node in the format of libcluster. libcluster 2.5.0 and 3.5.0 on OTP 25 send the same bytes.
 */
const heartbeat = bytes("6865617274626561743a3a8374000000016400046e6f646564000b61403132372e302e302e31")

const hkdf = (key: Uint8Array, salt: Uint8Array | string, info: string) =>
  Buffer.from(hkdfSync("sha256", key, salt, info, 32))

describe("a recorded packet", () => {
  it("can be decrypted as the protocol specifies if gc sent it", () => {
    const cookie = Buffer.from(Array.from({ length: 32 }, (_, index) => index))
    const root = hkdf(cookie, "gch1 root\0orders", "")
    const key = hkdf(hkdf(root, "", "gch1 udp"), beacon.subarray(16, 32), "gch1 beacon")
    const nonce = Buffer.concat([Buffer.alloc(4), beacon.subarray(32, 40)])
    const decipher = createDecipheriv("chacha20-poly1305", key, nonce, { authTagLength: 16 })
    decipher.setAAD(beacon.subarray(0, 40), { plaintextLength: beacon.length - 56 })
    decipher.setAuthTag(beacon.subarray(-16))
    const plain = Buffer.concat([decipher.update(beacon.subarray(40, -16)), decipher.final()])
    assert.strictEqual(plain.toString("hex"), body.toString("hex"))
    assert.strictEqual(beacon.subarray(5, 13).toString("hex"), Buffer.from(clusterTag("orders")).toString("hex"))
    assert.include(plain.toString("latin1"), "tls://127.0.0.1:4370")
  })

  it("can be decoded if it has libcluster's format", () => {
    assert.strictEqual(decodeHeartbeat(heartbeat), "a@127.0.0.1")
  })
})
