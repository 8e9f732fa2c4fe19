import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { makeMachines } from "@gc/harness/machines"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { execFileSync } from "node:child_process"
import { readFileSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { cookie, copyFiles, untilAllMeet, membersOf } from "./support/nodes.ts"
import { fileOf } from "./support/page.ts"

/** Returns the values of a unit file or an environment file. */
const valuesOf = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries(Array.from(text.matchAll(/^(\w+)=(.*)$/gm), ([, key = "", value = ""]) => [key, value]))

/**
 * Runs a command with a network of its own, which has only loopback. All its processes are killed with it, including
 * Erlang's epmd.
 */
const isolated = ["unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
const onOwnMachine = [...isolated, "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]

describe("machines with systemd", () => {
  it.live("form a cluster of the hosts in their list, although one of them is missing", () =>
    Effect.gen(function* () {
      const unit = fileOf("orders.service")
      const at = yield* copyFiles("main.ts")
      const file = join(yield* folder, "orders.service")
      // The programs and paths in the unit must exist. The user is created on each machine.
      const local = unit
        .replace("/usr/bin/node", process.execPath)
        .replace("/srv/orders", at)
        .replace("User=orders", "User=nobody")
      writeFileSync(file, local)
      execFileSync("systemd-analyze", ["verify", "--man=no", file], { stdio: ["ignore", "pipe", "pipe"] })

      const environment = valuesOf(fileOf("/etc/orders.env"))
      const [first, second, third] = (environment["GC_DISCOVERY_STATIC_NODES"] ?? "").split(/:\d+,?/)
      const hosts = `127.0.0.1 localhost\n10.0.0.11 ${first}\n10.0.0.12 ${second}\n10.0.0.13 ${third}\n`
      const network = yield* makeMachines("10.0.0.2/24", { etc: { hosts } })
      const command = (valuesOf(local)["ExecStart"] ?? "").split(" ")
      const nodes = yield* Effect.forEach([11, 12, 14], (host) =>
        Effect.flatMap(network.machine([`10.0.0.${host}/24`]), (machine) =>
          machine.start(command, { cwd: at, env: { ...environment, GC_COOKIE: cookie } })
        )
      )
      yield* untilAllMeet(nodes)
    })
  )
})

interface App {
  readonly script: string
  readonly interpreter: string
  readonly instances: number
  readonly env: Readonly<Record<string, string>>
}

describe("one machine", () => {
  it.live("forms a cluster of the processes that pm2 starts", () =>
    Effect.gen(function* () {
      const at = yield* copyFiles("main.ts", "ecosystem.config.cjs")
      const home = yield* folder
      writeFileSync(join(home, ".gc.cookie"), cookie, { mode: 0o600 })
      const { apps } = createRequire(import.meta.url)(join(at, "ecosystem.config.cjs")) as { readonly apps: [App] }
      const [{ env, instances, interpreter, script }] = apps
      assert.strictEqual(interpreter, "node")
      const all = `for i in $(seq ${instances}); do "$@" & done; wait`
      const command = [...onOwnMachine, "sh", "-c", all, "sh", ...node(join(at, script))]
      const processes = yield* start(command, { env: { ...env, HOME: home }, ownGroup: true })
      yield* processes.until("each finds the others", ({ stdout }) => countUp(stdout) === instances * (instances - 1))
    })
  )

  it.live("forms a cluster of the workers of node:cluster", () =>
    Effect.gen(function* () {
      const at = yield* copyFiles("main.ts", "workers.ts")
      const home = yield* folder
      writeFileSync(join(home, ".gc.cookie"), cookie, { mode: 0o600 })
      const command = [...onOwnMachine, ...node(join(at, "workers.ts"))]
      const workers = yield* start(command, { cwd: at, env: { HOME: home }, ownGroup: true })
      yield* workers.until("each finds the others", ({ stdout }) => countUp(stdout) === 12)
      assert.strictEqual(membersOf(workers).size, 4)
    })
  )

  it.live.each(["SIGTERM", "Ctrl-C"])("gives each worker a port for metrics, and lets it finish after %s", (stop) =>
    Effect.gen(function* () {
      const page = readFileSync(new URL("../../../docs/deploy/platforms/others.md", import.meta.url), "utf8")
      const [port] = /(?<=`)9464[^`]*/.exec(page) ?? ["9464"]
      const at = yield* copyFiles("workers.ts")
      // The finalizer needs an answer from the primary, which opens the servers of its workers.
      const app = `
        import { Program } from "@gc/core"
        import { Console, Effect } from "effect"
        import { createServer } from "node:net"
        const finish = Effect.callback((resume) => {
          const server = createServer().listen(0, "127.0.0.1", () => {
            console.log("stopping")
            server.close(() => resume(Effect.delay(Console.log("finished"), "500 millis")))
          })
        })
        Program.run(Console.log("port " + (${port})).pipe(Effect.andThen(Effect.never), Effect.ensuring(finish)))`
      writeFileSync(join(at, "main.ts"), app)
      const primary = yield* start(node("workers.ts"), { cwd: at, ownGroup: true })
      const ports = yield* primary.until("all workers have started", ({ lines }) => lines.length === 4 && lines)

      // A terminal signals the whole process group.
      if (stop === "Ctrl-C") process.kill(-primary.child.pid, "SIGINT")
      else primary.child.signal("SIGTERM")
      // npm passes that signal on to the primary a second time.
      if (stop === "Ctrl-C") yield* Effect.map(primary.said("stopping"), () => primary.child.signal("SIGINT"))
      const { code, stdout } = yield* primary.ended
      assert.deepStrictEqual([code, stdout.match(/^finished$/gm)?.length], [0, 4])
      assert.deepStrictEqual(ports.toSorted(), ["port 9464", "port 9465", "port 9466", "port 9467"])
    })
  )

  it.live.each([
    ["have thrown an error", 1, 'throw new Error("broken")'],
    ["were killed", 1, 'process.kill(process.pid, "SIGKILL")'],
    ["were stopped by SIGTERM", 0, 'process.kill(process.pid, "SIGTERM")']
  ] as const)("reports workers that %s with the exit code %i", ([, code, app]) =>
    Effect.gen(function* () {
      const at = yield* copyFiles("workers.ts")
      writeFileSync(join(at, "main.ts"), app)
      const primary = yield* start(node("workers.ts"), { cwd: at, ownGroup: true })
      assert.strictEqual((yield* primary.ended).code, code)
    })
  )
})

const countUp = (text: string): number => text.match(/ is up/g)?.length ?? 0
