import type { Member } from "@gc/core/Member"
import { jobsOf, type Observer, type PausedWork } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import { ownKeys, ownValue } from "@gc/core/unstable/Node"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"

/** The maximum number of nodes that are being asked at a time. */
const maxAsking = 8

/** The milliseconds that a node has for its report. */
const reportTimeout = 10_000

/** The work that is paused in a cluster, and the nodes that couldn't be asked about theirs. */
export interface Pauses {
  readonly paused: ReadonlyArray<PausedWork & { readonly node: string }>
  readonly unasked: ReadonlyArray<string>
}

/** Asks the leaders, and the nodes that run entities, which of their work is paused. `reached` has the addresses that have worked. */
export const askForPauses = Effect.fnUntraced(function* (
  observer: Pick<Observer, "observe">,
  members: ReadonlyArray<Member>,
  reached: ReadonlyMap<string, Peer>
): Effect.fn.Return<Pauses> {
  const leaders = new Set(jobsOf(members).flatMap((job) => job.leaders))
  const workers = members.filter(
    ({ metadata, name }) => leaders.has(name) || ownValue(metadata, ownKeys.runner) !== undefined
  )
  const firstReport = (peer: Peer) =>
    Stream.runHead(Stream.filter(observer.observe(peer, { activity: true }), (event) => event._tag === "Activity"))
  const ask = ({ addresses, name }: Member) => {
    const known = reached.get(name)
    const advertised = addresses.length > 0 ? addresses.map((address) => ({ name, address })) : [{ name }]
    return Effect.firstSuccessOf((known === undefined ? advertised : [known]).map(firstReport)).pipe(
      Effect.timeout(reportTimeout),
      Effect.orElseSucceed(() => Option.none()),
      Effect.map((report) => ({ node: name, report: Option.getOrUndefined(report) }))
    )
  }
  const answers = yield* Effect.forEach(workers, ask, { concurrency: maxAsking })
  return {
    paused: answers.flatMap(({ node, report }) => (report?.pausedWork ?? []).map((work) => ({ ...work, node }))),
    unasked: answers.flatMap(({ node, report }) => (report === undefined ? [node] : []))
  }
})
