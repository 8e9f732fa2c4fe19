import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { firstCodeIn } from "@gc/harness/markdown"
import { postgres, type Server } from "@gc/harness/postgres"
import { folder, start, type Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { cookie, copyFiles, untilAllMeet, membersOf } from "./support/nodes.ts"

/** Returns the program in the README of the package, changed so that it finds nodes only through the table. */
const program = (): string => {
  const readme = readFileSync(new URL("../../../packages/discovery-postgres/README.md", import.meta.url), "utf8")
  const code = firstCodeIn(readme, "ts")
  assert.include(code, '{ cluster: "orders" }')
  return code.replace('{ cluster: "orders" }', '{ cluster: "orders", peerExchange: false }')
}

/**
 * Starts a server. `startNodes` starts processes that use it, and waits until they have joined, which excludes the time
 * for loading modules.
 */
const prepare = Effect.gen(function* () {
  const server = yield* postgres({ log_statement: "all" })
  const file = join(yield* copyFiles(), "listed.ts")
  writeFileSync(file, program())
  const home = yield* folder
  writeFileSync(join(home, ".gc.cookie"), cookie, { mode: 0o600 })
  const startNode = start(node(file), { env: { HOME: home, DATABASE_URL: server.url } })
  return { server, startNodes: (count: number) => Effect.tap(Effect.replicateEffect(startNode, count), untilJoined) }
})

/** Waits until each node listens and begins to look up others. */
const untilJoined = (nodes: ReadonlyArray<Started>) =>
  Effect.forEach(nodes, (each) => each.said("joined the cluster"), { discard: true })

/** Returns the duration of an effect in seconds. */
const secondsOf = (effect: Effect.Effect<void>) =>
  Effect.map(Effect.timed(effect), ([time]) => Duration.toSeconds(time).toFixed(2))

const lossesOf = (nodes: ReadonlyArray<Started>) =>
  nodes.flatMap(
    ({ child }) => `${child.stdout}${child.stderr}`.match(/^.* (is down|has left|is unreachable).*$/gm) ?? []
  )

/** Counts the statements in the log of a server. */
const countStatements = ({ log }: Server): number => log().match(/ execute <unnamed>: /g)?.length ?? 0

/**
 * On 2 shared CPUs with Node.js 24.21 and PostgreSQL 15, ten processes find each other 0.8 s after the last one listens
 * (0.4 to 1.6), and another one after 0.4 s. These are medians of 14 runs.
 */
describe("ten processes that find each other only through PostgreSQL", () => {
  it.live("form a cluster, and accept another one", () =>
    Effect.gen(function* () {
      const { startNodes } = yield* prepare
      const ten = yield* startNodes(10)
      const formed = yield* secondsOf(untilAllMeet(ten))
      const one = yield* startNodes(1)
      const found = yield* secondsOf(untilAllMeet([...ten, ...one]))
      yield* Effect.logInfo(`full mesh ${formed} s after the last of ten has joined, and ${found} s after another one`)
    })
  )

  it.live(
    "keep all members while the database is stopped for a minute",
    () =>
      Effect.gen(function* () {
        const { server, startNodes } = yield* prepare
        const nodes = yield* startNodes(10)
        yield* untilAllMeet(nodes)
        const before = countStatements(server)
        yield* Effect.sleep("30 seconds")
        const perSecond = (countStatements(server) - before) / 30
        // Each node executes one for each lookup, every 5 seconds ± 20 %, and one for each renewal, every 8 to 10 seconds.
        assert.closeTo(perSecond, 3.1, 0.7)
        yield* server.kill
        yield* Effect.sleep("1 minute")
        yield* server.start
        const renewed = server.query("SELECT name FROM gc_nodes WHERE expires_at > now() + interval '20 seconds'")
        yield* until("all leases are renewed", () => Effect.map(renewed, ({ length }) => length >= nodes.length), {
          interval: "200 millis",
          timeout: "90 seconds"
        })
        assert.deepStrictEqual(lossesOf(nodes), [])
        for (const each of nodes) assert.strictEqual(membersOf(each).size, nodes.length - 1)
        yield* Effect.logInfo(`${perSecond.toFixed(1)} statements/s`)
      }),
    200_000
  )
})
