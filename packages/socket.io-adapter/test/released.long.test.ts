import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { assert, beforeAll, describe, it } from "vitest"
import { connect, Server } from "./support/servers.ts"

describe("a server of socket.io of the last release and one of this commit", () => {
  beforeAll(unpackReleased)

  it("reach the clients and handlers of each other", async () => {
    const released = new Server("released", [], "released", releasedFolder)
    const { address = "", port = 0 } = await released.started()
    const current = new Server("current", [address], "gc")
    const servers = [released, current]
    const ports = [port, (await current.started()).port ?? 0]
    await Promise.all(servers.map((server) => server.until("count", 2)))
    const clients = await Promise.all(ports.map((port) => connect(port)))
    const ids = clients.map(({ socket }) => socket.id ?? "")

    for (const [index, server] of servers.entries()) {
      const [here, other] = index === 0 ? ["released", "current"] : ["current", "released"]
      await server.call("emit", { values: ["all", here, { bytes: "00ff" }] })
      assert.sameMembers(await server.call<Array<string>>("ask", { values: ["question"], timeout: 20_000 }), ids)
      await server.call("join", { rooms: [`room of ${here}`] })
      await server.call("emit", { room: `room of ${here}`, values: ["a room", here] })
      const sockets = await server.call<ReadonlyArray<Record<string, unknown>>>("fetch", { room: `room of ${here}` })
      assert.sameMembers(
        sockets.map(({ at, id }) => `${String(at)} ${String(id)}`),
        [`released ${ids[0]}`, `current ${ids[1]}`]
      )
      assert.deepStrictEqual(await server.call("askServers", { values: ["this"] }), [`${other} heard this`])
      await server.call("tell", { values: [here] })
      for (const { heard, hears } of clients) {
        await hears(3)
        const bytes = heard[0]?.[2] as Uint8Array
        assert.deepStrictEqual(
          [[...(heard[0] ?? [])].slice(0, 2), [...bytes], ...heard.slice(1)],
          [["all", here], [0, 255], ["question"], ["a room", here]]
        )
        heard.length = 0
      }
    }
    await released.until("heard", [["current"]])
    await current.until("heard", [["released"]])
    assert.deepStrictEqual([...released.warnings, ...current.warnings], [])
  })
})
