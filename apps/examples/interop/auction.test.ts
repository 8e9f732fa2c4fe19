/** Serves the auction example on PostgreSQL, and lets its bidders and its queries fail. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { assert, layer } from "@effect/vitest"
import { Cluster, Readiness } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import { logTo } from "@gc/harness/logs"
import { clientOf, postgres, type Server } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Fiber, Layer } from "effect"
import { HttpRouter } from "effect/http"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { AuctionLive } from "../src/auctions/auction.ts"
import { RoutesLive } from "../src/auctions/routes.ts"
import { follow } from "@gc/harness/http"
import { proxyTo } from "./support/databaseFaults.ts"

const Postgres = Context.Service<Server>("test/Postgres")

/** Starts a server on which Ada has bid 5 for the vase. Interrupting a bid disconnects its client. */
const startHouse = Effect.gen(function* () {
  const { log, newDatabase } = yield* Postgres
  const database = { ...(yield* newDatabase), log }
  const proxy = yield* proxyTo(database)
  const server = createServer()
  yield* HttpRouter.serve(RoutesLive).pipe(
    Layer.provide(NodeHttpServer.layer(() => server, { host: "127.0.0.1", port: 0, gracefulShutdownTimeout: 0 })),
    (http) => Readiness.around(http, { drainDelay: 0 }),
    Layer.provide(AuctionLive),
    Layer.provide(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 1 } })),
    Layer.provide(Cluster.layer({ cluster: "auctions", cookie: `hex:${"5a".repeat(32)}` })),
    Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 }), clientOf(proxy.url), logTo([])]),
    Layer.build
  )
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/auctions`
  const bid = (bidder: string, amount: number, auction = "vase") =>
    Effect.promise(async (signal) => {
      const body = JSON.stringify({ bidder, amount })
      const response = await fetch(`${url}/${auction}/bids`, { method: "POST", body, signal })
      return response.ok ? response.json() : response.status
    })
  yield* bid("ada", 5)
  return { bid, database, proxy, url }
})

const bobLeads = { bidder: "bob", amount: 100, bids: 2 }

const withPostgres = layer(Layer.effect(Postgres, postgres()), {
  concurrent: true,
  excludeTestServices: true,
  timeout: "2 minutes"
})

withPostgres("an auction on PostgreSQL", (it) => {
  it.effect("tells its watchers of a stored bid whose bidder has disconnected, and rejects a lower one", () =>
    Effect.gen(function* () {
      const { bid, proxy, url } = yield* startHouse
      const { lines } = yield* follow(`${url}/vase/events`)
      yield* proxy.holdAnswer("bob")
      const bidding = yield* Effect.forkChild(bid("bob", 100))
      yield* proxy.answerHeld
      yield* Fiber.interrupt(bidding)
      yield* until("the watcher hears of the bid", () => lines.includes(`data: ${JSON.stringify(bobLeads)}`))
      assert.deepStrictEqual(yield* bid("eve", 10), bobLeads)
    })
  )

  it.effect("rejects a lower bid after a disconnect, even if its first attempt to reload fails", () =>
    Effect.gen(function* () {
      const { bid, database, proxy } = yield* startHouse
      yield* proxy.holdAnswer("bob")
      const bidding = yield* Effect.forkChild(bid("bob", 100))
      yield* proxy.answerHeld
      yield* database.query("ALTER TABLE bids RENAME TO hidden")
      yield* Fiber.interrupt(bidding)
      yield* until("a reload has failed", () => database.log().includes('"bids" does not exist'))
      yield* database.query("ALTER TABLE hidden RENAME TO bids")
      assert.deepStrictEqual(yield* bid("eve", 10), bobLeads)
    })
  )

  it.effect("counts a bid once if the database's answer is lost", () =>
    Effect.gen(function* () {
      const { bid, proxy } = yield* startHouse
      yield* proxy.holdAnswer("bob")
      const bidding = yield* Effect.forkChild(bid("bob", 100))
      yield* proxy.answerHeld
      yield* proxy.loseAnswer
      assert.deepStrictEqual(yield* Fiber.join(bidding), bobLeads)
    })
  )

  it.effect("stops repeating a bid that the database rejects once its bidder has disconnected", () =>
    Effect.gen(function* () {
      const { bid, database } = yield* startHouse
      yield* database.query("ALTER TABLE bids ADD CHECK (bidder <> 'bob')")
      const refusals = () => database.log().split("violates check constraint").length - 1
      const bidding = yield* Effect.forkChild(bid("bob", 1_000_000))
      yield* until("the bid has been rejected", () => refusals() > 0)
      yield* Fiber.interrupt(bidding)
      let amount = 10
      const bidHigher = Effect.suspend(() => bid("eve", ++amount))
      yield* until("three bids in a row are accepted without another rejection", () => {
        const before = refusals()
        return Effect.map(Effect.replicateEffect(bidHigher, 3), () => refusals() === before)
      })
      assert.deepInclude(yield* bid("ada", 1), { bidder: "eve", amount })
    })
  )

  it.effect("answers 400 to a name that the database can't store", () =>
    Effect.gen(function* () {
      const { bid } = yield* startHouse
      assert.strictEqual(yield* bid("b\0b", 100), 400)
      assert.strictEqual(yield* bid("bob", 100, "va%00se"), 400)
      assert.deepInclude(yield* bid("Zoë 李", 10), { bidder: "Zoë 李" })
    })
  )
})
