import { Child, node } from "@gc/harness/Child"
import { Cluster, Leader } from "@gc/core"
import { Effect } from "effect"
import { describe, onTestFinished, vi } from "vitest"
import { type Code, logged, same } from "./support/situations.ts"
import { cookie, start } from "./support/sockets.ts"

/** Starts the README's app with the capabilities of gc 0.6.0. */
const startOld = async () => {
  const command = node(new URL("programs/app.mjs", import.meta.url), "old")
  const child = new Child(command, { env: { GC_COOKIE: cookie } })
  onTestFinished(async () => void (await child.kill()))
  return { addresses: (await child.matched(/listening at (\S+)\n/)).slice(1), stop: () => child.stop() }
}

/** The candidate's short `settle` could end before the first dial has. */
const hasFailed: Code<boolean> = {
  node: (cluster) => cluster.peers().some(({ failure }) => failure !== undefined),
  effect: Cluster.Cluster.use(({ peers }) =>
    Effect.map(peers, (all) => all.some(({ failure }) => failure !== undefined))
  )
}

const candidate: Code<() => Promise<boolean>> = {
  node: (cluster) => {
    const leader = cluster.leader("mail", { settle: 100 })
    return () => leader.check()
  },
  effect: Effect.map(Leader.make("mail", { settle: 100 }), (leader) => () => Effect.runPromise(leader.isSelf))
}

describe("a new node whose only peer is too old", () => {
  const heldBack = { before: false, after: true, logs: logged(/too old.*0\.7\.0/) }

  same("doesn't become the leader until that peer is gone", heldBack, async (api) => {
    const seeds = [await startOld()]
    const app = await start(api, seeds, { options: { cookie, refreshInterval: 50 } })
    await vi.waitUntil(() => app.on(hasFailed), 20_000)
    const leads = await app.on(candidate)
    await vi.waitUntil(() => app.logs.some((line) => /mail is not starting.*incompatible version/.test(line)), 20_000)
    const before = await leads()
    await seeds.pop()?.stop()
    return { before, after: await vi.waitUntil(leads, 20_000), logs: app.logs }
  })
})
