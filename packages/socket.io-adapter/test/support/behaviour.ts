import { assert, it } from "vitest"
import { connect, three } from "./servers.ts"

const join = (client: Awaited<ReturnType<typeof connect>>, room: string): Promise<unknown> =>
  client.socket.emitWithAck("join", room)

const heardBy = (clients: ReadonlyArray<{ readonly heard: ReadonlyArray<ReadonlyArray<unknown>> }>) =>
  clients.map(({ heard }) => heard.map((values) => values.slice(1)))

/** Tests what socket.io guarantees for several servers with any adapter. */
export const behaveAsOne = (adapter: () => ReadonlyArray<string>): void => {
  it("reach the clients of every server with broadcasts, rooms and a socket's own broadcasts", async () => {
    const { clients, ports, servers } = await three(...adapter())
    const [a, b] = servers
    await a.call("emit", { values: ["all", 1, { text: "ü" }, { bytes: "00ff" }] })
    await Promise.all(clients.map((client) => client.hears(1)))
    for (const { heard } of clients) {
      assert.deepStrictEqual(heard[0]?.slice(0, 3), ["all", 1, { text: "ü" }])
      assert.deepStrictEqual([...((heard[0]?.[3] ?? []) as Uint8Array)], [0, 255])
      heard.length = 0
    }

    await join(clients[1], "cats")
    await join(clients[2], "cats")
    await join(clients[2], "dogs")
    await a.call("emit", { room: "cats", except: "dogs", values: ["to", "cats but dogs"] })
    await a.call("emit", { room: "cats", values: ["to", "cats"] })
    await a.call("local", { values: ["to", "those here"] })
    clients[2].socket.emit("emit", "cats", "to", "the others in the room")
    await Promise.all([clients[0].hears(1), clients[1].hears(3), clients[2].hears(1)])
    await a.call("emit", { values: ["to", "the end"] })
    await Promise.all([clients[0].hears(2), clients[1].hears(4), clients[2].hears(2)])
    const [atA, atB, atC] = heardBy(clients)
    assert.deepStrictEqual(atA, [["those here"], ["the end"]])
    assert.sameDeepMembers([...(atB ?? [])], [["cats but dogs"], ["cats"], ["the others in the room"], ["the end"]])
    assert.deepStrictEqual(atC, [["cats"], ["the end"]])

    const reader = await connect(ports[2] ?? 0, "/news")
    await b.call("emit", { namespace: "/news", values: ["to", "readers"] })
    await reader.hears(1)
    assert.deepStrictEqual(clients[2].heard.length, 2)
  })

  it("send strings of any length, in order, over WebSocket and long-polling", async () => {
    const { clients, ports, servers } = await three(...adapter())
    const polls = await connect(ports[1] ?? 0, "/", "polling")
    const texts = [1, 100, 200, 10_000, 70_000, 300_000].map((length) =>
      "aü€🙂".repeat(length / 5 + 1).slice(0, length)
    )
    await servers[0].call("emitEach", { texts: [...texts, ...texts] })
    for (const { heard, hears } of [...clients, polls]) {
      await hears(2 * texts.length)
      assert.deepStrictEqual(
        heard.map(([, text]) => text),
        [...texts, ...texts]
      )
    }
  })

  it("fetch, move and disconnect sockets of each other", async () => {
    const { clients, servers } = await three(...adapter())
    const [a, b, c] = servers
    const sockets = await a.call<ReadonlyArray<{ id: string; at: string; hasHandshake: boolean }>>("fetch")
    assert.sameMembers(
      sockets.map(({ id }) => id),
      clients.map(({ socket }) => socket.id ?? "")
    )
    assert.sameMembers(
      sockets.map(({ at }) => at),
      ["a", "b", "c"]
    )
    assert.isTrue(sockets.every(({ hasHandshake }) => hasHandshake))

    await join(clients[1], "cats")
    await a.call("join", { room: "cats", rooms: ["pets", "all"] })
    const at = ({ at, rooms }: { at: string; rooms: ReadonlyArray<string> }) => ({ at, rooms })
    // Messages of two servers reach a third in any order.
    let inPets: ReadonlyArray<{ at: string; rooms: ReadonlyArray<string> }> = []
    while (inPets.length === 0) inPets = await c.call("fetch", { room: "pets" })
    assert.deepStrictEqual(inPets.map(at), [{ at: "b", rooms: ["cats", "pets", "all"] }])
    await c.call("leave", { room: "cats", rooms: ["pets"] })
    await a.until("fetch", [], { room: "pets" })

    const gone = new Promise((resolve) => clients[1].socket.once("disconnect", resolve))
    await a.call("disconnect", { room: "cats" })
    await gone
    assert.isTrue(clients[0].socket.connected && clients[2].socket.connected)
    assert.strictEqual((await b.call<ReadonlyArray<unknown>>("fetch")).length, 2)
  })

  it("collect responses of all clients, and of all servers", async () => {
    const { clients, servers } = await three(...adapter())
    const [a] = servers
    assert.sameMembers(
      await a.call<Array<string>>("ask", { values: ["question", 1], timeout: 5_000 }),
      clients.map(({ socket }) => socket.id ?? "")
    )
    assert.deepStrictEqual(await a.call("ask", { room: "nobody", values: ["question"], timeout: 5_000 }), [])
    const silent = await a.call<{ error: string; responses: ReadonlyArray<unknown> }>("ask", {
      values: ["unanswered"],
      timeout: 200
    })
    assert.deepStrictEqual(silent, { error: "operation has timed out", responses: [] })
    assert.sameMembers(await a.call<Array<string>>("askServers", { values: ["this"] }), [
      "b heard this",
      "c heard this"
    ])
    await a.call("tell", { values: ["news", { bytes: "00ff" }] })
    const told = [["news", { type: "Buffer", data: [0, 255] }]]
    await Promise.all([servers[1].until("heard", told), servers[2].until("heard", told)])
    assert.deepStrictEqual(await a.call("heard"), [])
  })
}
