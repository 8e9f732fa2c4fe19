import { Child, node } from "@gc/harness/Child"
import { type Release, since, unpackReleased } from "@gc/harness/released"
import { expect, it, onTestFinished } from "vitest"

const resultsWith = async (release: Release, program = "callsReleased"): Promise<unknown> => {
  await unpackReleased(release)
  const child = new Child(node(new URL(`programs/${program}.mjs`, import.meta.url), release), { name: "both" })
  onTestFinished(async () => void (await child.kill()))
  await child.said("done")
  return JSON.parse(child.stdout.split("\n")[0] as string)
}

const error = { code: "E_SOLD", message: "sold out", name: "RangeError" }
const fromOld = { answer: { a: 1 }, error, stream: "unsendable", nameInMetadata: 100 }
const fromNew = { answer: { a: 1 }, error, remote: { node: "old@127.0.0.1", call: "old.fail" }, items: [[1, 2]] }

it("calls work in both directions with a node of 0.0.3, which is sent no headers", async () => {
  expect(await resultsWith("0.0.3")).toEqual({ fromOld, fromNew })
})

it.each(since("0.1.0"))("calls, headers and streams work in both directions with a node of %s", async (release) => {
  expect(await resultsWith(release)).toEqual({
    fromOld: { ...fromOld, context: ["a", "7"] },
    fromNew: { ...fromNew, remote: { ...fromNew.remote, statusCode: 409 }, context: ["b", "7"] }
  })
})

it.each(since("0.0.3"))(
  "Effect and a node of %s call each other's procedures",
  { timeout: 120_000 },
  async (release) => {
    const [items, more] = release === "0.0.3" ? [["a"], {}] : [["a", "7"], { items: ["b", "7"] }]
    expect(await resultsWith(release, "effectReleased")).toEqual({
      fromEffect: { wait: "cancelled", answer: 3, error: { _tag: "SoldOut", message: "no tea" }, items },
      fromOld: {
        wait: "cancelled",
        answer: "1970-01-01T00:00:00.003Z",
        error: { code: "SoldOut", message: "no tea" },
        ...more
      }
    })
  }
)
