import { assert, beforeEach, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { inside, ip, makePair, removeAll, unavailable as why } from "@gc/harness/namespaces"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { execFileSync } from "node:child_process"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { delimiter, join } from "node:path"
import { fileURLToPath } from "node:url"

const unavailable = why()

const [address, second] = ["10.215.0.1", "10.216.0.1"]

/** The addresses that a node advertises if it listens on all of them. */
const everywhere = `tcp://${address}:5001,tcp://${second}:5001`

/** A network namespace for a machine named rosa, which is removed when the scope closes. */
const rosa = Effect.acquireRelease(
  Effect.sync(() => {
    const pair = makePair("eth0")
    const [name] = pair
    ip("-n", name, "link", "set", "lo", "up")
    for (const end of pair) ip("-n", end, "link", "set", "eth0", "up")
    for (const each of [address, second]) ip("-n", name, "addr", "add", `${each}/24`, "dev", "eth0")
    // "ip netns exec" uses these files instead of those of the machine.
    const files = join("/etc/netns", name)
    mkdirSync(files, { recursive: true })
    writeFileSync(join(files, "hosts"), `127.0.0.1 localhost\n::1 localhost\n${address} rosa\n`)
    return { name, pair, files }
  }),
  ({ files, pair }) =>
    Effect.sync(() => {
      removeAll(pair)
      rmSync(files, { recursive: true })
    })
)

const program = new URL("../test/program.ts", import.meta.url)

/** A PATH without Erlang's epmd. */
const withoutEpmd = [
  fileURLToPath(new URL("../../../scripts/test/programs", import.meta.url)),
  process.env["PATH"]
].join(delimiter)

/** The programs that can serve as epmd on a machine where none was running. */
const worlds = [
  ["Erlang's epmd, which the first node starts", process.env["PATH"], /started Erlang's epmd on port 4369/, everywhere],
  ["the first node as epmd", withoutEpmd, /this process is now acting as the epmd server on port 4369/, "5001"]
] as const

const startNode = Effect.fnUntraced(function* (
  machine: string,
  path: string | undefined,
  ...args: ReadonlyArray<string>
) {
  const started = yield* start([...inside(machine), ...node(program, ...args)], { env: { PATH: path } })
  yield* started.said("ready")
  started.child.type("go")
  return started
})

/** Waits until the sockets at the port of epmd are these, each as its address and program. */
const untilListening = (machine: string, ...expected: ReadonlyArray<string>) => {
  const sockets = () =>
    execFileSync("ip", ["netns", "exec", machine, "ss", "-Hltnp4", "sport = :4369"], { encoding: "utf8" })
      .split("\n")
      .filter((line) => line !== "")
      .map((line) => `${/(\S+):4369/.exec(line)?.[1]} ${line.includes('"epmd"') ? "epmd" : "node"}`)
      .toSorted()
  return until(expected.join(), () => sockets().join() === expected.join(), sockets)
}

const pings = `
  Ping = fun Again(0) -> pang; Again(N) ->
    case net_adm:ping(x@rosa) of pong -> pong; pang -> timer:sleep(200), Again(N - 1) end end,
  io:format("=~p=", [Ping(100)]), halt()`

describe("on a machine without an epmd", () => {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable))

  it.live.each(worlds)("Erlang nodes that start later connect, also by IPv6, with %s", ([, path, logged, addresses]) =>
    Effect.gen(function* () {
      const { name } = yield* rosa
      const erl = (...args: ReadonlyArray<string>) =>
        start([...inside(name), "erl", "-noshell", "-setcookie", "gc", ...args], { env: { HOME: process.env["HOME"] } })
      const first = yield* startNode(name, path, "a", addresses)
      yield* first.matched(logged)
      yield* erl("-sname", "x@rosa")
      const y = yield* (yield* erl("-sname", "y@rosa", "-eval", pings)).ended
      assert.include(y.stdout, "=pong=", y.stdout + y.stderr)
      const own = 'io:format("=~p=", [node()]), halt()'
      const z = yield* (yield* erl("-proto_dist", "inet6_tcp", "-sname", "z@rosa", "-eval", own)).ended
      assert.include(z.stdout, "=z@rosa=", z.stdout + z.stderr)
    })
  )

  it.live("epmd listens where the nodes do, and Erlang's takes over once an Erlang node needs it", () =>
    Effect.gen(function* () {
      const { name } = yield* rosa
      const a = yield* startNode(name, process.env["PATH"], "a", "5001")
      yield* a.said("lookup ")
      yield* untilListening(name, "127.0.0.1 node")
      const b = yield* startNode(name, process.env["PATH"], `b@${second}`, `tcp://${second}:5002`)
      yield* untilListening(name, `${second} node`, "127.0.0.1 node")
      b.child.signal("SIGTERM")
      yield* b.ended
      yield* start([...inside(name), "erl", "-noshell", "-setcookie", "gc", "-sname", "x@rosa"], {
        env: { HOME: process.env["HOME"] }
      })
      yield* untilListening(name, `${address} node`, `${second} node`, "127.0.0.1 node")
      a.child.signal("SIGTERM")
      yield* untilListening(name, "0.0.0.0 epmd")
    })
  )

  it.live("the epmd of a node on one address also listens on the host that others list", () =>
    Effect.gen(function* () {
      const { name } = yield* rosa
      yield* startNode(name, withoutEpmd, "a@rosa", `tcp://${second}:5001`, "5 seconds", "a@rosa")
      yield* untilListening(name, `${address} node`, `${second} node`, "127.0.0.1 node")
    })
  )

  it.live.each(worlds)("gc nodes that are listed without ports find each other with %s", ([, path]) =>
    Effect.gen(function* () {
      const { name } = yield* rosa
      const names = ["a@rosa", "b@rosa"]
      const a = yield* startNode(name, path, "a@rosa", "5001", "5 seconds", ...names)
      const b = yield* startNode(name, path, "b@rosa", "5002", "5 seconds", ...names)
      // Both listen only on loopback, although the host name resolves to another address.
      yield* a.said("lookup b@rosa at tcp://127.0.0.1:5002\n")
      yield* b.said("lookup a@rosa at tcp://127.0.0.1:5001\n")
    })
  )
})
