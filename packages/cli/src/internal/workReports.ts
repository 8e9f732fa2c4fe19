import type { Member } from "@gc/core/Member"
import type { Activity, Observer, PausedWork } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"

/** The maximum number of nodes that are being asked at a time. */
const maxAsking = 16

/** The milliseconds that a node has for its report. */
const reportTimeout = 10_000

/** The milliseconds that all nodes together have for their reports. */
const askingTime = 20_000

/** What the members say about their work, and the members that couldn't be asked. */
export interface WorkReports {
  /** The report of each member, by its name. */
  readonly reports: ReadonlyMap<string, Activity>
  readonly quarantined: ReadonlyArray<PausedWork & { readonly node: string }>
  readonly unasked: ReadonlyArray<string>
}

/**
 * Asks the members which work is failing, is quarantined or has no leader. All of them are asked, because a node withdraws from a job that
 * has failed, and any node may remember a job that has lost its candidates. `reached` has the addresses that have worked.
 */
export const askAboutWork = Effect.fnUntraced(function* (
  observer: Pick<Observer, "observe">,
  members: ReadonlyArray<Member>,
  reached: ReadonlyMap<string, Peer>
): Effect.fn.Return<WorkReports> {
  const reports = new Map<string, Activity>()
  const firstReport = (peer: Peer) =>
    Stream.runHead(Stream.filter(observer.observe(peer, { activity: true }), (event) => event._tag === "Activity"))
  const ask = ({ addresses, name }: Member) => {
    const known = reached.get(name)
    const advertised = addresses.length > 0 ? addresses.map((address) => ({ name, address })) : [{ name }]
    return Effect.firstSuccessOf((known === undefined ? advertised : [known]).map(firstReport)).pipe(
      Effect.timeout(reportTimeout),
      Effect.map(Option.map((report) => reports.set(name, report))),
      Effect.ignore
    )
  }
  const reachedFirst = members.toSorted((one, other) => Number(reached.has(other.name)) - Number(reached.has(one.name)))
  yield* Effect.timeoutOption(Effect.forEach(reachedFirst, ask, { concurrency: maxAsking }), askingTime)
  return {
    reports,
    quarantined: members.flatMap(({ name: node }) =>
      (reports.get(node)?.pausedWork ?? []).map((work) => ({ ...work, node }))
    ),
    // A node that is stopping may have left by now.
    unasked: members.flatMap(({ name, state }) => (reports.has(name) || state === "stopping" ? [] : [name]))
  }
})
