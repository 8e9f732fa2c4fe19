import type { Lookup, Seen } from "./clients.ts"
import { origin, type Zone } from "./lab.ts"

const v4 = (count: number) => Array.from({ length: count }, (_, index) => `10.1.${index >> 8}.${index & 255}`)
const v6 = (count: number) => Array.from({ length: count }, (_, index) => `fd00::${(index + 1).toString(16)}`)

const hosts = {
  one: v4(1),
  three: v4(3),
  fifty: v4(50),
  many: v4(300),
  six: v6(3),
  six300: v6(300),
  dual: [...v4(2), ...v6(2)],
  "pod-1.web": ["10.2.0.1"],
  "pod-2.web": ["10.2.0.2"],
  "pod-3.web": ["10.2.0.3"],
  ...Object.fromEntries(v4(300).map((address, index) => [`pod-${index}.big`, [address]]))
}

const pods = [1, 2, 3].map((pod) => [`pod-${pod}.web`, 4370 + pod] as const)
const bigPods = v4(300).map((_, pod) => [`pod-${pod}.big`, 4370] as const)

/** A chain of this many aliases that ends at an address. */
const chain = (length: number) =>
  Object.fromEntries(
    Array.from({ length }, (_, index) => [
      `n${length}-${index}`,
      index + 1 < length ? `n${length}-${index + 1}` : "three"
    ])
  )

/** The zone of most rows. */
export const zone: Zone = {
  hosts,
  ttl: 30,
  aliases: { alias: "three", ...chain(4) },
  services: { "_gc._tcp.web": pods, "_gc._tcp.big": bigPods, "_gc._tcp.off": [[".", 0]] }
}

/** A lookup and its expected outcome. */
export interface Row {
  readonly what: string
  readonly lookup: Lookup
  readonly expected: Seen
  /** The expected number of queries, if it matters. */
  readonly queries?: number
  /** The only server that the row applies to. */
  readonly only?: "named" | "dnsmasq"
  /** Whether TCP connections to the server are refused. */
  readonly withoutTcp?: true
  /** The clients with another outcome, or with more queries, than this package. */
  readonly differs?: ReadonlyArray<"node" | "naive" | "queries">
}

const at = (all: ReadonlyArray<string>, port = 4370): ReadonlyArray<string> =>
  all.map((host) => `tcp://${host.includes(":") ? `[${host}]` : host}:${port}`).toSorted()

const name = (text: string) => `${text}.${origin}`
const service = { domain: name("_gc._tcp.web"), type: "SRV" } as const
const addressesOfService = ["tcp://10.2.0.1:4371", "tcp://10.2.0.2:4372", "tcp://10.2.0.3:4373"]

/** The rows for both servers, except where `only` names one. */
export const rows: ReadonlyArray<Row> = [
  { what: "1 address, A and AAAA", lookup: { domain: name("one") }, expected: at(v4(1)), queries: 2 },
  { what: "3 addresses, A", lookup: { domain: name("three"), type: "A" }, expected: at(v4(3)), queries: 1 },
  { what: "50 addresses, A", lookup: { domain: name("fifty"), type: "A" }, expected: at(v4(50)), differs: ["naive"] },
  { what: "300 addresses, A", lookup: { domain: name("many"), type: "A" }, expected: at(v4(300)), differs: ["naive"] },
  {
    what: "300 addresses, AAAA",
    lookup: { domain: name("six300"), type: "AAAA" },
    expected: at(v6(300)),
    differs: ["naive"]
  },
  {
    what: "300 addresses, no TCP",
    lookup: { domain: name("many"), type: "A" },
    expected: "failure",
    withoutTcp: true,
    differs: ["naive"]
  },
  { what: "3 addresses, AAAA", lookup: { domain: name("six"), type: "AAAA" }, expected: at(v6(3)), queries: 1 },
  { what: "only AAAA records, type A (NODATA)", lookup: { domain: name("six"), type: "A" }, expected: [] },
  { what: "2 A and 2 AAAA", lookup: { domain: name("dual") }, expected: at([...v4(2), ...v6(2)]), queries: 2 },
  { what: "an alias (CNAME)", lookup: { domain: name("alias"), type: "A" }, expected: at(v4(3)) },
  { what: "a chain of 4 aliases", lookup: { domain: name("n4-0"), type: "A" }, expected: at(v4(3)) },
  {
    what: "SRV, host names",
    lookup: service,
    expected: pods.map(([target, port]) => `tcp://${name(target)}:${port}`),
    queries: 1
  },
  {
    what: "SRV, addresses from the additional section",
    lookup: { ...service, hostType: "ip" },
    expected: addressesOfService,
    queries: 1,
    differs: ["queries"]
  },
  {
    what: "SRV, 300 targets and their addresses",
    // named needs 602 queries for this, which a busy machine may not finish within the default timeout.
    lookup: { domain: name("_gc._tcp.big"), type: "SRV", hostType: "ip", lookupTimeout: "60 seconds" },
    expected: at(v4(300))
  },
  {
    what: "SRV to . (no service)",
    lookup: { domain: name("_gc._tcp.off"), type: "SRV" },
    expected: [],
    differs: ["node"]
  },
  { what: "no such name (NXDOMAIN)", lookup: { domain: name("none") }, expected: [] },
  {
    what: "a short name in a search domain, ndots 5",
    lookup: { domain: "three", type: "A", search: ["none.test", origin], ndots: 5 },
    expected: at(v4(3)),
    differs: ["node"]
  },
  { what: "a zone without data (SERVFAIL)", lookup: { domain: "web.broken.test" }, expected: "failure", only: "named" },
  {
    what: "a delegated subdomain (a referral)",
    lookup: { domain: name("web.part"), type: "A" },
    expected: "failure",
    only: "named",
    differs: ["node", "naive"]
  },
  { what: "a foreign name (REFUSED)", lookup: { domain: "web.foreign.test" }, expected: "failure" }
]

/** The rows for a server that omits the additional section. */
export const minimalRows: ReadonlyArray<Row> = [
  {
    what: "SRV, no additional section: targets are looked up",
    lookup: { ...service, hostType: "ip" },
    expected: addressesOfService,
    queries: 7
  }
]

/** Alias chains and loops, which only named serves. */
export const namedAliases = { ...chain(20), "loop-a": "loop-b", "loop-b": "loop-a" }

/** The rows for these aliases. */
export const endlessRows: ReadonlyArray<Row> = [
  { what: "an alias loop", lookup: { domain: name("loop-a"), type: "A" }, expected: "failure" },
  { what: "a chain of 20 aliases", lookup: { domain: name("n20-0"), type: "A" }, expected: "failure" }
]
