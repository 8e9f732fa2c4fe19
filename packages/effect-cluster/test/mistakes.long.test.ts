import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import type { NodeName } from "@gc/core/NodeName"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { SqlClient } from "effect/sql/SqlClient"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as EffectCluster from "../src/index.ts"
import { checkedAddressOf } from "../src/internal/runners/runnerAddress.ts"
import { sell } from "./support/carts.ts"
import { database, makeNodes, type TestNode } from "./support/nodes.ts"

/** gc only logs some problems once they have lasted for a while. */
const patience = { timeout: "100 seconds" } as const

describe("EffectCluster.layer", () => {
  it.live("fails if the program provides no SQL client", () =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      const lacking = EffectCluster.layer().pipe(Layer.provide(Layer.succeed(Cluster.Cluster, a.cluster)))
      const error = yield* Effect.flip(Layer.build(lacking as Layer.Layer<unknown, EffectCluster.SetupFailed>))
      assert.match(String(error), /no SQL client was provided; provide one to EffectCluster.layer/)
    })
  )

  it.live.each<readonly [meant: string, options: object]>([
    ["shardingConfig", { shardConfig: {} }],
    ["shardsPerGroup", { shardingConfig: { shardPerGroup: 1 } }]
  ])("rejects an unknown option, and suggests %s", ([meant, options]) =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      const building = Effect.provideService(Layer.build(EffectCluster.layer(options)), Cluster.Cluster, a.cluster)
      const defect = yield* Effect.catchDefect(building, Effect.succeed)
      assert.include(defect.message, `did you mean "${meant}"?`)
    })
  )

  it.live("fails if the database is read-only", () =>
    Effect.gen(function* () {
      const folder = yield* Effect.acquireRelease(
        Effect.sync(() => mkdtempSync(join(tmpdir(), "gc-"))),
        (path) => Effect.sync(() => rmSync(path, { recursive: true }))
      )
      const filename = join(folder, "shop.sqlite")
      yield* Effect.scoped(Layer.build(SqliteClient.layer({ filename })))
      const { a } = yield* makeNodes("a")
      const error = yield* Effect.flip(a.build(EffectCluster.layer(), SqliteClient.layer({ filename, readonly: true })))
      assert.match(error.message, /^the database cannot store entities; .*\(attempt to write a readonly database\)$/)
    })
  )

  it.effect("fails if the name of the node is too long", () =>
    Effect.gen(function* () {
      const self = { instance: "0123456789abcdef".repeat(2) } as const
      const nameOf = (length: number) => `${"a".repeat(length - 2)}@b` as NodeName
      const { host, port } = yield* checkedAddressOf({ ...self, name: nameOf(238) })
      assert.isAtMost(`${host}:${Number.MAX_SAFE_INTEGER}`.length, 255)
      assert.strictEqual(port, 0x0123456789abc)
      const error = yield* Effect.flip(checkedAddressOf({ ...self, name: nameOf(239) }))
      assert.match(error.message, /^the node's name is too long .* 238 bytes or fewer \(239 bytes: a/)
    })
  )

  it.live("logs an error on both nodes if they have different shards", () =>
    Effect.gen(function* () {
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      yield* sell(a)
      yield* sell(c)
      yield* sell(b, { shardingConfig: { shardsPerGroup: 200 } })
      const hasLogged = ({ log }: TestNode, text: string) => log.some((line) => line.startsWith(`Error ${text}`))
      yield* until(() => hasLogged(a, 'node@b uses the shard settings "200 default" but this node uses "300 default"'))
      yield* until(() => hasLogged(b, 'node@a uses the shard settings "300 default" but this node uses "200 default"'))
      assert.isFalse(hasLogged(a, "node@c"))
    })
  )

  it.live("logs an error on both nodes if they have different databases", () =>
    Effect.gen(function* () {
      const other = yield* database
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      yield* sell(a)
      yield* sell(c)
      yield* sell(b, {}, Layer.succeed(SqlClient, other))
      const hasLogged = ({ log }: TestNode, name: string) =>
        log.some((line) => line.startsWith(`Error ${name} runs entities but is not registered in this node's database`))
      yield* until("both have logged", () => hasLogged(a, "node@b") && hasLogged(b, "node@a"), patience)
      assert.isFalse(hasLogged(a, "node@c"))
    })
  )

  it.live("logs an error on the smaller side of a split, where no entities run", () =>
    Effect.gen(function* () {
      const { a, b, c, network } = yield* makeNodes("a", "b", "c")
      for (const node of [a, b, c]) yield* sell(node)
      yield* network.partition([["a", "c"], ["b"]])
      yield* until(
        "b has logged",
        () =>
          b.log.some((line) =>
            /^Error this node is not running entities, .* \((node@a, node@c|node@c, node@a)\)/.test(line)
          ),
        patience
      )
      for (const { log } of [a, c])
        assert.isFalse(log.some((line) => line.includes("this node is not running entities")))
    })
  )
})
