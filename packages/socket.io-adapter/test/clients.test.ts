import { createAdapter } from "@gc/socket.io-adapter"
import { expect, onTestFinished, test } from "vitest"
import { start } from "./support/likeOneServer.ts"
import { collectWarnings } from "./support/warnings.ts"

const nested = (depth: number, innermost = "") => `${"[".repeat(depth)}${innermost}${"]".repeat(depth)}`

/** Connects a client that writes its packets by hand, because socket.io's own client cannot encode them. */
const rawClient = (port: number, auth: string, acknowledge: (id: string) => Array<string | Uint8Array<ArrayBuffer>>) =>
  new Promise<void>((resolve) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/socket.io/?EIO=4&transport=websocket`)
    onTestFinished(() => socket.close())
    socket.addEventListener("message", ({ data }: { readonly data: string }) => {
      const id = /^42(\d+)/.exec(data)?.[1]
      if (data.startsWith("0")) socket.send(`40${auth}`)
      else if (data.startsWith("40")) resolve()
      else if (id !== undefined) for (const message of acknowledge(id)) socket.send(message)
    })
  })

test("broadcasts, acknowledgements and fetchSockets reach the clients of another server", async () => {
  const { clients, indexOf, io, settled } = await start(2, { clients: 2 })
  io.emit("news", 1)
  await settled()
  expect(clients.map(({ heard }) => heard)).toEqual([['["news",1]'], ['["news",1]']])
  const replies = await io.timeout(20_000).emitWithAck("ask")
  expect(replies.map(({ from }: { from: number }) => from).toSorted()).toEqual([0, 1])
  expect((await io.fetchSockets()).map(({ id }) => indexOf(id))).toEqual([0, 1])
})

test("a namespace of socket.io 4.5 is rejected with the version that is needed", async () => {
  const { clusters, io } = await start(2, { clients: 0 })
  const old = { name: "/old", server: { encoder: io.encoder } }
  expect(() => createAdapter(clusters[0]!)(old)).toThrow("needs socket.io 4.6 or newer")
})

const placeholders = (count: number) => Array.from({ length: count }, () => '{"_placeholder":true,"num":0}').join()

test.each([
  ["is nested 10,000 levels deep", (id: string) => [`43${id}[${nested(10_000)}]`], "more than 3000 levels deep"],
  [
    "refers to one large attachment 10,000 times",
    (id: string) => [`461-${id}[[${placeholders(10_000)}]]`, new Uint8Array(900_000)],
    "refers to binary data so often"
  ],
  [
    "has 10,000 attachments below one long key",
    (id: string) => [`461-${id}[{"${"k".repeat(500_000)}":[${placeholders(10_000)}]}]`, new Uint8Array(1)],
    "refers to binary data so often"
  ]
])("an acknowledgement that %s is dropped with a warning", async (_, acknowledge, reason) => {
  const warnings = collectWarnings()
  const { io, ports } = await start(2, { clients: 0 })
  let acknowledgement: typeof acknowledge = acknowledge
  await rawClient(ports[1]!, "", (id) => acknowledgement(id))
  const replies: Array<unknown> = []
  const ask = { type: 2, data: ["ask"] }
  const everyone = { rooms: new Set<string>(), flags: { timeout: 20_000 } }
  io.of("/").adapter.broadcastWithAck(
    ask,
    everyone,
    () => {},
    (reply) => replies.push(reply)
  )
  await expect
    .poll(() => warnings.join(), { timeout: 20_000 })
    .toMatch(new RegExp(`dropped a client's acknowledgement .*${reason}`))

  acknowledgement = (id) => [`43${id}[${nested(2_990)}]`]
  expect(JSON.stringify(await io.timeout(20_000).emitWithAck("ask"))).toBe(nested(2_991))
  expect(replies).toEqual([])
})

// The smaller depth only exceeds the limit together with the levels that the reply adds.
test.each([2_995, 10_000])(
  "fetchSockets returns a socket without its handshake.auth if that is nested %d levels deep",
  async (depth) => {
    const warnings = collectWarnings()
    const { io, ports } = await start(2, { clients: 0 })
    await rawClient(ports[1]!, `{"token":${nested(depth)}}`, () => [])
    const [socket, ...others] = await io.fetchSockets()
    expect([socket?.handshake.address, socket?.handshake.auth, others]).toEqual(["127.0.0.1", undefined, []])
    await expect.poll(() => warnings.join()).toContain("without handshake.auth")
  }
)

test("a server that closes is no longer counted by the others", async () => {
  const { all, io } = await start(2, { clients: 0 })
  expect(await io.of("/").adapter.serverCount()).toBe(2)
  await all[1]?.close()
  await expect.poll(() => io.of("/").adapter.serverCount(), { timeout: 20_000 }).toBe(1)
})
