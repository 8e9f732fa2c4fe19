import { Child, node } from "@gc/harness/Child"
import { unpackReleased } from "@gc/harness/released"
import { expect, it, onTestFinished } from "vitest"

it("calls work in both directions with a node of 0.0.3, which never gets a head", { timeout: 120_000 }, async () => {
  await unpackReleased("7130eaee")
  const child = new Child(node(new URL("programs/callsReleased.mjs", import.meta.url)), { name: "both" })
  onTestFinished(async () => void (await child.kill()))
  await child.said("done")
  const error = { code: "E_SOLD", message: "sold out", name: "RangeError" }
  expect(JSON.parse(child.stdout.split("\n")[0] as string)).toEqual({
    fromOld: { answer: { a: 1 }, error, stream: "unsendable", nameInMetadata: 100 },
    fromNew: { answer: { a: 1 }, error, remote: { node: "old@127.0.0.1", call: "old.fail" }, items: [[1, 2]] }
  })
})
