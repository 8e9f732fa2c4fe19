import type { DoctorContext } from "@gc/core/Plugin"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Discovery from "@gc/core/Discovery"
import * as Redacted from "effect/Redacted"
import { assert, describe, it } from "vitest"
import { examineDiscovery } from "../src/internal/doctor/discoveryChecks.ts"

const plugin = {
  kind: "discovery",
  key: "cloud",
  plain: 2,
  announces: false,
  options: {
    url: { type: "text", description: "The URL.", default: "https://cloud.test" },
    token: { type: "secret", description: "The token." }
  },
  open: () => ({ list: () => [] })
}

const findingsFrom = (examine: unknown) =>
  Effect.runPromise(
    examineDiscovery(
      { options: { cluster: "orders", node: "a@web-1" } },
      {
        key: "cloud",
        settings: { token: Redacted.make("open sesame") },
        layer: Layer.succeed(Discovery.Discovery, Discovery.empty)
      },
      () => Effect.succeed({ plugin, examine })
    )
  )

const finding = {
  about: "the token",
  status: "warning",
  reason: "expires",
  detail: "it expires",
  remedy: "renew it"
} as const

describe("the checks of a third party's discovery", () => {
  it.each([
    ["directly", () => [finding]],
    ["as a promise", async () => [finding]],
    ["as an effect", () => Effect.succeed([finding])]
  ])("can return their findings %s, and get the discovery's key as their step", async (_, examine) => {
    assert.deepStrictEqual(await findingsFrom(examine), [{ step: "cloud", ...finding }])
  })

  it("receive the options with defaults and readable secrets, and a signal that aborts afterwards", async () => {
    const calls: Array<readonly [unknown, DoctorContext]> = []
    await findingsFrom((settings: unknown, context: DoctorContext) => {
      calls.push([settings, context])
      return []
    })
    const [settings, context] = calls[0]!
    assert.deepStrictEqual(settings, { url: "https://cloud.test", token: "open sesame" })
    assert.deepInclude(context, { cluster: "orders", node: "a@web-1" })
    assert.isTrue(context.signal.aborted)
  })

  it.each([
    ["a finding", () => [{ ...finding, detail: "rejected open sesame" }]],
    ["an error", () => Promise.reject(new Error("rejected open sesame"))]
  ])("never print a secret that is in %s", async (_, examine) => {
    assert.include((await findingsFrom(examine))[0]?.detail, "rejected <redacted>")
  })

  it.each([
    ["throw", () => assert.fail("no route"), "no route"],
    ["fail as an effect", () => Effect.fail(new Error("no route")), "no route"],
    ["return nothing", () => {}, "must return a list"],
    ["return an unknown status", () => [{ ...finding, status: "fine" }], "must return a list"],
    ["are not a function", [finding], "is not a function"]
  ])("are reported as skipped if they %s", async (_, examine, text) => {
    const findings = await findingsFrom(examine)
    assert.deepStrictEqual(
      findings.map(({ status }) => status),
      ["skipped"]
    )
    assert.include(findings[0]?.detail, text)
  })
})
