import { errorCode } from "@gc/core/LocalMachine"
import type { Reason } from "@gc/core/Reason"
import * as Effect from "effect/Effect"
import { Resolver } from "node:dns/promises"
import { readFileSync } from "node:fs"
import { isIP } from "node:net"
import { hostname } from "node:os"
import { type Finding, ok, warning } from "./finding.ts"

/** The settings of the source `dns` that select the DNS servers. */
export interface Settings {
  readonly domain: string | ReadonlyArray<string>
  readonly type?: string | ReadonlyArray<string> | undefined
  readonly servers?: ReadonlyArray<string> | undefined
  readonly search?: ReadonlyArray<string> | undefined
  readonly resolvConf?: string | undefined
}

/** The timeout for one query, in milliseconds. */
const queryTimeout = 1_000

/** The timeout for all queries to one server. */
const timeout = "4 seconds"

/** The codes of a server that works, but has no such record. */
const answers: ReadonlySet<string> = new Set(["ENOTFOUND", "ENODATA"])

/** The reason behind each error of Node's resolver; its code is that of the source `dns`. */
const reasons: Readonly<Record<string, Reason>> = {
  ESERVFAIL: "servfail",
  EREFUSED: "dns_refused",
  ECONNREFUSED: "dns_not_running",
  ETIMEOUT: "dns_silent"
}

const list = (value: string | ReadonlyArray<string>): ReadonlyArray<string> =>
  typeof value === "string" ? [value] : value

interface ResolvConf {
  readonly servers: ReadonlyArray<string>
  readonly search: ReadonlyArray<string>
}

const fromFile = (path: string): ResolvConf => {
  let text = ""
  try {
    text = readFileSync(path, "utf8")
  } catch {
    return { servers: [], search: [] }
  }
  const lines = text.split("\n").map((line) => line.trim().split(/\s+/))
  const servers = lines.flatMap(([word, server = ""]) => (word === "nameserver" && isIP(server) > 0 ? [server] : []))
  const listed = lines.findLast(([word]) => word === "search" || word === "domain")?.slice(1)
  const search = (listed ?? [hostname().split(".").slice(1).join(".")]).filter((domain) => !/^\.?$/.test(domain))
  return { servers: [...new Set(servers)].slice(0, 16), search: search.slice(0, 32) }
}

/** The names to query: a few of those that the source looks up are enough to check a server. */
const namesOf = (domain: string, search: ReadonlyArray<string>): ReadonlyArray<string> =>
  domain.endsWith(".") ? [domain.slice(0, -1)] : [domain, ...search.map((suffix) => `${domain}.${suffix}`)].slice(0, 8)

const askServer = async (server: string, names: ReadonlyArray<string>, type: string): Promise<string | undefined> => {
  const resolver = new Resolver({ timeout: queryTimeout, tries: 1 })
  resolver.setServers([server])
  let problem: string | undefined
  for (const name of names) {
    try {
      await resolver.resolve(name, type)
      return undefined
    } catch (error) {
      const code = errorCode(error)
      if (answers.has(code)) return undefined
      problem = code
      if (code === "ETIMEOUT" || code === "ECONNREFUSED") return code
    }
  }
  return problem
}

/** Queries each DNS server by itself. With several servers, a broken one would only make lookups slow. */
export const checkNameServers = (settings: Settings): Effect.Effect<ReadonlyArray<Finding>> => {
  const file = fromFile(settings.resolvConf ?? "/etc/resolv.conf")
  const servers = settings.servers ?? file.servers
  const search = settings.search ?? (settings.servers === undefined ? file.search : [])
  const [domain = ""] = list(settings.domain).filter((each) => isIP(each) === 0)
  const [type = "A"] = settings.type === undefined ? [] : list(settings.type)
  if (domain === "") return Effect.succeed([])
  const names = namesOf(domain, search)
  return Effect.forEach(
    servers,
    (server) =>
      Effect.promise(() => askServer(server, names, type)).pipe(
        Effect.timeoutOrElse({ duration: timeout, orElse: () => Effect.succeed("ETIMEOUT") }),
        Effect.map((code) => {
          if (code === undefined) return ok("dns", server, `the server answers queries for ${domain}`)
          return warning("dns", server, reasons[code] ?? "server_failed", `${code} when looking up ${domain}`)
        })
      ),
    { concurrency: 8 }
  )
}
