/** A real DNS server, from Debian's package dnsmasq-base. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { folder, start } from "./start.ts"

/** Host names with their addresses. */
export type Names = Readonly<Record<string, ReadonlyArray<string>>>

/** SRV records: service names, such as `_gc._tcp.web`, with their targets. */
export type Services = Readonly<Record<string, ReadonlyArray<readonly [target: string, port: number]>>>

interface Options {
  readonly host: string
  readonly port?: number
  /** The command that enters a network namespace. */
  readonly prefix?: ReadonlyArray<string>
  /** The domain in which unknown names don't exist. By default, that only holds for names without a dot. Other queries are refused. */
  readonly domain?: string
  readonly names?: Names
  readonly services?: Services
}

/** Returns the flags for a server that logs to stderr, knows only the hosts in a file, and never asks another server. */
export const dnsmasqFlags = (
  hostsFile: string,
  { domain = "", host, port = 53, services = {} }: Options
): ReadonlyArray<string> => [
  "--keep-in-foreground",
  "--conf-file=/dev/null",
  "--user=root",
  "--pid-file=",
  "--log-facility=-",
  `--listen-address=${host}`,
  `--port=${port}`,
  "--bind-interfaces",
  "--no-resolv",
  "--no-hosts",
  `--addn-hosts=${hostsFile}`,
  `--local=/${domain}/`,
  ...Object.entries(services).flatMap(([name, targets]) =>
    targets.map((target) => `--srv-host=${name},${target.join()}`)
  )
]

/** Runs dnsmasq until the scope closes, and returns a function that replaces its host names. */
export const dnsmasq = Effect.fnUntraced(function* (
  options: Options
): Effect.fn.Return<(names: Names) => Effect.Effect<void>, never, Scope.Scope> {
  const file = join(yield* folder, "hosts")
  const write = (names: Names): void =>
    writeFileSync(
      file,
      Object.entries(names)
        .flatMap(([name, all]) => all.map((address) => `${address} ${name}\n`))
        .join("")
    )
  write(options.names ?? {})
  const server = yield* start([...(options.prefix ?? []), "dnsmasq", ...dnsmasqFlags(file, options)])
  const reads = (): number => server.child.stderr.split(`read ${file}`).length - 1
  const awaitRead = (before: number) => server.until("it has read its host names", () => reads() > before)
  yield* awaitRead(0)
  return (names) =>
    Effect.suspend(() => {
      write(names)
      server.child.signal("SIGHUP")
      return Effect.asVoid(awaitRead(reads()))
    })
})
