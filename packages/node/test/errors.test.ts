import type { Cluster } from "@gc/node"
import { assert, describe, it } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

const transferred = (): Uint8Array => {
  const bytes = new Uint8Array(8)
  bytes.buffer.transfer()
  return bytes
}

type Call = (node: Cluster) => Promise<unknown>

describe("the error of a call", () => {
  it.each<[about: string, call: Call, code: string, remedy: string]>([
    [
      "a node that is no member",
      (node) => node.channel("chat").send("b@127.0.0.1", "text"),
      "NotConnected",
      "wait for it with awaitMembers, and check that discovery lists it"
    ],
    [
      "a text for a channel of bytes",
      (node) => node.bytes("files").broadcast("text" as never),
      "EncodeFailed",
      "use a channel that encodes its messages"
    ],
    [
      "transferred bytes",
      (node) => node.bytes("files").broadcast(transferred()),
      "EncodeFailed",
      "send a copy made with slice()"
    ],
    [
      "members that do not join",
      (node) => node.awaitMembers(2, { timeout: 50 }),
      "AwaitTimeout",
      'run "gcluster doctor" to find the step that fails'
    ]
  ])("suggests a fix without naming Effect-only functions, for %s", async (_, call, code, remedy) => {
    const error = await failureOf(call(await joinTest(settings("a"))))
    assert.strictEqual(error.code, code)
    assert.include(error.message, remedy)
    assert.notMatch(error.message, /\b(connect|diagnose|consume|layer|make)\b/)
  })
})
