/** A DNS server with SRV records of the nodes: dnsmasq if it is installed, and otherwise a minimal one in this process. */
import { dnsmasq } from "@gc/harness/dnsmasq"
import { a, dnsServer, srv, zone } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import type { HarnessError, Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { spawnSync } from "node:child_process"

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

const withDnsmasq: Serve = (port, slots) =>
  Effect.asVoid(
    dnsmasq({
      host: "127.0.0.1",
      port,
      domain: "test",
      names: Object.fromEntries(slots.map(({ host }, index) => [targetOf(index), [host]])),
      services: { [domain]: slots.map((slot, index) => [targetOf(index), slot.port]) }
    })
  )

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
      yield* Scope.provide((real === undefined ? scripted : withDnsmasq)(port, slots), running)
    }),
    kill: Effect.suspend(() => (running === undefined ? Effect.void : Scope.close(running, Exit.void)))
  }
})
