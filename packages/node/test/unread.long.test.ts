import { once } from "node:events"
import { assert, describe, it } from "vitest"
import { joinPair, joinTest, settings } from "./support/nodes.ts"

/** More messages than a link buffers for a receiver that does not read. */
const [messages, size] = [40, 1 << 20]

describe("messages that no loop reads", () => {
  it("wait for the next listener without making their sender wait", async () => {
    const { a, b } = await joinPair()
    const channel = b.channel<string>("moves")
    const first = once(channel, "message")
    await a.channel("moves").broadcast("first")
    await first
    // These messages far exceed the channel's flow-control window. If the sender had to wait for a
    // reader, they would expire first.
    const count = 30
    for (let sent = 0; sent < count; sent++) await a.channel("moves").broadcast("x".repeat(50_000))
    let came = 0
    for await (const _ of channel) if (++came === count) break
    assert.deepStrictEqual(b.warnings, [])
  })

  it("delay neither their sender nor the other nodes, and are dropped with a warning", async () => {
    const a = await joinTest(settings("a"))
    const [b, c, d] = await Promise.all(["b", "c", "d"].map((name) => joinTest(settings(name, [a]))))
    assert(b !== undefined && c !== undefined && d !== undefined)
    await Promise.all([a, b, c, d].map((node) => node.awaitMembers(4)))
    // b only sends, c has stopped reading, d reads.
    await b.bytes("files").send("a@127.0.0.1", Uint8Array.of(1))
    const heardByC = (async () => {
      for await (const { message } of c.bytes("files")) return message.length
      return 0
    })()
    const heardByD = (async () => {
      let count = 0
      for await (const _ of d.bytes("files")) if (++count === messages) break
      return count
    })()
    for (let index = 0; index < messages; index++) {
      assert.strictEqual((await a.bytes("files").broadcast(new Uint8Array(size))).length, 3)
    }
    assert.deepStrictEqual(await Promise.all([heardByC, heardByD]), [size, messages])
    assert.match(
      b.warnings.join("\n"),
      /dropped incoming messages, because nothing is reading their channel on this node/
    )
    assert.match(c.warnings.join("\n"), /dropped \d+ messages, because nothing read them within 5 s/)
  })
})
