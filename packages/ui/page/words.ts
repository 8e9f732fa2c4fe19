import type { Part as SentPart } from "../src/internal/update.ts"

/** A part of a sentence. Besides the parts that the server sends, it can be a name from gc's API. */
export type Part = SentPart | { readonly code: string }

/** Compares names. Numbers in them are compared by value. */
export const byName = new Intl.Collator("en", { numeric: true }).compare

export const count = (number: number, one: string, many = `${one}s`): string =>
  `${number.toLocaleString("en")} ${number === 1 ? one : many}`

/** Names as a list in a sentence: "a, b and 3 more". */
export const list = (
  names: ReadonlyArray<string>,
  most = 3,
  partOf = (name: string): Part => ({ name })
): ReadonlyArray<Part> => {
  const shown = names.length <= most + 1 ? names : names.slice(0, most)
  const rest = names.length - shown.length
  const parts = shown.flatMap((name, index): ReadonlyArray<Part> => {
    if (index === 0) return [partOf(name)]
    return [index === shown.length - 1 && rest === 0 ? " and " : ", ", partOf(name)]
  })
  return rest > 0 ? [...parts, ` and ${rest} more`] : parts
}

/** A figure and its unit. */
export type Quantity = readonly [figure: string, unit: string]

/** A number with one decimal below 10, and none above. A small number never reads as 0. */
export const figure = (value: number): string => {
  if (value === 0) return "0"
  if (value < 0.05) return "<0.1"
  return value < 9.95 ? value.toFixed(1) : Math.round(value).toLocaleString("en")
}

/** A share from 0 to 1 in per cent. A small share never reads as 0. */
export const percent = (share: number): string => `${share < 0.0095 ? figure(share * 100) : Math.round(share * 100)}%`

/** A share from 0 to 1 in whole per cent. */
export const wholePercent = (share: number): string => `${Math.round(share * 100)}%`

export const millis = (length: number): Quantity =>
  length < 999.5 ? [figure(length), "ms"] : [figure(length / 1_000), "s"]

export const bytes = (size: number): Quantity => {
  if (size < 1_024) return [String(size), size === 0 ? "" : "B"]
  return size < 1_048_576 ? [figure(size / 1_024), "KiB"] : [figure(size / 1_048_576), "MiB"]
}

const timeUnits = [
  { length: 86_400_000, short: "d", long: "day" },
  { length: 3_600_000, short: "h", long: "hour" },
  { length: 60_000, short: "min", long: "minute" }
]

/** A duration in the largest unit that fits into it twice, such as "74 s" and "74 seconds". */
export const duration = (length: number): { readonly short: string; readonly long: string } => {
  const unit = timeUnits.find((each) => length >= 2 * each.length) ?? { length: 1_000, short: "s", long: "second" }
  // A node's clock may be ahead of the server's.
  const number = Math.max(0, Math.floor(length / unit.length))
  return { short: `${number} ${unit.short}`, long: count(number, unit.long) }
}

/** The time that the figures cover, as in "the last 30 seconds". */
export const period = (span: number): string => `the last ${count(Math.round(span / 1_000), "second")}`

/** The name that the app gave to a call or a set of topics, without the prefix of its key. */
export const withoutPrefix = (key: string): string => key.slice(key.indexOf(".") + 1)

/** The text with a capital at the beginning and a full stop at the end. */
export const asSentence = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?!]$/.test(text) ? "" : "."}`

/** The text, without its middle if it is long. A pid at the end of a label stays whole. */
export const cut = (text: string, most = 22): string => {
  if (text.length <= most) return text
  const end = /\(pid \d{1,7}\)$/.exec(text)?.[0] ?? text.slice(-9)
  return `${text.slice(0, most - 1 - end.length)}…${end}`
}

/** The length of the start that all texts share, up to and including a separator. */
const sharedStart = (texts: ReadonlyArray<ReadonlyArray<string>>): number => {
  const [first = []] = texts
  const differsAt = first.findIndex((character, at) =>
    texts.some((text) => at === text.length - 1 || text[at] !== character)
  )
  return first.slice(0, Math.max(0, differsAt)).findLastIndex((character) => /[-_.@ ]/.test(character)) + 1
}

/** Shortens labels to `most` characters. They first lose what they all start and end with, and then their middle. */
export const abbreviate = (labels: ReadonlyArray<string>, most: number): ReadonlyArray<string> => {
  const texts = labels.map((label) => Array.from(plain(label)))
  if (texts.every(({ length }) => length <= most)) return texts.map((text) => text.join(""))
  const start = sharedStart(texts)
  const end = sharedStart(texts.map((text) => text.slice(start).toReversed()))
  return texts.map((text) => {
    const own = [...(start > 0 ? ["…"] : []), ...text.slice(start, text.length - end), ...(end > 0 ? ["…"] : [])]
    if (own.length <= most) return own.join("")
    const tail = Math.max(1, Math.min(most - 1, Math.max(5, Math.floor(most / 2))))
    return `${own.slice(0, Math.max(0, most - 1 - tail)).join("")}…${own.slice(-tail).join("")}`
  })
}

const baseOf = (name: string): string => name.split("@")[0] ?? ""
export const hostOf = (name: string): string => name.split("@").slice(1).join("@")

/**
 * Creates the function that returns what the page calls a node. A node with a generated name has a label from the server. If its
 * process is unknown, it keeps its whole name, because only the host in it means anything. Other names are shortened to the part before or after the `@`, if that keeps them distinct.
 */
export const labeller = (
  names: ReadonlyArray<string>,
  processes: ReadonlyMap<string, { readonly label?: string }>
): ((name: string) => string) => {
  const labelOf = (name: string): string | undefined =>
    processes.get(name)?.label ?? (/^node-[\da-f]{8}@/.test(name) ? name : undefined)
  const all = [...new Set(names)].filter((name) => name.includes("@"))
  const taken = new Set(all.map(labelOf))
  const named = all.filter((name) => labelOf(name) === undefined)
  const part = [baseOf, hostOf].find(
    (of) =>
      named.every((name) => of(name) !== "" && !taken.has(of(name))) && new Set(named.map(of)).size === named.length
  )
  return (name) => labelOf(name) ?? (part !== undefined && name.includes("@") ? part(name) : name)
}

/** A sentence as plain text. */
export const textOf = (parts: ReadonlyArray<Part>, label: (name: string) => string): string =>
  parts
    .map((part) => {
      if (typeof part === "string") return part
      if ("name" in part) return label(part.name)
      return "key" in part ? withoutPrefix(part.key) : "code" in part ? part.code : part.text
    })
    .join("")

const hidden = /(?![\t\n])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu

/** A text of another program. Characters that are invisible, or that change the writing direction, are replaced with their codes. */
export const plain = (text: string): string =>
  text.replace(hidden, (each) => `\\u${(each.codePointAt(0) ?? 0).toString(16).padStart(4, "0")}`)

const clock = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit" })
const day = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" })

export const timeOfDay = (at: number): string => clock.format(at)

/** A time of day, with the date if it is more than 12 hours from now, in either direction. */
export const when = (at: number, now: number): string =>
  Math.abs(now - at) > 43_200_000 ? `${day.format(at)} ${clock.format(at)}` : clock.format(at)
