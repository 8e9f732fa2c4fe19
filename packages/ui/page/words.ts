/** A part of a sentence: text, or the name of a node. */
export type Part = string | { readonly name: string }

/** Compares names. Numbers in them are compared by value. */
export const byName = new Intl.Collator("en", { numeric: true }).compare

export const count = (number: number, one: string, many = `${one}s`): string =>
  `${number.toLocaleString("en")} ${number === 1 ? one : many}`

/** Names as a list in a sentence: "a, b and 3 more". */
export const list = (names: ReadonlyArray<string>, most = 3): ReadonlyArray<Part> => {
  const shown = names.length <= most + 1 ? names : names.slice(0, most)
  const rest = names.length - shown.length
  const parts = shown.flatMap((name, index): ReadonlyArray<Part> => {
    if (index === 0) return [{ name }]
    return [index === shown.length - 1 && rest === 0 ? " and " : ", ", { name }]
  })
  return rest > 0 ? [...parts, ` and ${rest} more`] : parts
}

/** A duration in milliseconds as text. */
export const millis = (length: number): string =>
  length < 1_000 ? `${length.toFixed(length < 10 ? 1 : 0)} ms` : `${(length / 1_000).toFixed(1)} s`

export const bytes = (size: number): string =>
  size < 1_024
    ? `${size} B`
    : size < 1_048_576
      ? `${Math.round(size / 1_024)} KiB`
      : `${(size / 1_048_576).toFixed(1)} MiB`

/** The text with a capital at the beginning and a full stop at the end. */
export const asSentence = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?!]$/.test(text) ? "" : "."}`

/** The text, without its middle if it is long. */
export const cut = (text: string): string => (text.length > 22 ? `${text.slice(0, 12)}…${text.slice(-9)}` : text)

const baseOf = (name: string): string => name.split("@")[0] ?? ""
const hostOf = (name: string): string => name.split("@").slice(1).join("@")

/** Shortens names to the part before or after the `@`, if that distinguishes all of them. Other texts are not changed. */
export const shortener = (names: ReadonlyArray<string>): ((text: string) => string) => {
  const all = new Set(names)
  const part = [baseOf, hostOf].find(
    (of) => names.every((name) => of(name) !== "") && new Set(names.map(of)).size === all.size
  )
  return (text) => (all.has(text) ? cut(part === undefined ? text : part(text)) : text)
}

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
