/** Builds a gateway for each API around the code of the guide, and replaces all servers of a cluster that has both. */
import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { connect } from "node:net"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { pathToFileURL } from "node:url"
import { saveProject } from "./support/project.ts"
import { found, makeCluster } from "@gc/examples/test/support/recipes.ts"
import { codeOf } from "@gc/harness/markdown"

const guide = "docs/guides/registry.md"

/** A device sends its name, and answers each line `ID COMMAND` with the same line. The server's input has lines `DEVICE COMMAND`. */
const files = {
  "gateway.mjs": `
    import { join } from "@gc/node"
    import { on } from "node:events"
    import { createServer } from "node:net"
    import { createInterface } from "node:readline"
    const cluster = await join({ cluster: "shop", transport: { tcp: { host: "127.0.0.1", port: 0 } }, discovery: { epmd: {} } })
    ${codeOf(guide, "js")[0]}
    cluster.on("leaving", () => console.log("is stopping"))
    const server = createServer((socket) => {
      const lines = createInterface({ input: socket }).setMaxListeners(0).on("error", () => {})
      lines.once("line", (device) => attach(device, socket, async (id, command, signal) => {
        socket.write(id + " " + command + "\\n")
        for await (const [line] of on(lines, "line", { signal })) if (line.startsWith(id + " ")) return line.split(" ")[1]
      }))
    }).listen(0, "127.0.0.1", () => console.log("port " + server.address().port))
    createInterface({ input: process.stdin }).on("line", (line) =>
      send(...line.split(" ")).then((answer) => console.log("answered " + answer), (error) => console.log("failed " + error)))`,
  "gateway.ts": `
    import { Cluster, Program } from "@gc/core"
    import * as Epmd from "@gc/discovery-epmd"
    import * as Tcp from "@gc/transport-tcp"
    import { Console, FiberSet, Layer } from "effect"
    import { createServer } from "node:net"
    import { createInterface } from "node:readline"
    ${codeOf(guide, "ts")[0]}
    const program = Effect.gen(function* () {
      const requests = yield* FiberSet.make()
      const forkRequest = yield* FiberSet.runtime(requests)()
      yield* Effect.addFinalizer(() => FiberSet.awaitEmpty(requests))
      const fork = yield* FiberSet.makeRuntime()
      const server = createServer((socket) => {
        const lines = createInterface({ input: socket }).setMaxListeners(0).on("error", () => {})
        const ask = (id, command) => Effect.callback((resume) => {
          lines.on("line", (line) => line.startsWith(id + " ") && resume(Effect.succeed(line.split(" ")[1])))
          socket.write(id + " " + command + "\\n")
        })
        lines.once("line", (device) => {
          const fiber = fork(attach(device, socket, ask))
          socket.on("close", () => fiber.interruptUnsafe())
        })
      }).listen(0, "127.0.0.1", () => console.log("port " + server.address().port))
      createInterface({ input: process.stdin }).on("line", (line) => forkRequest(Effect.matchEffect(send(...line.split(" ")), {
        onSuccess: (answer) => Console.log("answered " + answer),
        onFailure: (error) => Console.log("failed " + error)
      })))
      yield* Effect.addFinalizer(() => Console.log("is stopping"))
      yield* Effect.never
    }).pipe(Effect.scoped)
    const ClusterLive = Layer.provide(Cluster.layer({ cluster: "shop" }), [Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
    Program.run(Effect.provide(program, Layer.provide(Devices.layer, ClusterLive)))`
}

describe("gateways from the guide to registries, in a cluster of both APIs,", () => {
  it.live(
    "answer every command through a rolling deploy, and run each once and in order",
    ({ annotate }) =>
      Effect.gen(function* () {
        const cluster = yield* makeCluster
        // Set this to the node_modules of a project that has installed the packed packages.
        const project = yield* saveProject(files, process.env["TEST_MODULES"])
        const [servers, all] = [[], []]
        const devices = Array.from({ length: 60 }, (_, index) => ({ name: `d${index}`, got: [], withheld: undefined }))
        const sent = []
        let turn = 0

        const attach = (device) => {
          device.server = servers[turn++ % servers.length]
          const socket = connect(device.server.port, "127.0.0.1").on("error", () => {})
          socket.on("close", () => servers.length > 0 && attach(device)).write(`${device.name}\n`)
          const lines = createInterface({ input: socket }).on("error", () => {})
          lines.on("line", (line) => {
            const answer = () => socket.write(`${line}\n`)
            device.got.push(line.split(" ")[1])
            if (device.withheld === undefined) answer()
            else device.withheld.push(answer)
          })
        }
        const sendToAll = (senders) => {
          for (const sender of senders) {
            for (const { name } of [...devices, ...devices]) {
              sent.push(`${all.indexOf(sender)}/${sent.length}`)
              sender.child.type(`${name} ${sent.at(-1)}`)
            }
          }
        }
        const output = (pattern) => all.flatMap((server) => found(server, pattern))
        const wait = (what, condition) => until(what, condition, { details: () => output(/^(?!answered)(.+)$/gm) })
        const settled = wait(
          "all commands have ended",
          () => output(/^(answered|failed) .*\n/gm).length === sent.length
        )
        const startServer = Effect.fnUntraced(function* (file) {
          const started = yield* cluster.start(pathToFileURL(join(project, file)).href)
          yield* Effect.addFinalizer(() => Effect.sync(() => servers.splice(0)))
          const [, port] = yield* started.matched(/^port (\d+)\n/m)
          const server = Object.assign(started, { port: Number(port) })
          servers.push(server)
          all.push(server)
        })

        for (const file of Object.keys(files)) yield* startServer(file)
        devices.forEach(attach)
        // The new servers have the other API than the ones that they replace.
        for (const file of ["gateway.ts", "gateway.mjs"]) {
          yield* startServer(file)
          sendToAll(servers)
          yield* settled
          for (const device of devices) device.withheld = []
          sendToAll(servers)
          yield* wait("the commands are running", () => devices.flatMap(({ got }) => got).length === sent.length)

          const old = servers.shift()
          assert.isTrue(devices.some(({ server }) => server === old))
          old.child.signal("SIGTERM")
          yield* old.said("is stopping")
          sendToAll(servers)
          for (const device of devices) {
            for (const answer of device.withheld) answer()
            device.withheld = undefined
          }
          sendToAll(servers)
          yield* Effect.promise(() => old.child.endWithin(30_000))
          yield* settled
        }

        yield* Effect.promise(() => annotate(`${sent.length} commands`))
        assert.deepStrictEqual(output(/^failed (.*)$/gm), [])
        assert.notMatch(all.map(({ child }) => child.stdout + child.stderr).join(), /warn|error/i)
        assert.sameMembers(output(/^answered (.*)$/gm), sent)
        assert.sameMembers(
          devices.flatMap(({ got }) => got),
          sent
        )
        for (const { got } of devices) {
          for (const commands of Map.groupBy(got, (command) => command.split("/")[0]).values()) {
            const numbers = commands.map((command) => Number(command.split("/")[1]))
            assert.deepStrictEqual(
              numbers,
              numbers.toSorted((a, b) => a - b)
            )
          }
        }
      }),
    180_000
  )
})
