import { createAdapter } from "@gc/socket.io-adapter"
import { createServer } from "node:http"
import { Server } from "socket.io"
import { assert, describe, expect, it, onTestFinished } from "vitest"
import { start } from "./support/likeOneServer.ts"
import { connect } from "./support/servers.ts"
import { nextWarning } from "./support/warnings.ts"

const tenants = (io: Server): void => void io.of(/^\/tenant-\d$/)

describe("a socket.io server in a cluster", () => {
  it("reaches another server's clients in a new namespace from its first message on", async () => {
    const { io, ports } = await start(2, { clients: 0, prepare: tenants })
    const client = await connect(ports[1] ?? 0, "/tenant-1")
    const namespace = io.of("/tenant-1")
    namespace.emit("first")
    assert.lengthOf(await namespace.fetchSockets(), 1)
    await client.hears(1)
    assert.deepStrictEqual(client.heard, [["first"]])
  })

  it("reaches another server's clients right after it has been created", async () => {
    const { clusters, io, ports } = await start(2, { clients: 0 })
    await io.close()
    const client = await connect(ports[1] ?? 0)
    const created = new Server({ adapter: createAdapter(clusters[0] as never) })
    created.emit("first")
    assert.lengthOf(await created.fetchSockets(), 1)
    assert.deepStrictEqual(await created.timeout(20_000).emitWithAck("question"), [client.socket.id])
    assert.deepStrictEqual(client.heard, [["first"], ["question"]])
  })

  it("is no server once it has closed, even if a client is in a middleware, and is one again when it listens", async () => {
    const { all, clusters, io, ports } = await start(2, { clients: 0 })
    io.on("ask", (reply: (value: string) => void) => reply("here"))
    await new Promise((resolve) => {
      io.use((socket) => resolve(socket.join("a room")))
      connect(ports[0] ?? 0).catch(() => {})
    })
    await io.close()
    await io.fetchSockets()
    assert.notProperty(clusters[0]?.self.metadata, "socket.io")
    await io.attach(createServer()).fetchSockets()
    assert.deepStrictEqual(await all[1]?.serverSideEmitWithAck("ask"), ["here"])
  })

  it("disconnects another server's clients before they get what its own disconnect handlers emit", async () => {
    const { clients, io } = await start(2, { clients: 2 })
    for (const socket of io.sockets.sockets.values()) socket.on("disconnect", () => io.emit("gone"))
    io.disconnectSockets()
    await expect.poll(() => clients[1]?.heard).toEqual(["disconnected"])
  })

  it("does not wait for replies from servers that lack the namespace", async () => {
    const { all, io } = await start(3, { clients: 0, prepare: tenants })
    const namespace = io.of("/tenant-1")
    all[1]?.of("/tenant-1").on("ask", (answer: (value: string) => void) => answer("the second server"))
    assert.deepStrictEqual(await namespace.serverSideEmitWithAck("ask"), ["the second server"])
    assert.deepStrictEqual(await namespace.timeout(20_000).emitWithAck("question"), [])
    assert.strictEqual(await namespace.adapter.serverCount(), 2)
  })

  it("fetches another server's sockets even if their data can't be converted to JSON", async () => {
    const circular: { self?: unknown } = {}
    circular.self = circular
    const throwing = {
      kept: true,
      get now(): never {
        throw new Error("a getter of the program")
      }
    }
    const { proxy, revoke } = Proxy.revocable({}, {})
    revoke()
    const { indexOf, io } = await start(2, {
      clients: 2 * 9,
      prepare: (server) =>
        server.on("connection", (socket) => {
          const { index } = socket.handshake.auth as { index: number }
          // Middleware often adds to the handshake.
          if (index === 1) Object.assign(socket.handshake, { session: circular, sessionStore: circular })
          const data = [{ index }, { balance: 5n, circular, kept: true }, null, undefined, "text", 5n, [5n], throwing]
          socket.data = [...data, proxy][index >> 1]
        })
    })
    const here: Array<unknown> = []
    const elsewhere: Array<unknown> = []
    for (const { data, id } of await io.fetchSockets()) {
      const index = indexOf(id)
      ;(index % 2 === 0 ? here : elsewhere)[index >> 1] = data
    }
    assert.lengthOf(here, 9)
    const kept = { kept: true }
    assert.deepStrictEqual(elsewhere, [{ index: 1 }, kept, null, undefined, "text", {}, {}, kept, {}])
  })

  it("fetches all sockets even if the reply, or one socket's data, exceeds maxMessageSize", async () => {
    const { indexOf, io } = await start(2, {
      clients: 20,
      maxMessageSize: 10_000,
      prepare: (server) =>
        server.on("connection", (socket) => {
          const { index } = socket.handshake.auth as { index: number }
          socket.data = "x".repeat(index === 7 ? 20_000 : 3_000)
        })
    })
    const sockets = await io.fetchSockets()
    assert.sameMembers(
      sockets.map(({ id }) => indexOf(id)),
      Array.from({ length: 20 }, (_, index) => index)
    )
    for (const { data, id } of sockets) {
      if (indexOf(id) === 7) assert.deepStrictEqual(data, {})
      else assert.lengthOf(data as string, 3_000)
    }
  })

  it("fails with only the local acknowledgements if the broadcast exceeds maxMessageSize", async () => {
    const { clients, io } = await start(2, { clients: 2, maxMessageSize: 10_000 })
    await expect(io.timeout(2_000).emitWithAck("question", "x".repeat(20_000))).rejects.toMatchObject({
      message: "operation has timed out",
      responses: [{ from: 0 }]
    })
    assert.deepStrictEqual(clients[1]?.heard, [])
  })

  it("fails to ask a fetched socket that has gone", async () => {
    const { all, io } = await start(2, { clients: 2 })
    const remote = (await io.fetchSockets()).find(({ id }) => !io.sockets.sockets.has(id))
    assert.deepStrictEqual(await remote?.timeout(20_000).emitWithAck("question"), { from: 1, got: 1 })
    all[1]?.local.disconnectSockets()
    await expect(remote?.timeout(500).emitWithAck("question")).rejects.toThrow("operation has timed out")
  })

  it("frees the questions that another server's clients have ignored", async () => {
    const { all, clients, io } = await start(2, { clients: 2 })
    for (const { socket } of clients) socket.offAny()
    const [socket] = all[1]?.sockets.sockets.values() ?? []
    const { acks } = socket as unknown as { readonly acks: Map<number, unknown> }
    const whenAsked = new Promise((resolve) => socket?.onAnyOutgoing(() => resolve(acks.size)))
    await expect(io.timeout(1_000).emitWithAck("ignored")).rejects.toThrow("operation has timed out")
    assert.strictEqual(await whenAsked, 1)
    await expect.poll(() => acks.size, { timeout: 20_000 }).toBe(0)
  })

  it("leaves out the parts of socket.data that JSON would lose, with a warning", async () => {
    const { all, io } = await start(2, { clients: 2 })
    const [socket = assert.fail("no socket")] = all[1]?.sockets.sockets.values() ?? []
    const fetchWith = async (data: unknown): Promise<unknown> => {
      socket.data = data
      return (await io.in(socket.id).fetchSockets())[0]?.data
    }
    const warned = nextWarning()
    const user = { name: "ada", roles: new Set(["editor"]), score: Number.NaN, since: new Date(0) }
    assert.deepStrictEqual(await fetchWith({ user }), { user: { name: "ada", since: "1970-01-01T00:00:00.000Z" } })
    assert.include(await warned, "without data.user.roles, because JSON would turn this Set into {}")
    assert.deepStrictEqual(await fetchWith(new Map([[1, 2]])), {})
  })
})

describe("an onAnyOutgoing listener of another server", () => {
  const buffers = Array.from({ length: 12 }, (_, index) => Buffer.from([index]))

  it.for<[string, ReadonlyArray<unknown>]>([
    ["more than ten buffers", ["gallery", { buffers }]],
    ["more than a hundred arguments", ["list", ...Array.from({ length: 150 }, (_, index) => index)]],
    ["no event name", [{ note: "[" }]]
  ])("gets a broadcast with %s", async ([, values]) => {
    const namespace = "/news"
    const { all, io } = await start(2, { clients: 2, namespace, prepare: (server) => void server.of(namespace) })
    const [socket] = all[1]?.of(namespace).sockets.values() ?? []
    const heard = new Promise((resolve) => socket?.onAnyOutgoing((...given) => resolve(given)))
    io.of(namespace).emit(...(values as [string]))
    assert.deepStrictEqual(await heard, values)
  })
})

describe("serverSideEmit", () => {
  it.for<[string, unknown]>([
    ["this Set into {} (at 1.roles)", { roles: new Set([1]) }],
    ["NaN into null (at 1)", Number.NaN],
    ["this invalid Date into null (at 1.0)", [new Date(Number.NaN)]]
  ])("throws if JSON would turn %s", async ([text, value]) => {
    const { io } = await start(2, { clients: 0 })
    assert.throws(() => io.serverSideEmit("news", value), `JSON would turn ${text}`)
    await expect(io.serverSideEmitWithAck("news", value)).rejects.toThrow(`JSON would turn ${text}`)
  })

  it("drops a reply that JSON would change, with a warning, and doesn't throw in its listener", async () => {
    const { all, io } = await start(2, { clients: 0 })
    all[1]?.on("ask", (answer: (value: Error) => void) => answer(new Error("no")))
    const warned = nextWarning()
    await expect(io.serverSideEmitWithAck("ask")).rejects.toMatchObject({ missing: ["1@127.0.0.1"] })
    assert.match(await warned, /^dropped a reply to serverSideEmit for 0@.*the message of this Error/)
  })
})

describe("serverSideEmitWithAck", () => {
  it("fails at once if its message exceeds maxMessageSize", async () => {
    const { io } = await start(3, { clients: 0, maxMessageSize: 10_000 })
    const outcome = await io.serverSideEmitWithAck("ask", "x".repeat(20_000)).catch((error: unknown) => error)
    assert.instanceOf(outcome, Error)
    assert.match(
      outcome.message,
      /^channel socket\.io to \d@127\.0\.0\.1: cannot send a message of 2\d{4} bytes, because maxMessageSize is 10000; split the message/
    )
    assert.deepStrictEqual((outcome as Error & { responses?: unknown }).responses, [])
  })

  it("warns at the server whose reply exceeds maxMessageSize", async () => {
    const { all, io } = await start(2, { clients: 0, maxMessageSize: 10_000 })
    all[1]?.on("ask", (answer: (value: string) => void) => answer("x".repeat(20_000)))
    const warned = nextWarning()
    io.serverSideEmit("ask", () => {})
    assert.match(
      await warned,
      /^dropped a message or reply: channel socket\.io to 0@127\.0\.0\.1: cannot send a message of 2\d{4} bytes, because maxMessageSize/
    )
  })
})

describe("a broadcast with a callback", () => {
  it("emits no process warning if its timeout is missing or too short for a reply", async () => {
    const { clients, io } = await start(2, { clients: 2 })
    // The clients would answer every event, and on a fast machine within the timeout.
    for (const { socket } of clients) socket.offAny()
    const warnings: Array<string> = []
    const onWarning = ({ message }: Error): void => void warnings.push(message)
    process.on("warning", onWarning)
    onTestFinished(() => void process.off("warning", onWarning))
    for (const target of [io, io.timeout(5)]) {
      const error = await new Promise((resolve) => target.emit("unanswered", resolve))
      assert.match(String(error), /operation has timed out/)
    }
    await new Promise((resolve) => setTimeout(resolve, 20))
    assert.deepStrictEqual(warnings, [])
  })
})

describe("two servers of socket.io in one process", () => {
  it("can follow each other", async () => {
    const { all, clusters, io } = await start(2, { clients: 0 })
    await io.close()
    const cluster = clusters[0] ?? assert.fail("no cluster")
    const listeners = cluster.listenerCount("up")
    const successor = new Server({ adapter: createAdapter(cluster) })
    assert.strictEqual(cluster.listenerCount("up"), listeners)
    successor.on("ask", (reply: (value: string) => void) => setImmediate(reply, "successor"))
    await successor.fetchSockets()
    assert.deepStrictEqual(await all[1]?.serverSideEmitWithAck("ask"), ["successor"])
  })

  it("need different channels", async () => {
    const { clusters, io } = await start(2, { clients: 0 })
    const [cluster] = clusters
    assert.throws(
      () => new Server({ adapter: createAdapter(cluster as never) }),
      /two socket\.io servers in this process use the channel "socket\.io"; give one of them a different channel, for example with createAdapter\(cluster, \{ channel: "admin" \}\)/
    )
    const admin = new Server({ adapter: createAdapter(cluster as never, { channel: "admin" }) })
    onTestFinished(() => admin.of("/").adapter.close())
    assert.strictEqual(await admin.of("/").adapter.serverCount(), 1)
    await io.close()
    const successor = new Server({ adapter: createAdapter(cluster as never) })
    onTestFinished(() => successor.of("/").adapter.close())
    assert.strictEqual(await successor.of("/").adapter.serverCount(), 2)
  })
})
