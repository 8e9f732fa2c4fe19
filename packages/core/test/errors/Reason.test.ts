import { assert, describe, it } from "@effect/vitest"
import type { DiagnosisReason } from "@gc/core/Cluster"
import { Reason } from "@gc/core/unstable/Errors"
import { SecurityFailed, SecurityProblem } from "@gc/core/Transport"
import { codes } from "@gc/core/protocol"
import { broken, rejection } from "../../src/cluster/internal/diagnosis/steps.ts"
import { notConnected } from "../../src/cluster/internal/handshake/connectErrors.ts"
import { tlsReason } from "../../src/sockets/internal/errors.ts"

/** Every reason that a diagnosis gives: the compiler completes the list. */
const inDiagnoses: Readonly<Record<DiagnosisReason, true>> = {
  name_unknown: true,
  host_unknown: true,
  refused: true,
  no_answer: true,
  no_connection: true,
  no_transport: true,
  mode_mismatch: true,
  wrong_cookie: true,
  other_cluster: true,
  certificate_expired: true,
  certificate_not_yet_valid: true,
  certificate_refused: true,
  certificate_name: true,
  plaintext_refused: true,
  upgrade_refused: true,
  hangs: true,
  version_unsupported: true,
  busy: true,
  no_gc_node: true,
  another_node: true,
  self_connect: true,
  name_conflict: true,
  not_admitted: true,
  shutting_down: true,
  too_many_peers: true,
  malformed: true
}

const refusals = Object.keys(codes) as ReadonlyArray<keyof typeof codes>

describe("the table of reasons", () => {
  it.each([...refusals, ...SecurityProblem.literals, "unknown"] as const)(
    "gives programs a reason of DiagnosisReason for %s",
    (reason) => assert.property(inDiagnoses, broken("hello", reason).reason ?? "none")
  )

  it("gives errors, diagnoses and logs the same explanation of a wrong cookie", () => {
    const { detail, remedy } = Reason.explain("wrong_cookie")
    const alert = Object.assign(new Error("alert"), { code: "ERR_SSL_TLSV1_ALERT_DECRYPT_ERROR" })
    const step = rejection(codes.auth_failed, true)
    const texts = [
      notConnected("b@rosa", "auth_failed", step).message,
      tlsReason(alert).message,
      new SecurityFailed({ detail, problem: "wrong_key" }).message,
      Reason.sentence("wrong_cookie", "auth_failed")
    ]
    for (const text of texts) {
      assert.include(text, detail)
      assert.include(text, remedy)
    }
    assert.deepStrictEqual([step.reason, step.detail, step.remedy], ["wrong_cookie", `${detail} (auth_failed)`, remedy])
  })

  it("appends the observed error code to the explanation, and omits a missing remedy", () => {
    assert.deepStrictEqual(Reason.explain("refused", "ECONNREFUSED"), {
      detail: `${Reason.explain("refused").detail} (ECONNREFUSED)`,
      remedy: Reason.explain("refused").remedy
    })
    assert.strictEqual(Reason.sentence("observer"), Reason.explain("observer").detail)
  })

  it("recognises only its own reasons, and not unknown words or toString", () => {
    assert.deepStrictEqual(["wrong_cookie", "no_shelf", "toString"].map(Reason.isReason), [true, false, false])
  })
})

it.each([
  ["darwin", "EHOSTUNREACH", true],
  ["darwin", "ENETUNREACH", false],
  ["linux", "EHOSTUNREACH", false]
])("on %s, the remedy for %s mentions macOS's Local Network permission: %s", (value, code, expected) => {
  const { platform } = process
  Object.defineProperty(process, "platform", { value })
  try {
    assert.strictEqual(Reason.sentence("no_connection", code).includes("Local Network"), expected)
  } finally {
    Object.defineProperty(process, "platform", { value: platform })
  }
})
