import type { Failure } from "@gc/core/unstable/Calls"
import type { ChannelReason } from "@gc/core/ChannelError"
import type { AwaitTimeout, ClusterReason } from "@gc/core/ClusterError"
import type { DownReason as CoreDownReason } from "@gc/core/ClusterEvent"
import type { ConfigurationReason } from "@gc/core/ConfigurationError"
import type { DiscoveryReason } from "@gc/core/DiscoveryError"
import type { PresenceError } from "@gc/core/PresenceError"
import { Child, node } from "@gc/harness/Child"
import { type Events, GcError, type GcErrorCode } from "@gc/node"
import { fileURLToPath } from "node:url"
import { describe, expect, expectTypeOf, it } from "vitest"

const folder = fileURLToPath(new URL("..", import.meta.url))

describe("GcError", () => {
  it("is recognized by another copy of the class, as a test runner loads it", async () => {
    const copy = "../src/GcError.ts?copy"
    const { GcError: Other } = (await import(copy)) as { readonly GcError: typeof GcError }
    const error = new GcError("Left", "this node has left")
    expect(Other).not.toBe(GcError)
    expect(error).toBeInstanceOf(Other)
    expect(new Error("other")).not.toBeInstanceOf(Other)
    expect(Object.keys(error)).toEqual(["name", "code"])
  })

  it("is not an instance of the app's subclass, although that subclass's errors are GcErrors", () => {
    class Mine extends GcError {}
    expect(new GcError("Left", "this node has left")).not.toBeInstanceOf(Mine)
    expect(new Mine("Left", "mine")).toBeInstanceOf(Mine)
    expect(new Mine("Left", "mine")).toBeInstanceOf(GcError)
  })

  it("prints its message without a page of source code when it is uncaught", async () => {
    const program = `import { join } from "@gc/node"; await join({ cluster: 7 }, { environment: false })`
    const { code, stderr } = await new Child(node("--input-type=module", "--eval", program), { cwd: folder }).ended
    expect(code).toBe(1)
    expect(stderr).toContain("cluster")
    expect(stderr.length).toBeLessThan(2_000)
  })

  it("has a code for every error reason in core, although its type can't import them", () => {
    type Reason =
      | ChannelReason
      | ClusterReason
      | ConfigurationReason
      | DiscoveryReason
      | PresenceError["reason"]
      | AwaitTimeout
    expectTypeOf<GcErrorCode>().toEqualTypeOf<
      | Reason["_tag"]
      | Failure["reason"]
      | "timeout"
      | "notHeld"
      | "RegistryFull"
      | "Replaced"
      | "Left"
      | "PluginUnavailable"
    >()
    expectTypeOf<Events["down"][1]>().toEqualTypeOf<CoreDownReason>()
  })
})
