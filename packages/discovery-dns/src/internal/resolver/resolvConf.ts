import { isIP } from "node:net"
import { refuseName, withoutDot } from "./names.ts"
import type { Server } from "./servers.ts"

/** The configuration of a resolver. */
export interface Configuration {
  readonly servers: ReadonlyArray<Server>
  readonly search: ReadonlyArray<string>
  readonly ndots: number
  /** The milliseconds without a response after which the next server is queried, too. They double with each round. */
  readonly nextServerDelay: number
  /** The maximum number of queries to each server. */
  readonly attempts: number
  readonly rotate: boolean
  /** Whether queries are never sent over UDP (`use-vc`). */
  readonly tcpOnly: boolean
  /** Whether AAAA is left out if other types are looked up, too (`no-aaaa`). */
  readonly noAaaa: boolean
}

/** The defaults of resolv.conf(5), except for `timeout`: its 5 seconds would use up the whole lookup. */
export const defaults: Configuration = {
  servers: [{ host: "127.0.0.1", port: 53 }],
  search: [],
  ndots: 1,
  nextServerDelay: 1000,
  attempts: 2,
  rotate: false,
  tcpOnly: false,
  noAaaa: false
}

/**
 * The upper bounds of a configuration. As in libc, higher values are lowered to them, and further entries are ignored.
 */
export const limits = { servers: 3, search: 32, ndots: 15, nextServerDelay: 30_000, attempts: 5 } as const

/**
 * Parses a resolv.conf(5). Unknown and invalid entries are skipped. The last `search` or `domain` line counts. Without
 * a nameserver, the local one is used. Without either line, the domain in the `hostname` of the machine is searched.
 */
export const parseResolvConf = (text: string, hostname = ""): Configuration => {
  const servers: Array<Server> = []
  let search = parseDomains([hostname.split(".").slice(1).join(".")])
  let options: Partial<Configuration> = {}
  for (const line of text.split(/\r?\n/)) {
    if (/^[;#]/.test(line)) continue
    const [keyword = "", ...values] = line.trim().split(/[ \t]+/)
    if (keyword === "nameserver" && values[0] !== undefined) {
      if (isIP(values[0]) !== 0) servers.push({ host: values[0], port: 53 })
    }
    if (keyword === "search") search = parseDomains(values)
    if (keyword === "domain") search = parseDomains(values.slice(0, 1))
    if (keyword === "options") options = { ...options, ...parseOptions(values) }
  }
  return {
    ...defaults,
    ...options,
    servers: servers.length === 0 ? defaults.servers : servers.slice(0, limits.servers),
    search
  }
}

const parseDomains = (values: ReadonlyArray<string>): ReadonlyArray<string> =>
  values
    .map(withoutDot)
    .filter((domain) => !domain.endsWith(".") && refuseName(domain) === undefined)
    .slice(0, limits.search)

const parseOptions = (values: ReadonlyArray<string>): Partial<Configuration> => {
  let options: Partial<Configuration> = {}
  for (const value of values) {
    const [key, text = ""] = value.split(":", 2)
    const number = /^[0-9]+$/.test(text) ? Number(text) : undefined
    if (key === "rotate") options = { ...options, rotate: true }
    if (key === "use-vc") options = { ...options, tcpOnly: true }
    if (key === "no-aaaa") options = { ...options, noAaaa: true }
    if (number === undefined) continue
    if (key === "ndots") options = { ...options, ndots: Math.min(number, limits.ndots) }
    if (key === "timeout")
      options = { ...options, nextServerDelay: Math.min(Math.max(number, 1) * 1000, limits.nextServerDelay) }
    if (key === "attempts") options = { ...options, attempts: Math.min(Math.max(number, 1), limits.attempts) }
  }
  return options
}
