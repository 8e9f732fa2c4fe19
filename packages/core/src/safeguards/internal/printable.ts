/** Escapes text that comes from users or other nodes, before it goes into a log or onto a terminal. */

/**
 * Escapes control characters, which could forge a line or rewrite the screen, and the characters that change the writing
 * direction.
 */
export const printable = (text: string): string =>
  text.replaceAll(
    /[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`
  )

/**
 * Escapes a message like `printable`, but joins its lines with spaces. Use it for errors that have several lines, such as
 * those of a schema.
 */
export const oneLine = (text: string): string =>
  printable(
    text.includes("\n")
      ? text
          .split("\n")
          .map((line) => line.trim())
          .filter((line) => line !== "")
          .join(" ")
      : text
  )

/**
 * Escapes a field of a log line. `detail` quotes an error, whereas in a name or a key, a line break has to stay visible.
 */
export const printableField = (key: string, value: string): string =>
  key === "detail" ? oneLine(value) : printable(value)

/** Quotes the start of a name for an error, and escapes it like `printable`. */
export const quoted = (text: string): string =>
  printable(JSON.stringify(text.length > 200 ? `${text.slice(0, 200)}…` : text))
