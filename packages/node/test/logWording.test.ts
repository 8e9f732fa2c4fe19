import * as Address from "@gc/core/Address"
import * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import type { Configuration, JoinOptions, LogRecord } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { assert, describe, it, vi } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const logging = async (configuration: Configuration, options: JoinOptions = {}) => {
  const lines: Array<LogRecord> = []
  const node = await joinTest(configuration, { ...options, log: (line) => void lines.push(line) })
  const line = (start: RegExp) =>
    vi.waitFor(() => lines.find(({ text }) => start.test(text)) ?? assert.fail(JSON.stringify(lines)), 10_000)
  return { node, lines, line }
}

const cookie = `hex:${"6b".repeat(32)}`
const plain = { security: "plain" } as const

describe("a refused connection", () => {
  it.each<readonly [string, Partial<Configuration>, Partial<Configuration>, object]>([
    ["wrong_cookie", {}, { cookie }, { reason: "auth_failed", problem: "wrong_key" }],
    ["wrong_cookie", plain, { cookie }, { reason: "auth_failed" }],
    ["other_cluster", {}, { cluster: "other" }, { reason: "auth_failed", problem: "nothing_in_common" }],
    ["other_cluster", plain, { cluster: "other" }, { reason: "cluster_mismatch" }]
  ])(
    "has the reason %s in both nodes' logs, in peers() and in a diagnosis, with %j",
    async (reason, both, different, fields) => {
      const a = await logging({ ...settings("a"), ...both })
      const b = await logging({ ...settings("b", [a.node]), ...both, ...different })
      const dialled = await b.line(/^cannot connect to a peer/)
      const refused = await a.line(/refused a connection/)
      for (const { text } of [dialled, refused]) assert.isTrue(text.endsWith(` [${reason}]`), text)
      assert.strictEqual(b.node.peers()[0]?.failure?.reason, reason)
      assert.strictEqual((await b.node.diagnose(a.node.self.addresses[0]!)).steps.at(-1)?.reason, reason)
      assert.include(dialled.fields, fields, "programs match on the fields")
    }
  )

  it("has the reason not_admitted in both nodes' logs if admit returns false", async () => {
    const a = await logging(settings("a"), { admit: () => false })
    const b = await logging(settings("b", [a.node]))
    for (const { text } of [await a.line(/^refused a node/), await b.line(/did not admit each other/)]) {
      assert.match(text, / \[not_admitted\]$/)
    }
  })
})

describe("the log of a node", () => {
  it("mentions an observer only at the debug level", async () => {
    const { cluster, cookie } = settings("a")
    const a = await logging(settings("a"))
    const peer = Peer.fromAddress(Address.parseUnsafe(a.node.self.addresses[0]!))
    await Observer.make({ cluster: cluster!, cookie: cookie as string }).pipe(
      Effect.flatMap((observer) => Stream.runHead(observer.observe(peer))),
      Effect.provide(Tcp.layer()),
      Effect.scoped,
      Effect.runPromise
    )
    assert.strictEqual((await a.line(/observer/)).level, "debug")
  })

  it("joins the lines of a schema's error, but shows a line break in a key", async () => {
    const issues = [{ message: 'Expected string\n  at ["room"]' }]
    const schema = { "~standard": { version: 1, vendor: "test", validate: () => ({ issues }) } } as const
    const a = await logging(settings("a"))
    const b = await joinTest(settings("b", [a.node]))
    a.node.channel("rooms", { schema }).on("message", () => {})
    await a.node.presence("online", { schema })
    await b.awaitMembers(2)
    await b.channel("rooms").broadcast({ room: 1 })
    ;(await b.presence("online")).publish("user\n7", { room: 1 })
    const [message, entry] = [await a.line(/^skipped a message/), await a.line(/^skipped an entry/)]
    for (const line of [message, entry]) assert.include(line.message, 'Expected string at ["room"]')
    assert.strictEqual(entry.fields["key"], "user\\u000a7")
  })
})
