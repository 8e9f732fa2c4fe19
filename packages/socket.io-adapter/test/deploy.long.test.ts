import { firstCodeIn, sectionIn } from "@gc/harness/markdown"
import { readFileSync } from "node:fs"
import { assert, describe, it } from "vitest"
import { type Client, connect, Server } from "./support/servers.ts"

interface Running {
  readonly name: string
  readonly server: Server
  readonly address: string
  readonly port: number
  readonly client: Client
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8")

describe("three processes with Express and socket.io", () => {
  it("reach all clients throughout a rolling deploy", async () => {
    // All processes load their modules at the same time, and start one by one.
    const prepared = ["a", "b", "c", "d", "e", "f"].map((name) => [name, new Server(name, [], "express")] as const)
    const running: Array<Running> = []
    const allHear = async (text: string): Promise<void> => {
      for (const { client } of running) {
        await client.hears(1)
        assert.deepStrictEqual(client.heard.splice(0), [["said", text]])
      }
    }
    const startNext = async (): Promise<void> => {
      const [name, server] = prepared.shift() ?? assert.fail("all processes have started")
      server.child.type(running.map(({ address }) => address).join())
      const { address = "", port = 0 } = await server.started()
      await allHear(`${name} starts`)
      running.push({ name, server, address, port, client: await connect(port) })
    }
    const stopOldest = async (): Promise<void> => {
      const { name, server } = running[0] ?? assert.fail("no process runs")
      server.child.signal("SIGTERM")
      await allHear(`${name} stops`)
      running.shift()
      assert.strictEqual((await server.child.ended).signal, "SIGTERM")
    }

    while (running.length < 3) await startNext()

    const response = await fetch(`http://127.0.0.1:${running[0]?.port}/sockets`)
    assert.sameMembers(
      (await response.json()) as Array<string>,
      running.map(({ client }) => client.socket.id ?? "")
    )

    while (prepared.length > 0) {
      await startNext()
      await stopOldest()
    }
  })

  it("shut down with the same code that the guide to WebSockets shows", () => {
    const listener = firstCodeIn(sectionIn(read("../../../docs/guides/websockets.md"), "## Shut down gracefully"), "js")
    assert.include(read("support/express.mjs"), listener)
  })
})
