import { assert, describe, it } from "vitest"
import { behaveAsOne } from "./support/behaviour.ts"
import { Server, three } from "./support/servers.ts"

describe("three servers of socket.io over gc", () => {
  behaveAsOne(() => ["gc"])

  it("stop counting a server once it has closed", async () => {
    const { servers } = await three()
    await servers[2].call("close")
    await Promise.all([servers[0].until("count", 2), servers[1].until("count", 2)])
    assert.strictEqual(await servers[0].call("members"), 3)
  })

  it("send broadcasts one by one if maxMessageSize is too small for a batch", async () => {
    const { clients, servers } = await three("gc", "1000")
    const texts = Array.from({ length: 10 }, (_, index) => String(index).repeat(400))
    await servers[0].call("emitEach", { texts })
    for (const { heard, hears } of clients) {
      await hears(texts.length)
      assert.deepStrictEqual(
        heard.map(([, text]) => text),
        texts
      )
    }
  })

  it("deliver what a server emits right before its node leaves", async () => {
    const { clients, servers } = await three()
    await servers[0].call("emitAndLeave", { texts: ["one", "two", "three"] })
    for (const { heard, hears } of clients.slice(1)) {
      await hears(3)
      assert.deepStrictEqual(
        heard.map(([, text]) => text),
        ["one", "two", "three"]
      )
    }
  })

  it("complete pending requests as soon as an unresponsive server is killed", async () => {
    const { clients, servers } = await three()
    const [a, b, c] = servers
    c.child.signal("SIGSTOP")
    // Both requests wait for the frozen server until it is killed.
    const asked = [a.call<ReadonlyArray<{ at: string }>>("fetch"), b.call("askServers", { values: ["this"] })] as const
    await a.call("emit", { values: ["while it is frozen"] })
    await Promise.all([clients[0].hears(1), clients[1].hears(1)])
    await c.child.kill()
    const [sockets, answers] = await Promise.all(asked)
    assert.sameMembers(
      sockets.map(({ at }) => at),
      ["a", "b"]
    )
    assert.deepStrictEqual(answers, ["a heard this"])
    await Promise.all([a.until("count", 2), b.until("count", 2)])
  })

  it.each([
    ["the default detector", "lan"],
    ["a slower one", { heartbeat: "2 seconds", suspectAfter: "7 seconds", downAfter: "13 seconds" }]
  ])("complete their requests once a frozen server is declared down by %s", async (_, detector) => {
    const { servers } = await three("gc", "", "", JSON.stringify(detector))
    const [a, b, c] = servers
    c.child.signal("SIGSTOP")
    const [sockets, answers] = await Promise.all([a.call("fetch"), b.call("askServers", { values: ["this"] })])
    assert.deepStrictEqual(answers, ["a heard this"])
    assert.sameMembers(
      (sockets as ReadonlyArray<{ at: string }>).map(({ at }) => at),
      ["a", "b"]
    )
  })

  it("answer the fetchSockets that a server makes as it resumes after it was declared down", async () => {
    const { servers } = await three("gc")
    const [a, , c] = servers
    c.child.signal("SIGSTOP")
    await a.call("fetch")
    await servers[1].call("fetch")
    const fetching = c.call("fetch")
    c.child.signal("SIGCONT")
    assert.sameMembers(
      ((await fetching) as ReadonlyArray<{ at: string }>).map(({ at }) => at),
      ["a", "b", "c"]
    )
  })

  it("complete a broadcast without a server that is killed before it reaches its clients", async () => {
    const { clients, servers } = await three("gc")
    servers[2].child.signal("SIGSTOP")
    const asked = servers[0].call<Array<string>>("ask", { values: ["question"], timeout: 60_000 })
    await Promise.all([clients[0].hears(1), clients[1].hears(1)])
    await servers[2].child.kill()
    assert.sameMembers(
      await asked,
      clients.slice(0, 2).map(({ socket }) => socket.id ?? "")
    )
  })

  it("return the acknowledgements so far if a server is killed after reaching its clients", async () => {
    const { clients, servers } = await three("gc")
    const asked = servers[0].call<{ error: string; responses: Array<string> }>("ask", {
      values: ["unanswered"],
      timeout: 1_000
    })
    await clients[2].hears(1)
    await servers[2].child.kill()
    assert.deepStrictEqual(await asked, { error: "operation has timed out", responses: [] })
  })

  it("fail their requests instead of leaving out a hung server, which still gets them", async () => {
    const detector = { heartbeat: "1 second", suspectAfter: "3 seconds", downAfter: "10 minutes" }
    const { clients, servers } = await three("gc", "", "4000", JSON.stringify(detector))
    const [a, b, c] = servers
    c.child.signal("SIGSTOP")
    const missing = ["c@127.0.0.1"]
    // The server is suspected during the first round, and so before the second.
    for (const value of ["alive", "suspected"]) {
      const [sockets, answers, acknowledged] = await Promise.all([
        a.call("fetch"),
        b.call("askServers", { values: [value] }),
        a.call<{ error: string; responses: Array<string> }>("ask", { values: ["question"], timeout: 4_000 })
      ])
      assert.deepStrictEqual(sockets, { error: "timeout reached while waiting for fetchSockets response", missing })
      const error = "timeout reached: only 1 responses received out of 2"
      assert.deepStrictEqual(answers, { error, missing, responses: [`a heard ${value}`] })
      assert.strictEqual(acknowledged.error, "operation has timed out")
      assert.sameMembers(
        acknowledged.responses,
        clients.slice(0, 2).map(({ socket }) => socket.id ?? "")
      )
    }
    const fetched = a.call<ReadonlyArray<unknown>>("fetch")
    c.child.signal("SIGCONT")
    assert.lengthOf(await fetched, 3)
    await clients[2].hears(2)
    await c.until("asked", ["alive", "suspected"])
  })

  it("fetch all sockets even if the caller's event loop is blocked for longer than the timeout", async () => {
    const { servers } = await three("gc", "", "1000")
    const sockets = await servers[0].call<ReadonlyArray<{ at: string }>>("fetch", { blockedFor: 1_500 })
    assert.sameMembers(
      sockets.map(({ at }) => at),
      ["a", "b", "c"]
    )
    assert.deepStrictEqual(servers[0].warnings, [])
  })

  it("send nothing to members without socket.io", async () => {
    const { clients, seeds, servers } = await three()
    const other = new Server("d", seeds, "none")
    await other.started()
    await servers[0].until("members", 4)
    assert.strictEqual(await servers[0].call("count"), 3)
    await servers[0].call("emit", { values: ["to", "clients"] })
    await Promise.all(clients.map((client) => client.hears(1)))
    await servers[0].call("fence")
    await other.child.said('"fence"')
    other.child.signal("SIGTERM")
    await other.child.ended
    assert.deepStrictEqual(other.warnings, [])
  })
})
