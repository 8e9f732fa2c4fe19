import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { OptionInvalid } from "../../ClusterError.ts"
import type { LocalNode } from "../../LocalNode.ts"
import type { Member } from "../../Member.ts"
import { type JobEntry, jobPrefix, readEntry } from "../../protocol/wire/jobMetadata.ts"
import { metadataProblem } from "../../protocol/wire/metadata.ts"
import type { NodeHandle } from "../nodeHandle.ts"
import { clip } from "../../unstable/Foreign.ts"
import { show } from "../options/optionValues.ts"

/** A member that participates in a job. */
export interface Participant extends JobEntry {
  readonly name: string
  readonly self: boolean
}

/** The keys of the jobs of each node. Its metadata cannot tell: within a listener of an event, that changes only afterwards. */
const reserved = new WeakMap<LocalNode, Set<string>>()

const refuseName = (name: unknown, expected: string): Effect.Effect<never, OptionInvalid> =>
  Effect.fail(new OptionInvalid({ key: "name", value: show(name), expected }))

/** Fails unless the name of a job fits into a metadata key. Call it before you put the name into any other text. */
export const checkJobName = (name: unknown): Effect.Effect<void, OptionInvalid> =>
  typeof name === "string" && name !== "" && metadataProblem({ [jobPrefix + clip(name)]: "" }) === undefined
    ? Effect.void
    : refuseName(name, 'a string of 1 to 57 letters, digits, "_", "." or "-"')

/** Returns the metadata key of a job with a valid name, and reserves it until the scope closes. Fails if this node already runs the job. */
export const reserveKey = (name: string, self: LocalNode): Effect.Effect<string, OptionInvalid, Scope.Scope> => {
  const key = jobPrefix + name
  const keys = reserved.get(self) ?? new Set()
  reserved.set(self, keys)
  const reserve = Effect.suspend(() => {
    if (keys.has(key)) return refuseName(name, "a name that no other job on this node is using")
    keys.add(key)
    return Effect.succeed(key)
  })
  return Effect.acquireRelease(reserve, () => Effect.sync(() => keys.delete(key)))
}

/** The `since` of a participant after a pause of some milliseconds: it yields to all that did not stand still, or more briefly. */
export const sinceAfter = (pause: number): number => Math.min(9e12 + pause, 1e13 - 1)

/** Returns the participants of the job with this key. */
export const participantsIn = (members: ReadonlyArray<Member>, key: string): ReadonlyArray<Participant> =>
  members.flatMap(({ metadata, name, self }) => {
    const entry = readEntry(metadata[key])
    return entry === undefined ? [] : [{ ...entry, name, self }]
  })

const isEarlier = (one: Participant, other: Participant): boolean =>
  one.since < other.since || (one.since === other.since && one.name < other.name)

/** Returns the member that should run the job: the oldest of those that run it, or else of all participants if there are enough. */
export const choose = (all: ReadonlyArray<Participant>, minMembers: number): Participant | undefined => {
  const running = all.filter(({ runs }) => runs)
  const candidates = running.length > 0 ? running : all.length >= minMembers ? all : []
  return candidates.reduce<Participant | undefined>(
    (first, each) => (first === undefined || isEarlier(each, first) ? each : first),
    undefined
  )
}

/** Whether this node can ask a member. */
export const canAnswer = ({ self, state }: Member): boolean => !self && state !== "unreachable"

/** Whether the metadata that these members had at `since` has arrived. All of them are asked together. */
export const haveConfirmed = (handle: NodeHandle, members: ReadonlyArray<Member>, since: number): boolean =>
  members.filter((member) => canAnswer(member) && !handle.hasConfirmed(member.name, since)).length === 0
