import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import type * as Scope from "effect/Scope"
import { OptionInvalid } from "../../../errors/ClusterError.ts"
import { type EntryKind, isEntryOf, stoppingEntry } from "../../../protocol/wire/ownKeys.ts"
import { maxMetadataBytes, type Metadata, metadataProblem } from "../../../protocol/wire/metadata.ts"
import { textOf } from "../../../safeguards/internal/foreign.ts"
import { summariseBy } from "../ownMetadata.ts"
import { readMetadataOption } from "../options/clusterOptions.ts"
import { show } from "../../../options/internal/optionValues.ts"

interface Annotation {
  readonly key: string
  readonly value: string
  /** Whether it is dropped rather than another entry refused. */
  readonly givesWay?: boolean
}

/** Entries that are only published while nothing else needs their room. One that has been dropped doesn't come back. */
export interface SpareRoom {
  /** The number of such entries that are published. */
  readonly spareCount: number
  /** Returns the entries that have to be published beside that number of spare ones, such as a note that some are missing. */
  notesFor: (spareCount: number) => ReadonlyArray<Annotation>
  /** Returns the error for an entry that is invalid. */
  check(entry: Annotation): OptionInvalid | undefined
  /** Adds a valid entry if there is room. It only fails if the notes don't fit. */
  addSpare(entry: Annotation): OptionInvalid | undefined
  /** Removes an entry, and returns whether it was published. Call `republish` afterwards. */
  removeSpare(entry: Annotation): boolean
  republish(): void
}

/** The metadata of this node: that of the program, the entries of `annotate` and of extensions, which take precedence, and the spare ones. */
export class NodeMetadata implements SpareRoom {
  #given: Metadata
  #annotations: ReadonlyArray<Annotation> = []
  #spare: ReadonlyArray<Annotation> = []
  readonly #kinds = new Set<EntryKind>([stoppingEntry])
  readonly #publish: (metadata: Metadata) => void
  notesFor: SpareRoom["notesFor"] = () => []

  constructor(given: Metadata, publish: (metadata: Metadata) => void) {
    this.#given = given
    this.#publish = publish
  }

  /** Records which entries are gc's own. */
  declare(kinds: ReadonlyArray<EntryKind>): void {
    for (const kind of kinds) this.#kinds.add(kind)
  }

  /** Replaces the metadata of the program. */
  replace(given: Readonly<Record<string, string>>): Effect.Effect<void, OptionInvalid> {
    return Effect.suspend(() => {
      const read = readMetadataOption(given)
      const problem = Result.isFailure(read) ? read.failure : this.#change(read.success, this.#annotations, this.#spare)
      return problem === undefined ? Effect.void : Effect.fail(new OptionInvalid(wrong(given, problem)))
    })
  }

  /** Sets an entry until the scope closes. */
  annotate(key: string, value: string): Effect.Effect<void, OptionInvalid, Scope.Scope> {
    const annotation: Annotation = { key: textOf(key), value }
    const add = Effect.suspend(() => this.#swap(undefined, annotation) ?? Effect.void)
    return Effect.acquireRelease(add, () => Effect.sync(() => this.#swap(annotation, undefined)))
  }

  /** Returns a function that sets an entry, replaces it without a gap, or removes it. A value that is refused changes nothing. */
  setterFor(key: string, givesWay: boolean): (value: string | undefined) => OptionInvalid | undefined {
    let current: Annotation | undefined
    return (value) => {
      const before = current
      if (value === before?.value) return undefined
      // A listener for the change may set the entry again, so it has to be recorded first.
      current = value === undefined ? undefined : { key, value, givesWay }
      const refusal = this.#swap(before, current)
      if (refusal !== undefined) current = before
      return refusal
    }
  }

  #swap(before: Annotation | undefined, next: Annotation | undefined): OptionInvalid | undefined {
    const others = this.#annotations.filter((each) => each !== before)
    if (next === undefined) {
      this.#annotations = others
      return void this.republish()
    }
    const problem = validateEntry(next) ?? this.#change(this.#given, [...others, next], this.#spare)
    return problem === undefined ? undefined : this.#refusal(next, problem)
  }

  /** Tells the members that this node is stopping. Returns the broken rule if there is no room for that. */
  announceStop(): string | undefined {
    return this.#change(this.#given, [...this.#annotations, { key: stoppingEntry.key, value: "1" }], this.#spare)
  }

  get spareCount(): number {
    return this.#spare.length
  }

  check(entry: Annotation): OptionInvalid | undefined {
    const problem = validateEntry(entry)
    return problem === undefined ? undefined : this.#refusal(entry, problem)
  }

  addSpare(entry: Annotation): OptionInvalid | undefined {
    const problem = this.#change(this.#given, this.#annotations, [...this.#spare, entry])
    return problem === undefined ? undefined : this.#refusal(entry, problem)
  }

  removeSpare(entry: Annotation): boolean {
    const wasShown = this.#spare.includes(entry)
    if (wasShown) this.#spare = this.#spare.filter((each) => each !== entry)
    return wasShown
  }

  republish(): void {
    this.#publish(merge(this.#given, [...this.#annotations, ...this.#spare, ...this.notesFor(this.#spare.length)]))
  }

  /**
   * Applies a change if the metadata stays within its size limit, even once an annotation ends and uncovers a longer
   * value. It drops the newest spare entries to make room, then those that give way, and returns the broken rule if that isn't enough.
   */
  #change(
    given: Metadata,
    annotations: ReadonlyArray<Annotation>,
    wanted: ReadonlyArray<Annotation>
  ): string | undefined {
    for (let spare = wanted; ; spare = spare.slice(0, -1)) {
      const largest = merge(given, [...annotations, ...spare, ...this.notesFor(spare.length)], longer)
      if (metadataProblem(largest) === undefined) {
        this.#given = given
        this.#annotations = annotations
        this.#spare = spare
        this.republish()
        return undefined
      }
      if (spare.length > 0) continue
      const needed = annotations.filter((each) => each.givesWay !== true || !this.#annotations.includes(each))
      return needed.length < annotations.length ? this.#change(given, needed, wanted) : validate(largest)
    }
  }

  /**
   * Creates the error for an entry that was rejected. If gc's own entry doesn't fit, the message names its feature, because the
   * app may never have set the `metadata` option.
   */
  #refusal({ key, value }: Annotation, expected: string): OptionInvalid {
    const error = new OptionInvalid(wrong({ [key]: value }, expected))
    if (validateEntry({ key, value }) !== undefined) return error
    const kinds = [...this.#kinds]
    const kind = kinds.find((each) => each.one !== undefined && isEntryOf(each, key, value))
    if (kind === undefined) return error
    const { fix = "use fewer or shorter names, or close those that you no longer need", one } = kind
    const { counts, entries } = summariseBy(kinds, merge(this.#given, this.#annotations))
    const bytes = entries.reduce((sum, [each, text]) => sum + each.length + Buffer.byteLength(text), 0)
    const uses = [...counts, ...(bytes > 0 ? [`${bytes} bytes of other metadata`] : [])].join(", ")
    const message = `this node has no room left to announce the ${one} "${key.slice(kind.key.length)}", because the ${maxMetadataBytes} bytes that it can publish are taken by ${uses}; ${fix}`
    return Object.defineProperty(error, "message", { value: message, configurable: true, writable: true })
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
