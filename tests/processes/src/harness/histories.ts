/** Histories of events: all events about one instance of a node at one observer, such as `Up Suspected Down:timeout Up`. */
import type { Sighting } from "../messages.ts"
import type { NodeProcess } from "./nodeProcess.ts"

export interface Pair {
  readonly observer: NodeProcess
  readonly subject: NodeProcess
}

/** The `n3` of `n3@127.0.0.1`. */
export const short = (name: string): string => name.split("@", 1)[0] ?? name

/** The history of a pair in one line. */
export const historyOf = ({ observer, subject }: Pair): string =>
  observer
    .history(subject)
    .map(({ reason, tag }) => (reason === undefined ? tag : `${tag}:${reason}`))
    .join(" ")

/** Pairs each observer with each subject, except itself. */
export const pairs = (
  observers: ReadonlyArray<NodeProcess>,
  subjects: ReadonlyArray<NodeProcess>
): ReadonlyArray<Pair> =>
  observers.flatMap((observer) =>
    subjects.flatMap((subject) => (observer.name === subject.name ? [] : { observer, subject }))
  )

const aliveTags: ReadonlySet<string> = new Set(["Up", "Updated", "Recovered", "Reachable"])

/** Whether the observer sees the subject as alive. It always sees itself. */
export const sees = (observer: NodeProcess, subject: NodeProcess): boolean =>
  observer === subject || aliveTags.has(observer.history(subject).at(-1)?.tag ?? "")

/** The time of the first such event since `since`. */
export const sawAt = ({ observer, subject }: Pair, tag: Sighting["tag"], since: number): number | undefined =>
  observer.history(subject).find((sighting) => sighting.tag === tag && sighting.at >= since)?.at

/** Whether all observers have seen such an event since `since`. */
export const allSaw = (observed: ReadonlyArray<Pair>, tag: Sighting["tag"], since: number): boolean =>
  observed.every((pair) => sawAt(pair, tag, since) !== undefined)

/** The delays from `since` to the first such event, of the observers that have seen one. */
export const delays = (observed: ReadonlyArray<Pair>, tag: Sighting["tag"], since: number): ReadonlyArray<number> =>
  observed.flatMap((pair) => {
    const at = sawAt(pair, tag, since)
    return at === undefined ? [] : at - since
  })
