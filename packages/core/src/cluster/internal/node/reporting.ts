/**
 * Why a node has discarded messages: nothing read their channel, they couldn't be read, their sender had restarted, or they
 * couldn't be sent.
 */
export type DiscardCause = "unclaimed" | "invalid" | "stale" | "unsent"

/** A fault that keeps recurring. `Activity` of `Observer` explains the fields. */
export interface Fault {
  readonly cause: string
  readonly about: string
  readonly count?: number
  readonly detail?: string
}

/** What a node and its extensions have to tell observers. Nothing is measured until one asks. */
export class Reporting {
  /** The functions that answer observers, by question, and under `undefined` for all other questions. */
  readonly answerers = new Map<string | undefined, (question: string) => string>()
  readonly #sources = new Set<{ readonly list: string; readonly read: () => ReadonlyArray<unknown> }>()
  /** The number of discarded messages, and the channel of the latest. */
  readonly #discarded = new Map<DiscardCause, { readonly channel: string; readonly count: number }>()

  constructor() {
    this.addRows("discarded", () => Array.from(this.#discarded, ([cause, row]) => ({ cause, ...row })))
  }

  answer(question: string): string {
    return (this.answerers.get(question) ?? this.answerers.get(undefined))?.(question) ?? "{}"
  }

  countDiscarded(channel: string, cause: DiscardCause, count: number): void {
    this.#discarded.set(cause, { channel, count: (this.#discarded.get(cause)?.count ?? 0) + count })
  }

  readonly addRows = (list: string, read: () => ReadonlyArray<unknown>): (() => void) => {
    const source = { list, read }
    this.#sources.add(source)
    return () => void this.#sources.delete(source)
  }

  readonly readRows = (): Readonly<Record<string, ReadonlyArray<unknown>>> => {
    const lists: Record<string, Array<unknown>> = {}
    for (const { list, read } of this.#sources) (lists[list] ??= []).push(...read())
    return lists
  }
}
