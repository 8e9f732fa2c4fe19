import * as Effect from "effect/Effect"
import { describe, expect, it } from "vitest"
import { readOptions } from "../../../src/cluster/internal/options/readOptions.ts"
import { defaultNodeOptions } from "../../../src/protocol/node/base/defaultOptions.ts"

describe("defaultNodeOptions", () => {
  it("equals the options that a real node gets if its app sets none", () => {
    expect(Effect.runSync(readOptions({ cluster: "orders" })).node).toEqual(defaultNodeOptions)
  })
})
