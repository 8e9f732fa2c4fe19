import type { Member } from "../../nodes/Member.ts"
import type { JobStatus } from "../Observer.ts"
import { jobPrefix, readEntry } from "../../leader/protocol/jobMetadata.ts"

/** Groups members by the names in their metadata: the keys `prefix` + name whose values `read` accepts. Names and members are sorted. */
export const participantsByName = (
  members: ReadonlyArray<Member>,
  prefix: string,
  read: (value: string) => unknown
): ReadonlyArray<readonly [name: string, participants: ReadonlyArray<Member>]> => {
  const groups = new Map<string, Array<Member>>()
  for (const member of members.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
    for (const [key, value] of Object.entries(member.metadata)) {
      if (!key.startsWith(prefix) || read(value) === undefined) continue
      groups.getOrInsert(key.slice(prefix.length), []).push(member)
    }
  }
  return [...groups].toSorted(([one], [other]) => (one < other ? -1 : 1))
}

/** Reads the jobs of `Leader` from the metadata of members. */
export const readJobs = (members: ReadonlyArray<Member>): ReadonlyArray<JobStatus> =>
  participantsByName(members, jobPrefix, readEntry).map(([name, participants]) => {
    const namesOf = (runs: boolean) =>
      participants
        .filter(({ metadata }) => readEntry(metadata[jobPrefix + name])?.runs === runs)
        .map((member) => member.name)
    return { name, leaders: namesOf(true), waiting: namesOf(false) }
  })
