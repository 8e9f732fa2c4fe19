import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { OptionInvalid } from "../../errors/ClusterError.ts"
import type { Member } from "../../nodes/Member.ts"
import type { Participant } from "../protocol/election.ts"
import { jobPrefix, readEntry } from "../protocol/jobMetadata.ts"
import { metadataProblem } from "../../protocol/wire/metadata.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { clip } from "../../safeguards/internal/foreign.ts"
import { show } from "../../options/internal/optionValues.ts"
import { jobsOn } from "./nodeJobs.ts"

const refuseName = (name: unknown, expected: string): Effect.Effect<never, OptionInvalid> =>
  Effect.fail(new OptionInvalid({ key: "name", value: show(name), expected }))

/** Fails unless the name of a job fits into a metadata key. Call it before you put the name into any other text. */
export const checkJobName = (name: unknown): Effect.Effect<void, OptionInvalid> =>
  typeof name === "string" && name !== "" && metadataProblem({ [jobPrefix + clip(name)]: "" }) === undefined
    ? Effect.void
    : refuseName(name, 'a string of 1 to 57 letters, digits, "_", "." or "-"')

/** Returns the metadata key of a job with a valid name, and reserves it until the scope closes. Fails if this node already runs the job. */
export const reserveKey = (name: string, node: FeatureNode): Effect.Effect<string, OptionInvalid, Scope.Scope> => {
  const key = jobPrefix + name
  const keys = jobsOn(node).reserved
  const reserve = Effect.suspend(() => {
    if (keys.has(key)) return refuseName(name, "a name that no other job on this node is using")
    keys.add(key)
    return Effect.succeed(key)
  })
  return Effect.acquireRelease(reserve, () => Effect.sync(() => keys.delete(key)))
}

/** Returns the other members that are candidates for the job with this metadata key. */
export const rivalsIn = (members: ReadonlyArray<Member>, key: string): ReadonlyArray<Participant> =>
  members.flatMap(({ metadata, name, self, state }) => {
    const entry = self ? undefined : readEntry(metadata[key])
    return entry === undefined ? [] : [{ ...entry, name, isUnreachable: state === "unreachable" }]
  })

/** Whether a member could answer a ping from this node, because it is another node and is reachable. */
export const canAnswer = ({ self, state }: Member): boolean => !self && state !== "unreachable"

/**
 * Whether every reachable member has confirmed that we have its metadata as of `since`. `hasConfirmed` also sends the
 * question, so this uses `filter` to ask all members at once.
 */
export const haveConfirmed = (node: FeatureNode, members: ReadonlyArray<Member>, since: number): boolean =>
  members.filter((member) => canAnswer(member) && !node.timing.hasConfirmed(member.name, since)).length === 0
