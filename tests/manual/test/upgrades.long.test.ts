import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { firstCodeIn, root } from "@gc/harness/markdown"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { machine, requireMachines } from "@gc/harness/offline"

const page = readFileSync(join(root, "docs/deploy/schema-changes.md"), "utf8")
const [, currency = ""] = /`(currency: Schema\..*?)`/.exec(page) ?? []

/** Applies a diff: replaces lines that begin with "-" by the following ones that begin with "+". */
const applyDiff = (code: string, change: string): string =>
  Array.from(change.matchAll(/((?:^-.*\n)+)((?:^\+.*\n)+)/gm)).reduce((text, [, old = "", next = ""]) => {
    const bare = (lines: string) => lines.replaceAll(/^./gm, "")
    assert.include(text, bare(old))
    return text.replace(bare(old), () => bare(next))
  }, code)

/** Runs several releases of a program on one machine without a network. Their output has their names. */
const together = Effect.fnUntraced(function* (releases: Readonly<Record<string, string>>) {
  // A folder in this package, where imports find the packages.
  const programs = fileURLToPath(new URL("../.programs", import.meta.url))
  mkdirSync(programs, { recursive: true })
  const at = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(programs, "upgrade-"))),
    (path) => Effect.sync(() => rmSync(path, { recursive: true, force: true }))
  )
  const home = yield* folder
  writeFileSync(join(home, ".gc.cookie"), "x".repeat(20), { mode: 0o600 })
  const commands = Object.entries(releases).map(([name, code]) => {
    const file = join(at, `${name}.ts`)
    writeFileSync(file, code)
    return `${node(file).join(" ")} 2>&1 | sed -u 's/^/${name}> /' &`
  })
  const options = { env: { HOME: home }, ownGroup: true }
  return yield* start([...machine, "sh", "-c", [...commands, "wait"].join(" ")], options)
})

describe("old and new nodes", () => {
  requireMachines()

  it.live("read each other's messages after a field with a default is added", () =>
    Effect.gen(function* () {
      const both = yield* together({ old: orders, new: applyDiff(orders, nextOrders) })
      yield* both.matched(/^new> .*: \{"id":\d+,"cents":250,"currency":"EUR"\}/m)
      yield* both.matched(/^old> .*: \{"id":\d+,"cents":250\}/m)
      assert.notInclude(both.child.stdout, "skipped a message")
    })
  )

  it.live("skip messages that do not match their schema, and log that", () =>
    Effect.gen(function* () {
      const both = yield* together({ old: orders, new: orders.replaceAll("cents", "amount") })
      const said = /^skipped a message .*/.exec(firstCodeIn(page, "text", "skipped a message "))?.[0] ?? "?"
      for (const name of ["old", "new"]) {
        yield* both.until(`${name} logs it`, ({ lines }) =>
          lines.some((line) => line.startsWith(`${name}> `) && line.includes(said))
        )
      }
    })
  )

  it.live("call each other after a field is added to an answer; only calls that the old node does not know fail", () =>
    Effect.gen(function* () {
      const both = yield* together({ old: shop, new: applyDiff(shop, nextShop) })
      yield* both.matched(/^new> .*\{"name":"apple","currency":"EUR"\}/m)
      yield* both.matched(/^old> .*\{"name":"apple"\}/m)
      yield* both.matched(/^new> .*Unknown request tag: Count/m)
    })
  )
})

/** A program that broadcasts orders, and logs those of the other nodes. */
const orders = `
import { Channel, Cluster, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema } from "effect"

const Order = Schema.Struct({
  id: Schema.Int,
  cents: Schema.Int
})

class Orders extends Channel.Service<Orders>()("app/Orders", {
  name: "orders",
  schema: Order
}) {}

const ReaderLive = Orders.layerHandler(({ from, message }) =>
  Effect.log(\`\${from}: \${JSON.stringify(message)}\`)
)

const program = Effect.gen(function* () {
  const orders = yield* Orders
  for (let id = 1; ; id++) {
    yield* orders.broadcast({ id, cents: 250 })
    yield* Effect.sleep("1 second")
  }
})

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

const AppLive = ReaderLive.pipe(
  Layer.provideMerge(Orders.layer),
  Layer.provide(ClusterLive)
)

Program.run(Effect.provide(program, AppLive))
`

/** Adds the field that the page shows. */
const nextOrders = `
-  cents: Schema.Int
+  cents: Schema.Int,
+  ${currency}
-    yield* orders.broadcast({ id, cents: 250 })
+    yield* orders.broadcast({ id, cents: 250, currency: "CHF" })
`

/** A program that serves calls, and calls all other nodes. */
const shop = `
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Epmd from "@gc/discovery-epmd"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"

const Thing = Schema.Struct({
  name: Schema.String
})
const Shop = RpcGroup.make(
  Rpc.make("Thing", { success: Thing })
)
const ShopLive = ClusterRpc.layerServer("shop", Shop).pipe(Layer.provide(Shop.toLayer({
  Thing: () => Effect.succeed({ name: "apple" })
})))
const program = Effect.gen(function* () {
  const { self } = yield* Cluster.Cluster
  const shop = yield* ClusterRpc.makeClients("shop", Shop)
  const call = (client) => client.Thing()
  for (;;) {
    for (const node of (yield* (yield* Cluster.Cluster).members).filter(({ name }) => name !== self.name)) {
      const answer = yield* Effect.exit(call(shop.to(node.name)))
      yield* Effect.log(answer._tag === "Success" ? JSON.stringify(answer.value) : Cause.pretty(answer.cause))
    }
    yield* Effect.sleep("200 millis")
  }
})
const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)
Program.run(Effect.scoped(program).pipe(Effect.provide(Layer.provideMerge(ShopLive, ClusterLive))))
`

const nextShop = `
-  name: Schema.String
+  name: Schema.String,
+  currency: Schema.String.pipe(Schema.withDecodingDefaultKey(Effect.succeed("EUR")))
-  Rpc.make("Thing", { success: Thing })
+  Rpc.make("Thing", { success: Thing }),
+  Rpc.make("Count", { success: Schema.Struct({ count: Schema.Int }) })
-  Thing: () => Effect.succeed({ name: "apple" })
+  Thing: () => Effect.succeed({ name: "apple", currency: "CHF" }),
+  Count: () => Effect.succeed({ count: 3 })
-  const call = (client) => client.Thing()
+  const call = (client) => Math.random() < 0.5 ? client.Thing() : client.Count()
`
