/** The program of a node of a release. */
import { folderOf, type Release } from "@gc/harness/released"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { hasTopics, slotOfNode, topicsName } from "../history.ts"
import { by, role, write } from "./self.ts"

const release = process.argv[3] as Release
const parentURL = pathToFileURL(join(folderOf(release), "index.js")).href

registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier, specifier.startsWith("@gc/") ? { ...context, parentURL } : context)
})

const Cluster = await import("@gc/core/Cluster")
const Program = await import("@gc/core/Program")
const Static = await import("@gc/discovery-static")
const { NodeLive, repeat, takePart } = await import("./member.ts")

/** The messages of ten seconds: more than wait for the next link, and a small part of the credit of a channel. */
const manyMessages = 30

const reportUnsent = Effect.gen(function* () {
  const links = yield* (yield* Cluster.Cluster).links
  const stuck = links.filter(({ waiting }) => waiting.messages >= manyMessages)
  write({ is: "unsent", by, seats: stuck.map(({ name }) => slotOfNode(name)) })
})

/** The releases before 0.1.0 have no topics, so nothing may arrive on their channel. */
const reportStrays = Effect.gen(function* () {
  const { receive } = yield* (yield* Cluster.Cluster).openChannel(`gc/topics/${topicsName}`)
  while (true) for (const { from } of yield* receive) write({ is: "stray", by, slot: slotOfNode(from) })
})

const useServices = Effect.gen(function* () {
  const { make } = yield* Effect.promise(() => import("@gc/node/effect"))
  const { call, publish } = yield* Effect.promise(() => import("./services.ts"))
  const cluster = yield* make
  yield* call(cluster)
  yield* publish(cluster)
})

const useTopics = Effect.gen(function* () {
  const topics = yield* Effect.promise(() => import("./topics.ts"))
  yield* topics.useTopics
  return yield* Effect.never
})

Program.run(
  Effect.all([
    takePart,
    role.kind === "0.0.2" ? repeat(15_000, () => reportUnsent) : useServices,
    hasTopics(role.kind) ? useTopics : reportStrays
  ]).pipe(Effect.scoped, Effect.provide(Layer.provide(NodeLive, Static.layer(role.peers))))
)
