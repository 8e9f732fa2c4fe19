import { byName } from "./words.ts"

/** What decides the place of a row in its table. */
export interface Ranked {
  readonly key: string
  /** Rows with a problem come first, and nodes that have left come last. */
  readonly tone: "bad" | "soft" | "" | "gone"
  /** The name that the row shows. */
  readonly title: string
  /** The row's position among the rows with the same `tone`, if the table is not sorted by title. */
  readonly place?: number
  /** How busy the row is, if that is known. */
  readonly load?: number | undefined
}

/** A table with more rows than this is sorted by load, and shortened. */
export const maxRows = 12

/** The number of rows in a shortened table, unless more of them have a problem. */
const fewRows = 5

/** The minimum time between two changes of the order by load, in milliseconds. */
const sortInterval = 10_000

const ranks = { bad: 0, soft: 1, "": 2, gone: 3 }

/** Keeps the rows of a table from jumping around while their figures change. */
export class Order {
  #places = new Map<string, number>()
  /** The loads that the order is based on, and the time at which they were taken. */
  #loads = new Map<string, number>()
  #takenAt = -Infinity

  /** Sorts the rows. While the reader is in the table (`isHeld`), they keep their places, and new ones go to the end. */
  sort<Row extends Ranked>(rows: ReadonlyArray<Row>, now: number, isHeld: boolean): ReadonlyArray<Row> {
    if (!isHeld && now - this.#takenAt >= sortInterval) {
      this.#loads = new Map()
      this.#takenAt = now
    }
    for (const { key, load } of rows) if (load !== undefined && !this.#loads.has(key)) this.#loads.set(key, load)
    const placeOf = ({ key }: Row) => (isHeld ? (this.#places.get(key) ?? this.#places.size) : 0)
    const loadOf = ({ key }: Row) => (rows.length > maxRows ? (this.#loads.get(key) ?? -1) : 0)
    const sorted = rows.toSorted(
      (a, b) =>
        placeOf(a) - placeOf(b) ||
        ranks[a.tone] - ranks[b.tone] ||
        loadOf(b) - loadOf(a) ||
        (a.place ?? 0) - (b.place ?? 0) ||
        byName(a.title, b.title)
    )
    this.#places = new Map(sorted.map(({ key }, index) => [key, index]))
    return sorted
  }
}

/** The rows that a long table shows at first. The chosen row stays, so that the focus can return to it. */
export const shorten = <Row extends Ranked>(
  sorted: ReadonlyArray<Row>,
  chosen: string | undefined
): ReadonlyArray<Row> => {
  const problems = new Set(sorted.filter(({ tone }) => ranks[tone] < ranks[""]).slice(0, maxRows))
  return sorted.filter((row, index) => index < fewRows || problems.has(row) || row.key === chosen)
}
