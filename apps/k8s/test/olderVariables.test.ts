import { assert, describe, it } from "@effect/vitest"
import { renameVariables } from "../src/olderVariables.ts"

describe("the environment variables of earlier releases", () => {
  it("get their current names, and keep their defaults", () => {
    const { env, notes } = renameVariables({ GC_CLUSTER: "gc-a", GC_DNS_NAME: "gc-a", GC_PORT: "5000" })
    assert.deepStrictEqual(env, {
      GC_CLUSTER: "gc-a",
      GC_DISCOVERY_DNS_DOMAIN: "gc-a",
      GC_DISCOVERY_DNS_TYPE: "A",
      GC_DISCOVERY_DNS_HOST_TYPE: "ip",
      GC_DISCOVERY_DNS_PORT: "5000",
      GC_TRANSPORT_TCP_PORT: "5000"
    })
    assert.deepStrictEqual(notes, [
      "the variable GC_DNS_NAME is now called GC_DISCOVERY_DNS_DOMAIN",
      "the variable GC_PORT is now called GC_TRANSPORT_TCP_PORT and GC_DISCOVERY_DNS_PORT"
    ])
  })

  it("are ignored if the variable with the current name is set too", () => {
    const { env } = renameVariables({ GC_NODE_NAME: "new@rosa", GC_NODE: "old@rosa" })
    assert.deepStrictEqual(env, { GC_NODE_NAME: "new@rosa" })
  })

  it("do not include the GC_PORT that Kubernetes sets for a Service named gc", () => {
    assert.deepStrictEqual(renameVariables({ GC_PORT: "tcp://10.0.0.1:4370" }), { env: {}, notes: [] })
  })
})
