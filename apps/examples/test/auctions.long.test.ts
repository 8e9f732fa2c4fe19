import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import * as EffectCluster from "@gc/effect-cluster"
import { logTo } from "@gc/harness/logs"
import { quotationsIn, root } from "@gc/harness/markdown"
import { TestNodes } from "@gc/testkit"
import { Effect, Layer } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { Auction, AuctionLive } from "../src/auctions/auction.ts"
import { ReportLive } from "../src/auctions/report.ts"

const DatabaseLive = SqliteClient.layer({ filename: ":memory:" })
/** Fewer shards need fewer statements. */
const EntitiesLive = EffectCluster.layer({ shardingConfig: { shardsPerGroup: 12 } })
const HouseLive = ReportLive.pipe(Layer.provide(AuctionLive), Layer.provideMerge(EntitiesLive))
const lots = Array.from({ length: 20 }, (_, index) => `lot-${index}`)

describe("the auction house", () => {
  it.effect("keeps all bids when a node is killed", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b", "c"])
      const auctions = yield* Effect.provide(Auction.client, yield* nodes.a.build(HouseLive))
      for (const node of [nodes.b, nodes.c]) yield* node.build(HouseLive)
      yield* run(Effect.sleep("5 seconds"))
      const bid = (amount: number) => run(Effect.forEach(lots, (lot) => auctions(lot).Bid({ bidder: "ada", amount })))

      yield* bid(1)
      yield* nodes.c.kill
      for (const standing of yield* bid(2)) assert.deepStrictEqual(standing, { bidder: "ada", amount: 2, bids: 2 })
    }).pipe(Effect.provide(DatabaseLive))
  )

  it.effect("logs the number of bids once a minute, also after one of two nodes has left", () =>
    Effect.gen(function* () {
      const lines: Array<string> = []
      const logger = logTo(lines)
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      for (const node of [nodes.a, nodes.b]) yield* node.build(Layer.provide(HouseLive, logger))
      yield* run(Effect.sleep("90 seconds"))
      yield* nodes.a.stop
      yield* run(Effect.sleep("60 seconds"))
      assert.deepStrictEqual(lines, ["bids so far: 0", "bids so far: 0"])
    }).pipe(Effect.provide(DatabaseLive))
  )

  it("has the same code as the excerpts in its README", () => {
    const bare = (path: string) => readFileSync(join(root, path), "utf8").replaceAll(/^ +/gm, "")
    const readme = bare("apps/examples/src/auctions/README.md")
    const excerpts = quotationsIn(readme)
    assert.isAtLeast(excerpts.length, 3)
    for (const { code, file } of excerpts) assert.include(bare(file), code, file)
  })
})
