import { Child, node } from "@gc/harness/Child"
import { unpackReleased } from "@gc/harness/lastRelease"
import { beforeAll, describe, expect, it, onTestFinished } from "vitest"

const resultsOf = async (program: string, ...parameters: ReadonlyArray<string>): Promise<unknown> => {
  const child = new Child(node(new URL(`programs/${program}.mjs`, import.meta.url), ...parameters), { name: "both" })
  onTestFinished(async () => void (await child.kill()))
  await child.said("done")
  return JSON.parse(child.stdout.split("\n")[0] as string)
}

describe("a node of the last release and one of this commit", { timeout: 120_000 }, () => {
  beforeAll(unpackReleased)

  it("call each other with headers and streams", async () => {
    const resultsFrom = (side: string) => ({
      answer: { a: 1 },
      error: {
        code: "E_SOLD",
        message: "sold out",
        name: "RangeError",
        remote: { node: `${side}@127.0.0.1`, call: `${side}.fail`, statusCode: 409 }
      },
      items: [[1, 2]],
      context: ["a", "7"],
      listed: ["b", "7"]
    })
    expect(await resultsOf("callsReleased")).toEqual({ fromOld: resultsFrom("new"), fromNew: resultsFrom("old") })
  })

  it.each([
    ["Effect", "effect"],
    ["@gc/node", "plain"]
  ])("call each other's procedures across the two APIs, if the released node uses %s", async (_, released) => {
    expect(await resultsOf("effectReleased", released)).toEqual({
      fromEffect: { wait: "cancelled", answer: 3, error: { _tag: "SoldOut", message: "no tea" }, items: ["a", "7"] },
      fromPlain: {
        wait: "cancelled",
        answer: "1970-01-01T00:00:00.003Z",
        error: { code: "SoldOut", message: "no tea" },
        items: ["b", "7"]
      }
    })
  })

  it("call each other's RPC groups with different schemas", async () => {
    const results = { put: "tea 7", rows: Array.from({ length: 100 }, (_, index) => index + 1).join() }
    const both = { shown: results, listed: results }
    expect(await resultsOf("groupsReleased")).toEqual({ fromOld: both, fromNew: both, upload: "stored" })
  })
})
