import type { MemberChange } from "../../cluster/internal/types/extension.ts"
import type { Member } from "../../nodes/Member.ts"
import { keysOfKind, ownValue } from "../../protocol/wire/ownKeys.ts"
import { callEntries, listEntry, serverValue } from "../protocol/names.ts"

interface Servers {
  readonly all: ReadonlyArray<string>
  readonly alive: ReadonlyArray<string>
  /** Those of the living servers that aren't stopping. */
  readonly staying: ReadonlyArray<string>
}

/** An example for an error message: a served name without its prefix, and the member that serves it. */
interface Sample {
  readonly name: string
  readonly node: string
}

/** The maximum number of served names that an error message lists as examples. */
export const maxSamples = 3

/** Whether a member serves anything. Only then can we be sure that it reads the frames of calls, and doesn't warn of them. */
export const hasCalls = ({ metadata }: Member): boolean =>
  callEntries.some((kind) => keysOfKind(metadata, kind).length > 0)

/**
 * Tracks the live members and the names that each serves. A member publishes those as metadata keys, or in a separate
 * list if they don't all fit into its metadata.
 */
export class Members {
  readonly #members = new Map<string, Member>()
  /** A cache for `serversOf`, which is cleared whenever a member or its names change. */
  readonly #servers = new Map<string, Servers>()
  readonly #lists = new Map<string, ReadonlySet<string>>()
  /** A cache for `samplesOf`, which is cleared whenever a member or its names change. */
  readonly #samples = new Map<string, ReadonlyArray<Sample>>()

  apply({ _tag, member }: MemberChange): void {
    this.#servers.clear()
    this.#samples.clear()
    if (_tag === "Down" || _tag === "Left") this.#members.delete(member.name)
    else this.#members.set(member.name, member)
    if (this.listRevision(member.name) === undefined) this.#lists.delete(member.name)
  }

  /** Returns the revision of a member's separate list of served names, or `undefined` if all fit into its metadata. */
  listRevision(node: string): string | undefined {
    return ownValue(this.#members.get(node)?.metadata ?? {}, listEntry)
  }

  /** Sets the names in a member's separate list. */
  setList(node: string, names: ReadonlySet<string>): void {
    this.#servers.clear()
    this.#samples.clear()
    this.#lists.set(node, names)
  }

  /** Checks whether a member serves a name. */
  serves({ metadata, name: node }: Member, name: string): boolean {
    const value = Object.hasOwn(metadata, name) ? metadata[name] : undefined
    return (value !== undefined && serverValue.test(value)) || this.#lists.get(node)?.has(name) === true
  }

  get(node: string): Member | undefined {
    return this.#members.get(node)
  }

  get names(): ReadonlyArray<string> {
    return [...this.#members.keys()]
  }

  /** Returns the members that are known to read the replies to calls, because they serve a name themselves. */
  get withCalls(): ReadonlyArray<Member> {
    return [...this.#members.values()].filter(hasCalls)
  }

  /** Returns the members that serve a name, sorted. */
  serversOf(name: string): Servers {
    const known = this.#servers.get(name)
    if (known !== undefined) return known
    const serving = [...this.#members.values()].filter((member) => this.serves(member, name))
    const names = (members: ReadonlyArray<Member>) => members.map((member) => member.name).toSorted()
    const alive = serving.filter(({ state }) => state === "alive" || state === "stopping")
    const staying = alive.filter(({ state }) => state === "alive")
    const servers = { all: names(serving), alive: names(alive), staying: names(staying) }
    if (serving.length > 0) this.#servers.set(name, servers)
    return servers
  }

  /**
   * Returns examples of served names with a prefix, for an error message. It takes up to `maxSamples` + 1 from each
   * member, so that the message can tell whether there are more.
   */
  samplesOf(prefix: string): ReadonlyArray<Sample> {
    const samples =
      this.#samples.get(prefix) ??
      [...this.#members.values()].flatMap(({ metadata, name: node }) =>
        [...keysOfKind(metadata, { key: prefix, value: serverValue }), ...(this.#lists.get(node) ?? [])]
          .filter((key) => key.startsWith(prefix) && /^[\w.-]{1,64}$/.test(key))
          .slice(0, maxSamples + 1)
          .map((key) => ({ name: key.slice(prefix.length), node }))
      )
    this.#samples.set(prefix, samples)
    return samples
  }
}
