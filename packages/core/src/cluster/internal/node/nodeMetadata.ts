import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import type * as Scope from "effect/Scope"
import { OptionInvalid } from "../../../errors/ClusterError.ts"
import { listName, ownKeys } from "../../../protocol/wire/ownKeys.ts"
import { maxMetadataBytes, type Metadata, metadataProblem } from "../../../protocol/wire/metadata.ts"
import { textOf } from "../../../safeguards/internal/foreign.ts"
import * as OwnMetadata from "../ownMetadata.ts"
import { readMetadataOption } from "../options/clusterOptions.ts"
import { show } from "../../../options/internal/optionValues.ts"

/** The metadata value of each name that this node serves. Callers accept any digit (GC/1 section 11). */
const servedHere = "3"

interface Annotation {
  readonly key: string
  readonly value: string
}

/**
 * The metadata of this node: that of the program, the entries of `annotate`, which take precedence, and as many served names as fit beside
 * them. If some names don't fit, `listName` tells callers to request the whole list.
 */
export class NodeMetadata {
  #given: Metadata
  #annotations: ReadonlyArray<Annotation> = []
  readonly #served = new Set<string>()
  /**
   * The served names that are published in the metadata itself. A name that didn't fit isn't moved in later, so closing
   * thousands of names causes few updates.
   */
  #shown: ReadonlyArray<Annotation> = []
  #revision = 0
  /** Whether a member has fetched the list of served names since its revision last changed. */
  #isRead = false
  readonly #publish: (metadata: Metadata) => void

  constructor(given: Metadata, publish: (metadata: Metadata) => void) {
    this.#given = given
    this.#publish = publish
  }

  /** Replaces the metadata of the program. */
  replace(given: Readonly<Record<string, string>>): Effect.Effect<void, OptionInvalid> {
    return Effect.suspend(() => {
      const read = readMetadataOption(given)
      const problem = Result.isFailure(read) ? read.failure : this.#change(read.success, this.#annotations, this.#shown)
      return problem === undefined ? Effect.void : Effect.fail(new OptionInvalid(wrong(given, problem)))
    })
  }

  /** Sets an entry until the scope closes. */
  annotate(key: string, value: string): Effect.Effect<void, OptionInvalid, Scope.Scope> {
    const annotation: Annotation = { key: textOf(key), value }
    const add = Effect.suspend(() => {
      const problem =
        validateEntry(annotation) ?? this.#change(this.#given, [...this.#annotations, annotation], this.#shown)
      return problem === undefined ? Effect.void : Effect.fail(this.#refusal(annotation, problem))
    })
    return Effect.acquireRelease(add, () =>
      Effect.sync(() => {
        this.#annotations = this.#annotations.filter((each) => each !== annotation)
        this.#republish()
      })
    )
  }

  /** Tells the members that this node is stopping. Returns the broken rule if there is no room for that. */
  announceStop(): string | undefined {
    return this.#change(this.#given, [...this.#annotations, { key: ownKeys.stopping.key, value: "1" }], this.#shown)
  }

  /** Publishes a served name until the scope closes. */
  serve(name: string): Effect.Effect<void, OptionInvalid, Scope.Scope> {
    const entry: Annotation = { key: name, value: servedHere }
    const add = Effect.suspend(() => {
      const problem = validateEntry(entry) ?? this.#add(entry)
      return problem === undefined ? Effect.void : Effect.fail(this.#refusal(entry, problem))
    })
    return Effect.acquireRelease(add, () => Effect.sync(() => this.#remove(entry)))
  }

  /** Returns all served names, separated by spaces, for a member that has requested the list. */
  readNames(): string {
    this.#isRead = true
    return [...this.#served].join(" ")
  }

  #add(entry: Annotation): string | undefined {
    const isListed = this.#shown.length < this.#served.size
    this.#served.add(entry.key)
    const isRevised = this.#revise()
    if (isListed) {
      if (isRevised) this.#republish()
      return undefined
    }
    const problem = this.#change(this.#given, this.#annotations, [...this.#shown, entry])
    if (problem !== undefined) this.#served.delete(entry.key)
    return problem
  }

  #remove(entry: Annotation): void {
    const wasShown = this.#shown.includes(entry)
    this.#served.delete(entry.key)
    if (wasShown) this.#shown = this.#shown.filter((each) => each !== entry)
    if (this.#revise() || wasShown || this.#shown.length === this.#served.size) this.#republish()
  }

  /**
   * Increments the revision of the list of names, but only if a member has read the current one. A thousand changes in
   * a row therefore publish one revision. Returns whether it did.
   */
  #revise(): boolean {
    if (!this.#isRead) return false
    this.#isRead = false
    this.#revision++
    return true
  }

  #withList(shown: ReadonlyArray<Annotation>): ReadonlyArray<Annotation> {
    // Pad the revision to a fixed length, so that incrementing it can't make the metadata too large.
    const value = `${servedHere} ${this.#revision.toString(36).padStart(8, "0")}`
    return shown.length < this.#served.size ? [...shown, { key: listName, value }] : shown
  }

  #republish(): void {
    this.#publish(merge(this.#given, [...this.#annotations, ...this.#withList(this.#shown)]))
  }

  /**
   * Applies a change if the metadata stays within its size limit, even once an annotation ends and uncovers a longer
   * value. It drops the newest served names to make room, and returns the broken rule if that isn't enough.
   */
  #change(
    given: Metadata,
    annotations: ReadonlyArray<Annotation>,
    names: ReadonlyArray<Annotation>
  ): string | undefined {
    for (let shown = names; ; shown = shown.slice(0, -1)) {
      const largest = merge(given, [...annotations, ...this.#withList(shown)], longer)
      if (metadataProblem(largest) === undefined) {
        this.#given = given
        this.#annotations = annotations
        this.#shown = shown
        this.#republish()
        return undefined
      }
      if (shown.length === 0) return validate(largest)
    }
  }

  /**
   * Creates the error for an entry that was rejected. If gc's own entry doesn't fit, the message names the feature,
   * such as a presence, because the app may never have set the `metadata` option.
   */
  #refusal(entry: Annotation, expected: string): OptionInvalid {
    const fields = wrong({ [entry.key]: entry.value }, expected)
    const subject = validateEntry(entry) === undefined ? OwnMetadata.describe(entry.key, entry.value) : undefined
    if (subject === undefined) return new OptionInvalid(fields)
    const { counts, entries } = OwnMetadata.summarise(merge(this.#given, this.#annotations))
    const bytes = entries.reduce((sum, [key, value]) => sum + key.length + Buffer.byteLength(value), 0)
    const uses = [...counts, ...(bytes > 0 ? [`${bytes} bytes of other metadata`] : [])].join(", ")
    const fix = entry.key.startsWith(ownKeys.topics.key)
      ? "a set of topics stays open until the node leaves, so open one for each kind of message, and put whatever varies into the topic"
      : "use fewer or shorter names, or close those that you no longer need"
    const value = `this node has no room left to announce ${subject}, because the ${maxMetadataBytes} bytes that it can publish are taken by ${uses}; ${fix}`
    return Object.defineProperty(new OptionInvalid(fields), "message", { value, configurable: true, writable: true })
  }
}

/** Returns the rule that metadata breaks, or `undefined` if it is valid. */
const validate = (metadata: Metadata): string | undefined =>
  Result.match(readMetadataOption(metadata), { onFailure: (expected) => expected, onSuccess: () => undefined })

const validateEntry = ({ key, value }: Annotation): string | undefined => validate({ [key]: value })

const latest = (_below: string, value: string): string => value

/** Returns the longer of two values, for checking the worst case. */
const longer = (below: string, value: string): string =>
  below !== "" && Buffer.byteLength(below) > Buffer.byteLength(value) ? below : value

const merge = (given: Metadata, annotations: ReadonlyArray<Annotation>, choose = latest): Metadata => {
  const all: Record<string, string> = Object.assign(Object.create(null), given)
  for (const { key, value } of annotations) all[key] = choose(all[key] ?? "", value)
  return all
}

const wrong = (value: unknown, expected: string) => ({ key: "metadata", value: show(value), expected })
