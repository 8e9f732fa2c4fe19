import { assert, describe, it } from "@effect/vitest"
import { markdownTable } from "@gc/harness/table"
import * as Effect from "effect/Effect"
import { afterAll } from "vitest"
import { firstLookup, type Lookup, naive, type Seen, seen, withNode } from "./clients.ts"
import { type Lab, labs } from "./lab.ts"
import { withoutTcp } from "./relay.ts"
import { endlessRows, minimalRows, namedAliases, type Row, rows, zone } from "./rows.ts"

/**
 * Compares the lookups of this package with `node:dns` and with a client that reads one datagram, and prints a table.
 *
 * On 2 idle CPUs with Node.js 24.21, 300 addresses take 2 queries and 12 ms. 300 SRV records with their addresses take
 * 2 queries and 14 ms with dnsmasq, but 602 queries and 257 ms with named, which omits the additional section.
 */
const lines: Array<ReadonlyArray<string>> = []
const titles = ["server", "case", "options", "outcome", "queries", "ms", "with `node:dns`", "with one datagram"]
const programs = new Map<string, string>()

const plural = (number: number, one: string, several: string): string => `${number} ${number === 1 ? one : several}`

const count = (found: Seen): string => (found === "failure" ? found : plural(found.length, "peer", "peers"))

const options = ({ domain, ...rest }: Lookup): string =>
  [domain, ...Object.entries(rest).map(([key, value]) => `${key} ${JSON.stringify(value)}`)].join(", ")

/** Checks the lookup of a row with this package, and that the clients in `differs` have another outcome. */
const check = Effect.fnUntraced(function* (lab: Lab, row: Row) {
  const { differs = [], lookup } = row
  programs.set(`${lab.version}`, lab.command)
  const server = row.withoutTcp === true ? yield* withoutTcp(lab.address) : lab.address
  const startedAt = performance.now()
  const found = yield* firstLookup([server], lookup)
  const millis = performance.now() - startedAt
  assert.deepStrictEqual(
    seen(found),
    row.expected,
    found._tag === "Unknown" ? `${row.what}: ${found.error.message}` : row.what
  )

  const [, queries] = yield* lab.counting(firstLookup([server], lookup))
  if (row.queries !== undefined) assert.strictEqual(queries, row.queries, `${row.what}: queries`)
  const [byNode, nodeQueries] = yield* lab.counting(withNode(server, lookup))
  const byNaive =
    lookup.type === "A" || lookup.type === "AAAA" ? yield* naive(server, lookup.domain, lookup.type) : undefined
  if (differs.includes("node")) assert.notDeepEqual(byNode, row.expected, `${row.what}: node:dns has the same outcome`)
  if (differs.includes("naive")) assert.notDeepEqual(byNaive, row.expected, `${row.what}: one datagram is enough`)
  if (differs.includes("queries")) assert.isAbove(nodeQueries, queries)
  lines.push([
    lab.name,
    row.what,
    `\`${options(lookup)}\``,
    count(seen(found)),
    String(queries),
    millis.toFixed(1),
    `${count(byNode)}, ${plural(nodeQueries, "query", "queries")}`,
    byNaive === undefined ? "" : count(byNaive)
  ])
  return found
})

describe.each(labs)("the DNS server $name", ({ name, open }) => {
  it.live("gives the expected result for every lookup in the table", () =>
    Effect.gen(function* () {
      const lab = yield* open(name === "named" ? { ...zone, aliases: { ...zone.aliases, ...namedAliases } } : zone)
      for (const row of rows) if (row.only === undefined || row.only === name) yield* check(lab, row)
      if (name === "named") for (const row of endlessRows) yield* check(lab, row)
    })
  )

  it.live("fails the lookup if TCP is refused and the response is truncated, and the error has the remedy", () =>
    Effect.gen(function* () {
      const lab = yield* open(zone)
      const server = yield* withoutTcp(lab.address)
      const lookup = yield* firstLookup([server], { domain: "many.shop.test", type: "A" })
      assert.strictEqual(lookup._tag, "Unknown")
      if (lookup._tag === "Unknown") assert.include(lookup.error.message, "allow TCP connections to that server")
    })
  )
})

describe("BIND, when it leaves out the additional section,", () => {
  it.live("receives a query for each target", () =>
    Effect.gen(function* () {
      const lab = yield* labs[0].open({ ...zone, minimal: true })
      for (const row of minimalRows) yield* check(lab, row)
    })
  )
})

afterAll(() => {
  const versions = [...programs].map(([version, command]) => `${version}: ${command.slice(0, 300)}`)
  process.stdout.write(`\n${versions.join("\n")}\n\n${markdownTable([titles, ...lines]).join("\n")}\n`)
})
