/** `next build` runs an app's modules, and tells them so through an environment variable. */
import { Cluster, Leader } from "@gc/core"
import { Effect } from "effect"
import { expect, onTestFinished, vi } from "vitest"
import { same } from "./support/situations.ts"
import { start } from "./support/sockets.ts"

same("a node in a build joins nobody and leads no job", { members: 1, addresses: 0, leads: false }, async (api) => {
  const server = await start("node")
  vi.stubEnv("NEXT_PHASE", "phase-production-build")
  onTestFinished(() => void vi.unstubAllEnvs())
  const build = await start(api, [server])
  const seen = await build.on({
    node: async (cluster) => ({
      members: cluster.members.length,
      addresses: cluster.self.addresses.length,
      leads: await cluster.leader("mail").check()
    }),
    effect: Effect.gen(function* () {
      const cluster = yield* Cluster.Cluster
      const leader = yield* Leader.make("mail")
      yield* cluster.awaitDiscovery()
      const { length } = yield* cluster.members
      return { members: length, addresses: cluster.self.addresses.length, leads: yield* leader.isSelf }
    })
  })
  expect(await server.on({ node: (cluster) => cluster.members.length })).toBe(1)
  return seen
})
