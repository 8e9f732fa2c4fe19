import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import type { ConnectError } from "../../errors/ClusterError.ts"
import type { Member } from "../../nodes/Member.ts"
import type { NodeName } from "../../nodes/NodeName.ts"
import type { PresenceQuery, PresenceStatus } from "../Observer.ts"
import type { Peer } from "../../nodes/Peer.ts"
import { maxKeyLength } from "../../presence/protocol/entries.ts"
import { announcedSession, metadataKeyOf } from "../../presence/protocol/names.ts"
import { type Counts, decodeCounts, type Question } from "../../presence/internal/presenceReports.ts"
import { type Inquiry, waysToReach } from "./askNode.ts"
import { participantsByName } from "./participants.ts"

/** How many nodes are asked at most when counting presences. */
const maxQueried = 16

/** The counting stops after this many failed requests. */
const maxFailed = 3

/** Counts the entries of presences. Queries one participant after another until each presence is counted. */
export const countPresences = Effect.fnUntraced(function* (
  ask: <A>(peer: Peer, inquiry: Inquiry<A>) => Effect.Effect<A, ConnectError>,
  members: ReadonlyArray<Member>,
  { key, name: only, reached }: PresenceQuery
): Effect.fn.Return<ReadonlyArray<PresenceStatus>> {
  const presences = participantsByName(members, metadataKeyOf(""), announcedSession).filter(
    ([name]) => (only ?? name) === name
  )
  // Truncate an overlong key so that it fits into the frame, but keep it too long to match any real key.
  const question = JSON.stringify({ name: only, key: key?.slice(0, maxKeyLength + 1) } satisfies Question)
  const inquiry = { question, decode: decodeCounts }
  const answers = new Map<string, Counts & { readonly seenBy: NodeName }>()
  /** The nodes that have been asked, each with the error text to show for a presence that it didn't report. */
  const queried = new Map<string, string>()
  let failed = 0

  const query = Effect.fnUntraced(function* (member: Member) {
    const { name } = member
    const answer = yield* Effect.result(
      Effect.firstSuccessOf(waysToReach(member, reached).map((peer) => ask(peer, inquiry)))
    )
    queried.set(
      name,
      `${name}: ${Result.isFailure(answer) ? answer.failure.detail : "the presence is not open on that node"}`
    )
    if (Result.isFailure(answer)) return void failed++
    for (const counts of answer.success)
      if (!answers.has(counts.name)) answers.set(counts.name, { ...counts, seenBy: name })
  })

  const rankOf = ({ name, state }: Member): number =>
    (state === "alive" || state === "stopping" ? 0 : 2) + (reached?.has(name) ? 0 : 1)
  const statuses: Array<PresenceStatus> = []
  for (const [name, participants] of presences) {
    let failure = "the limit on the number of nodes to ask has been reached; query this presence by its name instead"
    for (const member of participants.toSorted((one, other) => rankOf(one) - rankOf(other))) {
      if (answers.has(name)) break
      if (!queried.has(member.name) && queried.size < maxQueried && failed < maxFailed) yield* query(member)
      failure = queried.get(member.name) ?? failure
    }
    const { counted = 0, entries = 0, nodes, seenBy } = answers.get(name) ?? {}
    const byNode = new Map(
      nodes?.map(([node, count, hasKey]) => [node, { entries: count, ...(key !== undefined && { hasKey }) }])
    )
    statuses.push({
      name,
      participants: participants.map((member) => ({ node: member.name, ...byNode.get(member.name) })),
      counted,
      ...(seenBy === undefined ? { failure } : { entries, seenBy })
    })
  }
  return statuses
})
