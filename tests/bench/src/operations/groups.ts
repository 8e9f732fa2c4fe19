/** The operations that a release is compared by, in the groups that share their processes. */
import { measureRound } from "../calls/costs.ts"
import { labels, type Plan, planOf } from "../calls/plans.ts"
import type { Built } from "../builds.ts"
import { Samples } from "../samples.ts"
import type { RunContext } from "../section.ts"
import { measureStarts, startLabel } from "../startup/startup.ts"

type Api = "@gc/node" | "Effect"

export interface Group {
  readonly api: Api
  readonly labels: ReadonlyArray<string>
  /** Measures some of the operations in new processes of each build, and returns the samples of all turns. */
  readonly measure: (context: RunContext, builds: ReadonlyArray<Built>, some: ReadonlyArray<string>) => Promise<Samples>
}

const inTurns = (api: Api, plan: Plan): Group => ({
  api,
  labels: plan.kinds.map((kind) => labels[kind]),
  measure: async (context, builds, some) => {
    const samples = new Samples("operations")
    const kinds = plan.kinds.filter((kind) => some.includes(labels[kind]))
    await measureRound(context, { ...plan, kinds }, builds, samples)
    return samples
  }
})

const starts = (api: Api): Group => ({
  api,
  labels: [startLabel],
  measure: (context, builds) => measureStarts(context, builds, api)
})

const turnsAfter = (warmUp: number) => ({ warmUp, measured: 8 })

const messages = ["topicMessage", "typedChannelMessage", "smallCall", "smallRow", "presenceUpdate"] as const
const typedCalls = ["listed", "stripped", "renamed"] as const
const cache = ["hit", "popularHit", "miss", "write"] as const

// Subscriptions and workflows have their own processes, because their garbage would be collected during the turns of other operations.
export const groups: ReadonlyArray<Group> = [
  inTurns("@gc/node", planOf("nodeCosts", [...messages, "channelMessage", "emit", "fetchSockets"], turnsAfter(1))),
  inTurns("@gc/node", planOf("nodeCosts", ["subscription"], turnsAfter(1))),
  inTurns("@gc/node", planOf("nodeTypedCosts", typedCalls, turnsAfter(1))),
  inTurns("@gc/node", planOf("nodeCacheCosts", cache, turnsAfter(1))),
  inTurns("@gc/node", planOf("nodeRegistryCosts", ["keyCall", "hold"], turnsAfter(2))),
  starts("@gc/node"),
  inTurns("Effect", planOf("costs", [...messages, "topicHandler", "channelHandler"], turnsAfter(2))),
  inTurns("Effect", planOf("costs", ["subscription"], turnsAfter(2))),
  inTurns("Effect", planOf("allCosts", ["allCall"], turnsAfter(3))),
  inTurns("Effect", planOf("typedCosts", typedCalls, turnsAfter(1))),
  inTurns("Effect", planOf("cacheCosts", cache, turnsAfter(1))),
  inTurns("Effect", planOf("versionCosts", ["twoVersions"], turnsAfter(4))),
  inTurns("Effect", planOf("entityCosts", ["localEntity", "remoteEntity", "persistedEntity"], turnsAfter(3))),
  inTurns("Effect", planOf("entityCosts", ["workflow"], turnsAfter(4))),
  starts("Effect")
]
