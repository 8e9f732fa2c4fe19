/** A DNS server with SRV records of the nodes: dnsmasq if it is installed, and otherwise a minimal one in this process. */
import { a, dnsServer, srv, zone } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import { HarnessError, type Slot } from "@gc/harness/slots"
import { start } from "@gc/harness/start"
import { encode } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { spawnSync } from "node:child_process"
import { createSocket } from "node:dgram"

const domain = "_gc._tcp.nodes.test"

/** From Debian's package dnsmasq-base. */
const program = "dnsmasq"

/** A DNS server on loopback that scenarios kill and restart. */
export interface NameServer {
  readonly program: string
  readonly source: { readonly by: "dns"; readonly domain: string; readonly server: string }
  /** Starts the server with the records of these nodes. It runs until `kill`, or until the scope closes. */
  readonly serve: (slots: ReadonlyArray<Slot>) => Effect.Effect<void, HarnessError>
  readonly kill: Effect.Effect<void>
}

type Serve = (port: number, slots: ReadonlyArray<Slot>) => Effect.Effect<void, HarnessError, Scope.Scope>

const targetOf = (index: number): string => `n${index + 1}.nodes.test`

const scripted: Serve = (port, slots) => {
  const records = slots.flatMap((slot, index) => [
    srv(domain, targetOf(index), slot.port, 0),
    a(targetOf(index), slot.host, 0)
  ])
  return Effect.asVoid(dnsServer(zone(records, { addsTargets: true }), "127.0.0.1", port))
}

const dnsmasq: Serve = Effect.fnUntraced(function* (port, slots) {
  const args = [
    "--keep-in-foreground",
    "--conf-file=/dev/null",
    "--pid-file=",
    "--no-resolv",
    "--no-hosts",
    "--local=/test/",
    "--listen-address=127.0.0.1",
    "--bind-interfaces",
    `--port=${port}`,
    ...(process.getuid?.() === 0 ? ["--user=root"] : []),
    ...slots.map((slot, index) => `--srv-host=${domain},${targetOf(index)},${slot.port}`),
    ...slots.map(({ host }, index) => `--host-record=${targetOf(index)},${host}`)
  ]
  yield* start([program, ...args])
  yield* untilAnswered(port).pipe(
    Effect.timeoutOrElse({
      duration: "20 seconds",
      orElse: () => Effect.fail(new HarnessError({ what: `dnsmasq does not answer at 127.0.0.1:${port}` }))
    })
  )
})

/** Queries the server until it answers. */
const untilAnswered = (port: number): Effect.Effect<void> =>
  Effect.callback((resume) => {
    const socket = createSocket("udp4")
    const question = encode({ type: "query", id: 1, questions: [{ type: "SRV", name: domain }] })
    const timer = setInterval(() => socket.send(question, port, "127.0.0.1"), 20)
    socket.on("error", () => {})
    socket.once("message", () => resume(close))
    const close = Effect.sync(() => {
      clearInterval(timer)
      socket.close()
    })
    return close
  })

/** The version of dnsmasq, or `undefined` if it is not installed. */
const version = (): string | undefined =>
  /^Dnsmasq version \S+/.exec(spawnSync(program, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[0]

/** Chooses a port and a server. `serve` starts it. */
export const makeNameServer = Effect.fnUntraced(function* (
  kind: "real" | "scripted"
): Effect.fn.Return<NameServer, HarnessError, Scope.Scope> {
  const real = kind === "real" ? version() : undefined
  const port = yield* Effect.promise(freePort)
  const outer = yield* Effect.scope
  let running: Scope.Closeable | undefined
  return {
    program: real ?? "the built-in server",
    source: { by: "dns", domain, server: `127.0.0.1:${port}` },
    serve: Effect.fnUntraced(function* (slots) {
      running = yield* Scope.fork(outer)
      yield* Scope.provide((real === undefined ? scripted : dnsmasq)(port, slots), running)
    }),
    kill: Effect.suspend(() => (running === undefined ? Effect.void : Scope.close(running, Exit.void)))
  }
})
