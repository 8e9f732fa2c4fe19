import { assert, describe, it } from "@effect/vitest"
import { sized } from "@gc/harness/size"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { connect } from "node:net"
import { createInterface } from "node:readline"
import { extensions, makeCluster } from "./support/recipes.ts"

/** 600 devices of 300 users. They connect to the `servers`, and reconnect when they lose their connection. */
const makeFleet = (servers) => {
  const counts = { sent: 0, answered: 0, failed: 0, misdirected: 0, repeated: 0, executed: 0 }
  const sockets = new Set()
  const devices = Array.from({ length: 600 }, (_, index) => ({
    name: `d${index}`,
    user: `u${index >> 1}`,
    ids: new Set(),
    inbox: []
  }))
  let turn = 0
  const anyServer = () => servers[turn++ % servers.length]
  const ask = (device, server = anyServer()) => {
    server.asked++
    server.child.type(`ask ${device.name} ${device.name}/${counts.sent++}`)
  }
  const attach = (device, server = anyServer()) => {
    const socket = connect(server.port, "127.0.0.1").on("error", () => {})
    Object.assign(device, { socket, server, isReady: false, isSlow: false })
    sockets.add(socket)
    socket.on("close", () => {
      sockets.delete(socket)
      if (device.socket === socket && servers.length > 0) attach(device)
    })
    const lines = createInterface({ input: socket }).on("error", () => {})
    lines.on("line", (line) => {
      const [kind, id, text] = line.split(" ")
      if (kind === "command" && !text.startsWith(`${device.name}/`)) counts.misdirected++
      // An abandoned connection stays open and silent, as it does when a phone changes networks.
      if (device.socket !== socket || servers.length === 0) return
      if (kind === "hello") {
        socket.write(`${device.user} ${device.name}\n`)
        ask(device)
      }
      if (kind === "reload") device.isReady = true
      if (kind === "message") device.inbox.push(id)
      if (kind !== "command") return
      counts[device.ids.has(id) ? "repeated" : "executed"]++
      device.ids.add(id)
      if (!device.isSlow) socket.write(`${id} ${text}\n`)
    })
  }
  return { anyServer, ask, attach, counts, devices, sockets }
}

const resultsOf = ({ child }) => [...child.stdout.matchAll(/^ask \S+ (\S+): (answered|failed) (.*)\n/gm)]

describe("the gateways of both APIs in one cluster", () => {
  it.live(
    "deliver every command and message to 600 devices through reconnects, a kill and a rolling deploy",
    ({ annotate }) =>
      Effect.gen(function* () {
        const cluster = yield* makeCluster
        const [servers, all] = [[], []]
        const { anyServer, ask, attach, counts, devices, sockets } = makeFleet(servers)
        const failures = () => [
          ...new Set(all.flatMap(resultsOf).flatMap(([, , outcome, why]) => (outcome === "failed" ? why : [])))
        ]
        const logs = () =>
          all.map(({ child }) => (child.stdout + child.stderr).replaceAll(/^ask .*\n/gm, "").slice(-2_000))
        const wait = (what, condition) =>
          until(what, condition, { interval: "50 millis", details: () => [counts, failures(), logs()] })
        let starts = 0
        const startServer = Effect.gen(function* () {
          const extension = extensions[starts++ % extensions.length]
          const { child } = yield* cluster.start(`../gateway/gateway.${extension}`)
          yield* Effect.addFinalizer(() => Effect.sync(() => servers.splice(0)))
          const [, port] = yield* Effect.promise(() => child.matched(/connect to port (\d+)\n/))
          const server = { child, port: Number(port), asked: 0 }
          servers.push(server)
          all.push(server)
        })
        const settled = Effect.gen(function* () {
          yield* wait("all devices are connected", () =>
            devices.every(({ isReady, server }) => isReady && servers.includes(server))
          )
          yield* wait("the abandoned connections are closed", () => sockets.size === devices.length)
          yield* wait("all commands have ended", () => all.every((server) => resultsOf(server).length === server.asked))
          assert.deepStrictEqual(failures(), [], logs().join("\n"))
        })
        /** Leaves a command unanswered on each of these devices. */
        const occupy = Effect.fnUntraced(function* (some, senders = servers) {
          for (const [index, device] of some.entries()) {
            ask(Object.assign(device, { isSlow: true }), senders[index % senders.length])
          }
          yield* wait("the commands have arrived", () => counts.executed >= counts.sent)
        })
        let messages = 0
        /** Sends each user a message, and waits until these devices have it. */
        const tell = Effect.fnUntraced(function* (some) {
          const number = messages++
          for (const user of new Set(devices.map((device) => device.user))) {
            anyServer().child.type(`tell ${user} ${user}/${number}`)
          }
          yield* wait(`message ${number} has arrived`, () =>
            some.every(({ inbox, user }) => inbox.includes(`${user}/${number}`))
          )
        })
        const replace = Effect.fnUntraced(function* (signal) {
          // Like a load balancer, the fleet gives no new work to a server that is about to stop.
          const old = servers.shift()
          const held = devices.filter(({ server }) => server === old)
          assert.isNotEmpty(held)
          const staying = devices.filter(({ server }) => server !== old)
          // A server that stops gracefully has to finish its own commands too.
          yield* occupy(held, signal === "SIGTERM" ? [old, ...servers] : servers)
          old.child.signal(signal)
          for (const device of devices) ask(device)
          // A device that moves may miss this message, which is why it is told to reload.
          yield* tell(staying)
          const { code } = yield* Effect.promise(() => old.child.endWithin(30_000))
          if (signal === "SIGTERM") assert.include([0, 143], code)
          yield* startServer
          // The answers show that the new server has met the others.
          for (const [, [device]] of Map.groupBy(devices, ({ server }) => server)) ask(device, servers.at(-1))
          yield* settled
        })

        yield* Effect.all([startServer, startServer, startServer], { concurrency: 3 })
        for (const device of devices) attach(device)
        yield* settled
        for (let round = 0; round < sized(1, 5); round++) {
          // A third of these reconnect to the same server.
          const roaming = devices.slice(0, 300)
          yield* occupy(roaming)
          for (const [index, device] of roaming.entries()) {
            attach(device, servers[(servers.indexOf(device.server) + Math.floor(index / 100)) % 3])
          }
          yield* settled
          for (const signal of ["SIGKILL", "SIGTERM", "SIGTERM", "SIGTERM"]) yield* replace(signal)
        }

        yield* tell(devices)
        for (const { inbox, user } of devices) {
          const ownOnce = [...new Set(inbox)].filter((text) => text.startsWith(`${user}/`))
          assert.deepStrictEqual(inbox, ownOnce)
        }

        for (const [, text, outcome, answer] of all.flatMap(resultsOf)) {
          counts[outcome === "answered" && answer !== text ? "misdirected" : outcome]++
        }
        yield* Effect.promise(() => annotate(JSON.stringify(counts)))
        assert.deepInclude(counts, { answered: counts.sent, executed: counts.sent, failed: 0, misdirected: 0 })
      }),
    sized(180_000, 600_000)
  )
})
