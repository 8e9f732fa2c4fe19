/** Sends malformed, truncated and reset requests to every kind of port that gc listens or mounts on. The process has to keep working. */
import { Child, node } from "@gc/harness/Child"
import { seeds, sized } from "@gc/harness/size"
import * as fc from "fast-check"
import { createSocket } from "node:dgram"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { attempts, send } from "../src/requests/attempts.ts"

const polling = "/socket.io/?EIO=4&transport=polling"
const webSocket = "/socket.io/?EIO=4&transport=websocket"

const start = async () => {
  // Without a PATH, the node can't find Erlang's epmd, and serves that port itself.
  const env = { GC_COOKIE: `hex:${"5a".repeat(32)}`, PATH: undefined }
  const servers = new Child(node(new URL("../src/requests/servers.ts", import.meta.url)), { env })
  onTestFinished(async () => void (await servers.kill()))
  const [line] = await servers.matched(/^\{"ports".*\}$/m)
  const { ports, token } = JSON.parse(line)
  const get = (name, path, init = {}) => fetch(`http://127.0.0.1:${ports[name]}${path}`, init)
  const openSession = async () => JSON.parse((await (await get("owner", polling)).text()).slice(1)).sid
  /** Resolves once the relay has passed a packet on to a new session of the owner. */
  const relays = () =>
    vi.waitFor(async () => {
      const response = await get("relay", `${polling}&sid=${await openSession()}`, { method: "POST", body: "40" })
      expect(await response.text()).toBe("ok")
    }, 20_000)
  await relays()
  return { get, openSession, ports, relays, servers, token }
}

describe("malformed, truncated and reset requests", () => {
  it.each(seeds(1, 10))("leave every port working, with seed %i", { timeout: 180_000 }, async (seed) => {
    const { get, openSession, ports, relays, servers, token } = await start()
    const toNode = () => attempts(["/gc"], "Sec-WebSocket-Protocol: gc.1\r\n")
    const toSocketIo = async () => {
      const session = `&sid=${await openSession()}`
      return attempts([webSocket, webSocket + session, webSocket + session, polling, polling + session])
    }
    const toPage = () =>
      attempts(
        ["/", "/events", "/links?node=owner@127.0.0.1", "/presences", "/activity"],
        `Authorization: Bearer ${token}\r\n`
      )
    // Each port has the start of an answer which shows that the requests get past its first checks.
    const targets = {
      tcp: [toNode],
      plainTcp: [toNode],
      ws: [toNode],
      epmd: [toNode],
      plainWs: [toNode, "HTTP/1.1 101"],
      mounted: [toNode, "HTTP/1.1 101"],
      owner: [toSocketIo, "HTTP/1.1 101"],
      relay: [toSocketIo, "HTTP/1.1 101"],
      page: [toPage, "HTTP/1.1 200"]
    }

    let checks = 0
    const expectRunning = async (after) => {
      checks++
      servers.type("")
      await servers.until(
        `its nodes called each other after ${after}`,
        () => servers.stdout.split("reached").length > checks
      )
    }

    for (const [name, [generate, expected = ""]] of Object.entries(targets)) {
      let isAnswered = false
      const rounds = sized(10, 40)
      for (let round = 0; round < rounds || !isAnswered; round++) {
        // A busy machine can be too slow for every client of the usual rounds, so the clients of further ones wait longer and longer.
        const further = Math.max(0, round + 1 - rounds)
        expect(further, `the further rounds without an answer on the port "${name}"`).toBeLessThanOrEqual(12)
        const moment = 30 + 250 * further
        const batch = await fc.sample(await generate(), { seed: seed * 1000 + round, numRuns: 40 })
        // While the process is paused, every reset arrives before it can answer.
        if (round % 2 === 1 && further === 0) servers.signal("SIGSTOP")
        const answers = await Promise.all(batch.map((attempt) => send(ports[name], attempt, moment)))
        servers.signal("SIGCONT")
        isAnswered ||= answers.some((answer) => answer.startsWith(expected))
        await expectRunning(`round ${round} on the port "${name}"`)
      }
    }

    const udp = createSocket("udp4")
    onTestFinished(() => void udp.close())
    for (const { pieces } of await fc.sample(toNode(), { seed, numRuns: 200 })) {
      const datagram = Buffer.from(pieces[0].slice(0, 1400), "latin1")
      await new Promise((resolve) => udp.send(datagram, ports.gossip, "127.0.0.1", resolve))
    }
    await expectRunning("the datagrams")

    await relays()
    for (const name of ["plainWs", "mounted", "page"]) expect((await get(name, "/")).status).toBe(200)
    await expectRunning("all requests")
    expect(servers.stdout + servers.stderr).not.toMatch(/gc: error|\bERROR\b|^\s+at /m)
  })
})
