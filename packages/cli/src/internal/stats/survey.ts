import * as Address from "@gc/core/Address"
import type { Member } from "@gc/core/Member"
import { type JobReport, jobsOf, type Observer } from "@gc/core/Observer"
import type { PeerStatus } from "@gc/core/Cluster"
import { isLost } from "@gc/core/unstable/Node"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import type { Reached } from "../cluster/reach.ts"
import { isRecentlyLost } from "../doctor/runningNode.ts"
import { type Listing, listJobs, unaskedLeaders } from "../listings.ts"

/** What `gcluster stats` shows besides the rates. */
export interface Survey {
  readonly jobs: Pick<Listing, "records" | "lines">
  /** The peers that aren't members, although the asked node is trying to connect to them or has recently lost them. */
  readonly missing: ReadonlyArray<PeerStatus>
  /** The questions that got no answer. */
  readonly hints: ReadonlyArray<string>
}

const missingOf = (
  peers: ReadonlyArray<PeerStatus>,
  members: ReadonlyArray<Member>,
  now: number
): ReadonlyArray<PeerStatus> => {
  const present = new Set(members.flatMap(({ addresses, name }) => [name, ...addresses.map(Address.format)]))
  return peers.filter((peer) => {
    const { addresses, failure, name, state } = peer
    if (state === "connected") return false
    if (name === undefined ? addresses.some((each) => present.has(Address.format(each))) : present.has(name))
      return false
    return isLost(peer) || state === "held" ? isRecentlyLost(peer, now) : failure !== undefined
  })
}

/** Asks the leaders for their schedules, and the node `by` for the peers that it is missing. `reports` adds the jobs without candidates. */
export const survey = Effect.fnUntraced(function* (
  observer: Pick<Observer, "peers" | "schedules">,
  members: ReadonlyArray<Member>,
  by: Reached,
  reports: Effect.Effect<ReadonlyMap<string, JobReport>> = Effect.succeed(new Map())
): Effect.fn.Return<Survey> {
  const { name } = by.node
  const { hints, peers } = yield* Effect.match(observer.peers(by.peer), {
    onSuccess: (answer) => ({ peers: answer.peers, hints: [] }),
    onFailure: ({ detail }) => ({ peers: [], hints: [`cannot ask ${name} about missing peers: ${detail}`] })
  })
  const schedules = yield* observer.schedules(members, { reached: new Map([[name, by.peer]]) })
  const jobs = jobsOf(members, yield* reports)
  const now = yield* Clock.currentTimeMillis
  return {
    jobs: listJobs(jobs, schedules, name, now),
    missing: missingOf(peers, members, now),
    hints: [...hints, ...unaskedLeaders(schedules)]
  }
})
