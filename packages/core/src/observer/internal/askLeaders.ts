import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import type { ConnectError } from "../../errors/ClusterError.ts"
import type { Member } from "../../nodes/Member.ts"
import type { ScheduleQuery, Schedules } from "../Observer.ts"
import type { Peer } from "../../nodes/Peer.ts"
import { decodeSchedules, schedulesQuestion } from "../../leader/internal/scheduleReports.ts"
import { type Inquiry, waysToReach } from "./askNode.ts"
import { readJobs } from "./participants.ts"

/** The maximum number of leaders that are asked at the same time. */
const maxAsking = 8

const inquiry = { question: schedulesQuestion, decode: decodeSchedules }

/** Asks the leader of each job whether the job is a schedule, and how far it has got. */
export const askLeaders = Effect.fnUntraced(function* (
  ask: <A>(peer: Peer, inquiry: Inquiry<A>) => Effect.Effect<A, ConnectError>,
  members: ReadonlyArray<Member>,
  { reached }: ScheduleQuery
): Effect.fn.Return<Schedules> {
  const names = new Set(readJobs(members).flatMap(({ leaders }) => leaders))
  const answers = yield* Effect.forEach(
    members.filter(({ name }) => names.has(name)),
    (member) =>
      Effect.firstSuccessOf(waysToReach(member, reached).map((peer) => ask(peer, inquiry))).pipe(
        Effect.result,
        Effect.map((answer) => ({ leader: member.name, answer }))
      ),
    { concurrency: maxAsking }
  )
  return {
    schedules: answers
      .flatMap(({ answer, leader }) => Result.getOrElse(answer, () => []).map((each) => ({ ...each, leader })))
      .toSorted((one, other) => (one.name < other.name ? -1 : 1)),
    failures: answers.flatMap(({ answer, leader }) =>
      Result.isFailure(answer) ? [{ leader, detail: answer.failure.detail }] : []
    )
  }
})
