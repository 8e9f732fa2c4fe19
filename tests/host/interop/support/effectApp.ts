/** The app with Effect. Its arguments are those of `nodeApp.ts`, and the options of a pool that it shares with the discovery. */
import { report, startProbes } from "./probes.ts"
import * as Cluster from "@gc/core/Cluster"
import * as Presence from "@gc/core/Presence"
import * as Program from "@gc/core/Program"
import * as Topics from "@gc/core/Topics"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import * as Schema from "effect/Schema"
import { readFileSync } from "node:fs"

const [file = "", port, pool] = process.argv.slice(2)

class News extends Topics.Service<News>()("app/News", { name: "news", schema: Schema.String }) {}
class Online extends Presence.Service<Online>()("app/Online", { name: "online", schema: Schema.Null }) {}

const configuration = JSON.parse(readFileSync(file, "utf8"))
const pluginsOf = (kind: string) =>
  Promise.all(Object.keys(configuration[kind]).map(async (key) => (await import(`@gc/${kind}-${key}`)).plugin))
const plugins = { discovery: await pluginsOf("discovery"), transport: await pluginsOf("transport") }

/** Opens the pool, hands it to the discovery, and returns a query of the app. */
const share = Effect.fnUntraced(function* (options: { readonly url: string }) {
  const PgClient = yield* Effect.promise(() => import("@effect/sql-pg/PgClient"))
  const Postgres = yield* Effect.promise(() => import("@gc/discovery-postgres"))
  const services = yield* Layer.build(PgClient.layer({ ...options, url: Redacted.make(options.url) }))
  plugins.discovery = [Postgres.pluginWith(Layer.succeedContext(services))]
  return () => Effect.runPromiseWith(services)(PgClient.PgClient.use((sql) => sql`SELECT 1`))
})

Program.run(
  Effect.gen(function* () {
    const query = pool === undefined ? undefined : yield* share(JSON.parse(pool))
    const AppLive = News.layerHandler("all", () => Effect.sync(() => void report.messages++)).pipe(
      Layer.provide([News.layer, Online.layer]),
      Layer.provideMerge(Cluster.layerFile(file, plugins))
    )
    const countMembers = Cluster.Cluster.use(({ members }) =>
      Effect.map(members, ({ length }) => (report.members = length - 1))
    )
    return yield* Effect.sync(() => startProbes(Number(port), query)).pipe(
      Effect.andThen(Effect.forever(Effect.delay(countMembers, 100))),
      Effect.provide(AppLive)
    )
  })
)
