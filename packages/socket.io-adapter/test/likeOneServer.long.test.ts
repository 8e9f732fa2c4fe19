import type { Socket } from "socket.io"
import { assert, describe, it } from "vitest"
import { type Servers, start } from "./support/likeOneServer.ts"
import { randomOf } from "./support/random.ts"
import { isBefore } from "./support/version.ts"

type Io = Servers["io"]

/** Before 4.7.3, socket.io itself loses the answer of a single socket on another server, whichever adapter it has. */
const asksOneSocket = !isBefore("4.7.3")

/** Runs `act` on a single server and on one of two, and asserts that all clients receive the same. */
const same = async (
  act: (servers: Servers, io: ReturnType<Io["of"]>) => unknown,
  options: Parameters<typeof start>[1] = {}
): Promise<ReadonlyArray<ReadonlyArray<string>>> => {
  const outcomes = []
  for (const count of [1, 2]) {
    const servers = await start(count, options)
    const answer = await act(servers, servers.io.of(String(options.namespace ?? "/")))
    await servers.settled()
    outcomes.push({ answer, heard: servers.clients.map(({ heard }) => heard) })
  }
  const [one, two] = outcomes
  assert.deepStrictEqual(two, one)
  return one?.heard ?? []
}

/** Returns the socket of a client on its server. */
const socketOf = ({ all, clients }: Servers, index: number): Socket =>
  all[index % all.length]?.sockets.sockets.get(clients[index]?.socket.id ?? "") ?? assert.fail("it is not connected")

/** The room of the client with this index. */
const room = (index: number) => `client ${index}`

const tenantsOf = new WeakMap<Io, ReturnType<Io["of"]>>()

const prepare = (io: Io): void => {
  const tenants = io.of(/^\/tenant-\d$/)
  tenantsOf.set(io, tenants)
  for (const namespace of [io.of("/"), io.of("/news"), tenants]) {
    namespace.use((socket, next) => {
      socket.data = { index: socket.handshake.auth["index"] as number }
      next(socket.handshake.auth["index"] === undefined ? new Error("no index") : undefined)
    })
    namespace.on("connection", (socket) => {
      const { index } = socket.data as { index: number }
      void socket.join([room(index), index % 3 === 0 ? "fizz" : "none", index > 2 ? "high" : "low"])
    })
  }
}

const values: Readonly<Record<string, unknown>> = {
  "a text": "text",
  "an empty text": "",
  "text of other scripts": "aü€🙂\u2028\u0000",
  "a long text": "0123456789".repeat(20_000),
  "half of a surrogate pair": "\ud83d",
  "a number": -1.5e300,
  "numbers without a form in JSON": [Number.NaN, Infinity, -0],
  booleans: [true, false],
  null: null,
  undefined,
  "undefined in an object and in an array": { a: undefined, b: [undefined] },
  "an array with holes": Object.assign([], { length: 2 }),
  "a date": new Date(0),
  "a Map, a Set and an Error": [new Map([[1, 2]]), new Set([1]), new Error("wrong")],
  "a value with toJSON": { toJSON: () => ({ is: "json" }) },
  "an object without a prototype": Object.assign(Object.create(null), { a: 1 }),
  "a key named __proto__": JSON.parse('{"__proto__":{"a":1}}'),
  "an object that looks like a placeholder": { placeholder: true, num: 0 },
  "a Buffer": Buffer.from([0, 1, 255]),
  "an empty Buffer": Buffer.alloc(0),
  "a part of a larger Buffer": Buffer.from([9, 1, 2, 9]).subarray(1, 3),
  "an ArrayBuffer": Uint8Array.of(1, 2, 3).buffer,
  "a DataView": new DataView(Uint8Array.of(1, 2, 3).buffer, 1),
  "a Uint8Array": Uint8Array.of(1, 2, 3),
  "a Float32Array": Float32Array.of(1.5, -2),
  "a BigInt64Array": BigInt64Array.of(1n),
  "bytes at several places": { a: [Buffer.from("x"), { b: new ArrayBuffer(2) }], c: "text" },
  "a long Buffer": Buffer.alloc(200_000, 7)
}

describe("two servers, compared with a single server", () => {
  it("deliver every kind of value in the same way", async () => {
    const heard = await same(
      (_, io) => {
        for (const [name, value] of Object.entries(values)) io.emit(name, value, "behind it")
      },
      { prepare }
    )
    for (const each of heard) assert.strictEqual(each.length, Object.keys(values).length)
  })

  it("collect the same acknowledgements for every kind of value", async () => {
    await same(
      async (_, io) => {
        const answers = []
        for (const [name, value] of Object.entries(values))
          answers.push(
            ((await io.timeout(20_000).emitWithAck(name, value)) as Array<object>)
              .map((each) => JSON.stringify(each))
              .sort()
          )
        return answers
      },
      { prepare }
    )
  })

  it("throw the same error for a value that cannot be encoded, and deliver the next one", async () => {
    await same(
      async (_, io) => {
        const circular: { self?: unknown } = {}
        circular.self = circular
        const thrown = []
        for (const value of [1n, { a: [1n] }, circular]) {
          for (const act of [
            () => io.emit("event", value),
            () => io.to("fizz").emit("event", value),
            () => io.timeout(1_000).emitWithAck("event", value)
          ]) {
            try {
              await act()
              thrown.push("nothing")
            } catch (error) {
              thrown.push((error as Error).name)
            }
          }
        }
        io.emit("afterwards")
        return thrown
      },
      { prepare }
    )
  })

  for (const namespace of ["/", "/news", "/tenant-1"]) {
    it(`treat rooms, exceptions and flags alike in the namespace ${namespace}`, async () => {
      await same(
        (_, io) => {
          io.to("fizz").emit("to a room", Buffer.from("a"))
          io.to(["fizz", "high"]).emit("to two rooms")
          io.except("fizz").emit("except a room")
          io.to("high")
            .except(["fizz", room(4)])
            .emit("to a room except two")
          io.in("nobody").emit("to nobody")
          io.compress(false).emit("not compressed")
          io.compress(true).emit("compressed")
          io.send("a message")
        },
        { prepare, namespace }
      )
    })

    it(`reach the same sockets right after room changes and disconnections in the namespace ${namespace}`, async () => {
      const heard = await same(
        async ({ indexOf }, io) => {
          io.in("high").socketsJoin(["new", "newer"])
          io.to("new").emit("after a join")
          const joined = await io.in("newer").fetchSockets()
          io.in([room(3), room(4)]).socketsLeave("new")
          io.to("new").emit("after a leave")
          io.in([room(0), room(1)]).disconnectSockets()
          io.emit("after the disconnection of two")
          return joined.map(({ id }) => indexOf(id)).sort(ascending)
        },
        { prepare, namespace }
      )
      assert.deepStrictEqual(heard[5], ['["after a join"]', '["after a leave"]', '["after the disconnection of two"]'])
      assert.deepStrictEqual(heard[1], ["disconnected"])
    })
  }

  it("deliver a socket's broadcasts to the same clients", async () => {
    const heard = await same(
      async (servers) => {
        const answers = []
        // Messages of two servers reach a third client in any order.
        for (const index of [0, 1, 3]) {
          const socket = socketOf(servers, index)
          socket.broadcast.emit("to the others", index, Buffer.from("a"))
          socket.to("fizz").emit("to the others in a room", index)
          socket.to(["fizz", "high"]).except(room(4)).emit("to the others in two rooms, except one", index)
          const acknowledged = (await socket.broadcast.timeout(20_000).emitWithAck("question")) as Array<{
            from: number
          }>
          answers.push(acknowledged.map(({ from }) => from).sort(ascending))
          await servers.settled()
        }
        return answers
      },
      { prepare }
    )
    assert.lengthOf(heard[3] ?? [], 8)
  })

  it("deliver volatile messages to the same idle WebSocket clients", async () => {
    const idle = [0, 1, 4, 5]
    const heard = await same(
      async (servers, io) => {
        await servers.settled()
        io.volatile.to(idle.map(room)).emit("of the server", Buffer.from("a"))
        await servers.settled()
        socketOf(servers, 1).volatile.to(idle.map(room)).emit("of a socket")
      },
      { prepare }
    )
    const ofServer = '["of the server",{"bytes":"61"}]'
    assert.deepStrictEqual(heard, [
      [ofServer, '["of a socket"]'],
      [ofServer],
      [],
      [],
      [ofServer, '["of a socket"]'],
      [ofServer, '["of a socket"]']
    ])
  })

  it("deliver the same values when serverSideEmit makes each server emit to its own clients", async () => {
    const refused = ["numbers without a form in JSON", "a Map, a Set and an Error"]
    const accepted = Object.entries(values).filter(([name]) => !refused.includes(name))
    const heard = await same(
      ({ all, io }) => {
        for (const [name, value] of accepted) {
          io.local.emit(name, value)
          // A single server without an adapter does not support `serverSideEmit`.
          if (all.length > 1) io.serverSideEmit("tell", name, value)
        }
      },
      {
        prepare: (io) => {
          prepare(io)
          io.on("tell", (name: string, value: unknown) => io.local.emit(name, value))
        }
      }
    )
    for (const each of heard) assert.lengthOf(each, accepted.length)
  })

  it("pass the same acknowledgements to a callback, even if one is missing", async () => {
    await same(
      async ({ clients, indexOf }, io) => {
        const ask = (target: Pick<typeof io, "timeout">, timeout: number): Promise<unknown> =>
          new Promise((resolve) => {
            target.timeout(timeout).emit("question", (error: Error | null, answers: unknown) => {
              const from = Array.isArray(answers)
                ? answers.map((each: { from: number }) => each.from).sort(ascending)
                : answers
              resolve([error?.message, from])
            })
          })
        const complete = await ask(io, 20_000)
        const single = []
        for (const socket of (await io.fetchSockets()).sort((a, b) => indexOf(a.id) - indexOf(b.id))) {
          if (asksOneSocket) single.push(await ask(socket as never, 20_000))
        }
        clients[3]?.socket.offAny()
        return { complete, single, incomplete: await ask(io, 2_000) }
      },
      { prepare }
    )
  })

  it("reach the same clients of a room in namespaces that match a regular expression", async () => {
    const heard = await same(
      ({ io }) => {
        tenantsOf.get(io)?.to("fizz").emit("to a room")
        tenantsOf.get(io)?.emit("to all")
      },
      { prepare, namespace: ["/tenant-1", "/tenant-2"] }
    )
    assert.deepStrictEqual(heard[0], ['["to a room"]', '["to all"]'])
    assert.deepStrictEqual(heard[3], ['["to a room"]', '["to all"]'])
  })

  it("return sockets from fetchSockets that have the same details and behaviour", async () => {
    await same(
      async ({ indexOf }, io) => {
        const sockets = (await io.fetchSockets()).sort((a, b) => indexOf(a.id) - indexOf(b.id))
        const details = []
        for (const { data, handshake, id, rooms } of sockets) {
          details.push({ data, auth: handshake.auth, rooms: [...rooms].filter((name) => name !== id) })
        }
        for (const socket of sockets) {
          socket.emit("to one", indexOf(socket.id))
          socket.join("by its object")
        }
        io.to("by its object").emit("to all of them")
        const answers = []
        for (const socket of asksOneSocket ? sockets : [])
          answers.push(await socket.timeout(20_000).emitWithAck("question"))
        sockets[2]?.leave("by its object")
        sockets[3]?.disconnect()
        io.to("by its object").emit("to the others")
        return { details, answers }
      },
      { prepare }
    )
  })

  it("give the same results for 3,000 random operations", async () => {
    await same(
      async (servers, io) => {
        const random = randomOf(20_261_224)
        const pick = <A>(from: ReadonlyArray<A>): A => from[Math.floor(random() * from.length)] as A
        const rooms = ["a", "b", "c", "fizz", "high", ...servers.clients.map((_, index) => room(index))]
        const kinds = Object.keys(values).filter((name) => !name.includes("long"))
        const answers = []
        for (let step = 0; step < 3_000; step++) {
          const all = random() < 0.3 ? io.to([]) : io.to(pick(rooms))
          const target = random() < 0.3 ? all.except(pick(rooms)) : all
          const act = random()
          if (act < 0.7) target.emit(String(step), values[pick(kinds)])
          else if (act < 0.82) target.socketsJoin(pick(rooms.slice(0, 3)))
          else if (act < 0.94) target.socketsLeave(pick(rooms.slice(0, 3)))
          else if (act < 0.97)
            answers.push((await target.fetchSockets()).map(({ id }) => servers.indexOf(id)).sort(ascending))
          else {
            const acknowledged = (await target.timeout(20_000).emitWithAck(String(step))) as Array<{ from: number }>
            answers.push(acknowledged.map(({ from }) => from).sort(ascending))
          }
        }
        return answers
      },
      { prepare, clients: 8 }
    )
  })
})

const ascending = (a: number, b: number): number => a - b
