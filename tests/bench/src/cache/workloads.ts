/** The size of a full cache, its values, and the sequences of keys that are read from it. */
import { documents } from "../calls/overheads/roles/documents.ts"
import { keysOf } from "./measure.ts"

export const capacity = 10_000

const rowOf = (key: string): object => ({
  id: key,
  name: "Green tea from the hills",
  sku: "article-1000",
  cents: 250,
  currency: "EUR",
  stock: 17,
  isGift: false,
  supplier: null,
  category: "drinks",
  updatedAt: "2027-01-01T12:00:00.000Z"
})

/** The values of these keys have 110 records. All others are a row of ten fields. */
export const recordKeys: ReadonlyArray<string> = Array.from({ length: 500 }, (_, index) => `records/${index % 50}`)

export const valueOf = (key: string): object =>
  key.startsWith("records/") ? structuredClone(documents.records.lines) : rowOf(key)

/** The keys that fill the cache. */
export const allKeys: ReadonlyArray<string> = keysOf(capacity, 16)

/** The key of rank N is read 1/N as often as the first. The multiples of the golden ratio spread the reads evenly over that curve. */
export const zipfKeys: ReadonlyArray<string> = allKeys.map(
  (_, index) => allKeys[Math.floor(capacity ** ((index * 0.618_033_988_75) % 1)) - 1] as string
)

export const oneKey: ReadonlyArray<string> = allKeys.map(() => allKeys[0] as string)

/** With more keys than there is room for, each has been evicted before its next read. */
export const evictedKeys: ReadonlyArray<string> = keysOf(capacity + 1, 16)
