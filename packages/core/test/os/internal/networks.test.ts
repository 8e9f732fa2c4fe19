import { assert, describe, it } from "@effect/vitest"
import { parseNetwork } from "../../../src/os/internal/networks.ts"

describe("a network in CIDR notation", () => {
  it.each([
    ["10.20.0.0/16", "10.20.255.1", "10.21.0.1"],
    ["10.20.30.0/23", "10.20.31.255", "10.20.32.0"],
    ["0.0.0.0/0", "203.0.113.9", "::1"],
    ["10.0.0.7/32", "10.0.0.7", "10.0.0.8"],
    ["::/0", "::1", "203.0.113.9"],
    ["fe80::/10", "fe80::1%eth0", "fec0::1%eth0"],
    ["fdaa::/16", "fdaa:0:18:a7b:7d:f066:b83b:2", "fdab::2"],
    ["fdaa:0:18::/48", "fdaa:0:18::3", "fdaa:0:19::3"],
    ["fd00::1:0/112", "fd00::1:ffff", "fd00::2:0"]
  ])("%s contains %s, but not %s", (network, inside, outside) => {
    const isInside = parseNetwork(network)
    assert.isTrue(isInside?.(inside))
    assert.isFalse(isInside?.(outside))
    assert.isFalse(isInside?.("rosa"))
  })

  it.each(["10.0.0.0", "10.0.0.0/33", "10.0.0/8", "rosa/8", "fdaa::/129", "/8", "10.0.0.0/", "10.0.0.0/8/8", "::g/8"])(
    "is not parsed from the invalid text %s",
    (text) => assert.isUndefined(parseNetwork(text))
  )
})
