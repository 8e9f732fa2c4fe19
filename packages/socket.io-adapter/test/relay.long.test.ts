import { Child, node } from "@gc/harness/Child"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { eventually } from "@gc/harness/until"
import { assert, describe, it, onTestFinished } from "vitest"
import { balance, client, next, roundRobin, through, upgraded } from "./support/balancer.ts"
import { Server } from "./support/servers.ts"

interface State {
  readonly address: string
  readonly port: number
  readonly relays: number
  readonly sessions: number
  /**
   * The number of pending long-polling requests. Without one, a lost session lasts until its ping
   * timeout.
   */
  readonly polls: number
  readonly connections: number
}

const start = async (name: string, ...seeds: ReadonlyArray<string>) => {
  const child = new Child(node(new URL("support/relaying.mjs", import.meta.url), name, ...seeds), { name })
  onTestFinished(() => void child.kill())
  const state = async (): Promise<State> => {
    const { length } = child.lines
    child.type("")
    return JSON.parse(await child.until("it printed its state", () => child.lines[length])) as State
  }
  const has = (key: keyof State, value: number) => eventually(async () => (await state())[key] === value)
  return { ...(await state()), child, has }
}

const startThree = async () => {
  const a = await start("a")
  const [b, c] = await Promise.all([start("b", a.address), start("c", a.address)])
  await Promise.all([a, b, c].map(({ has }) => has("relays", 3)))
  return [a, b, c] as const
}

/** Connects a client that polls and one with a WebSocket. */
const connectBoth = async (port: number) => {
  const delays = { reconnectionDelay: 20, reconnectionDelayMax: 100 }
  const sockets = [client(port, { ...delays, upgrade: false }), client(port, delays)] as const
  await Promise.all([next(sockets[0], "connect"), upgraded(sockets[1])])
  // Wait for a round trip, because the session's server completes the upgrade later than the
  // client.
  await sockets[1].emitWithAck("where")
  return sockets
}

describe("three processes that relay sessions", () => {
  it("serve clients behind a round-robin balancer, next to a server of the last release, and let them reconnect after each kill", async () => {
    const [[a, b, c]] = await Promise.all([startThree(), unpackReleased()])
    const released = new Server("released", [a.address], "released", releasedFolder)
    const { port = 0 } = await released.started()
    await released.until("count", 4)
    const balancer = await balance(roundRobin(a.port, b.port, c.port))
    const all = [client(port), ...Array.from({ length: 6 }, () => client(balancer.port))]
    const failures: Array<unknown> = []
    for (const socket of all) socket.on("connect_error", (error) => failures.push(error))
    for (const socket of all) socket.on("disconnect", (reason) => failures.push(reason))
    await Promise.all(all.map(upgraded))
    const said = Promise.all(all.map((socket) => next(socket, "said")))
    all[1]?.emit("say", "hello")
    assert.deepStrictEqual(new Set(await said), new Set(["hello"]))
    assert.deepStrictEqual([...failures, ...released.warnings], [])
    for (const socket of all) socket.disconnect()
    await Promise.all([a, b, c].map(({ has }) => has("sessions", 0)))

    balancer.choose = through(b.port, a.port)
    const sockets = await connectBoth(balancer.port)
    const killAndReconnect = async (victim: typeof a, choose: typeof balancer.choose, owner: string) => {
      const reconnected = Promise.all(sockets.map((socket) => next(socket, "connect")))
      balancer.choose = choose
      await victim.child.kill()
      await reconnected
      await upgraded(sockets[1])
      for (const socket of sockets) assert.strictEqual(await socket.emitWithAck("where"), owner)
    }
    await a.has("polls", 1)
    await killAndReconnect(b, through(c.port, a.port), "a")
    await a.has("sessions", 2)
    await killAndReconnect(a, () => c.port, "c")
    await c.has("polls", 1)
    for (const socket of sockets) socket.disconnect()
    await c.has("sessions", 0)
    await c.has("connections", 0)
  })

  it("disconnect clients whose session is on a hung server, which drops those sessions when it resumes", async () => {
    const [a, b, c] = await startThree()
    const balancer = await balance(through(b.port, a.port))
    const sockets = await connectBoth(balancer.port)
    await a.has("polls", 1)
    const reasons = Promise.all(sockets.map((socket) => next(socket, "disconnect")))
    const reconnected = Promise.all(sockets.map((socket) => next(socket, "connect")))
    a.child.signal("SIGSTOP")
    balancer.choose = through(b.port, c.port)
    assert.deepStrictEqual(await reasons, ["transport error", "transport close"])
    await reconnected
    for (const socket of sockets) assert.strictEqual(await socket.emitWithAck("where"), "c")
    a.child.signal("SIGCONT")
    await a.has("sessions", 0)
  })
})
