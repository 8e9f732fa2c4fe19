import { assert, describe, it } from "@effect/vitest"
import { X509Certificate } from "node:crypto"
import { fallbackCertificate } from "../../../src/sockets/internal/fallbackCertificate.ts"
import { hybridGroup, runtimeProblem } from "../../../src/os/internal/tlsRuntime.ts"

describe("runtimeProblem", () => {
  it.each([{ bun: "1.4.12" }, { bun: "0.9.0" }, { deno: "2.9.5" }, { deno: "1.46.3" }, { deno: "unknown" }])(
    "asks for an upgrade of %o",
    (versions) => assert.match(runtimeProblem(versions, "psk", true) ?? "", /upgrade to (Bun 1\.5\.0|Deno 2\.9\.6)/)
  )

  it.each([{ bun: "1.5.0" }, { bun: "1.10.0-canary.1" }, { bun: "2.0.0" }, { deno: "2.9.6" }, { deno: "2.10.0" }])(
    "accepts %o, unless the fallback is off",
    (versions) => {
      assert.isUndefined(runtimeProblem(versions, "psk", true))
      assert.include(runtimeProblem(versions, "psk", false), "pskFallback")
    }
  )

  it("accepts mtls on a recent Bun, but on no Deno", () => {
    assert.isUndefined(runtimeProblem({ bun: "1.5.0" }, "mtls", false))
    assert.include(runtimeProblem({ bun: "1.4.0" }, "mtls", true), "upgrade")
    assert.include(runtimeProblem({ deno: "3.0.0" }, "mtls", true), "exportKeyingMaterial")
  })

  it("accepts Node.js without the fallback", () => assert.isUndefined(runtimeProblem({}, "psk", false)))
})

describe("hybridGroup", () => {
  it("returns a hybrid key exchange group only for OpenSSL 3.5 and later", () => {
    const groups = ["3.0.17+quic", "3.5.0", "3.10.1", "4.0.0"].map((openssl) => hybridGroup({ openssl }) !== undefined)
    assert.deepStrictEqual(groups, [false, true, true, true])
  })
})

describe("the certificate for runtimes without pre-shared keys", () => {
  it("is a valid one for its own key, and has a single name", () => {
    const { cert, raw } = fallbackCertificate()
    const read = new X509Certificate(cert)
    assert.isTrue(read.verify(read.publicKey))
    assert.isTrue(read.raw.equals(raw))
    assert.strictEqual(read.subjectAltName, "DNS:fallback.gc.invalid")
  })
})
