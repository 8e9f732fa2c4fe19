/**
 * Removes secrets from a text that may quote them in a URL. Every HTTP client escapes a different set of characters, so each
 * character of a secret may appear either as it is or percent-encoded.
 *
 * This doesn't build a regular expression, because one for a long secret fails to compile, with an error that quotes it.
 */

/** For each character of a secret, the ways in which a text may write it. */
type Spellings = ReadonlyArray<ReadonlyArray<string>>

const spellingsOf = (character: string): ReadonlyArray<string> => {
  const encoded = Buffer.from(character).toString("hex").replace(/../g, "%$&")
  const usual = [character, encoded, encoded.toUpperCase()]
  // The parser of URLs drops tabs and line breaks, and any space or control character at the end.
  if (character === " ") return [...usual, "+", ""]
  return character < " " ? [...usual, ""] : usual
}

/** Returns the index after the secret if it begins at `start`, and otherwise `start`. */
const endOf = (secret: Spellings, text: string, start: number): number => {
  // There can be several candidates, because `%25` is either an encoded `%` or three characters.
  let ends = new Set([start])
  for (const spellings of secret) {
    const next = new Set<number>()
    for (const at of ends) for (const each of spellings) if (text.startsWith(each, at)) next.add(at + each.length)
    if (next.size === 0) return start
    ends = next
  }
  return Math.max(...ends)
}

/** Returns a function that replaces the secrets in a text. It stops reading once its result has `maxLength` characters. */
export const hideSecrets = (secrets: ReadonlyArray<string>, maxLength: number): ((text: string) => string) => {
  const spelt = secrets.map((secret) => Array.from(secret, spellingsOf))
  return (text) => {
    let result = ""
    let done = 0
    // Look inside a secret too, because another one may overlap it.
    for (let at = 0; at < text.length && result.length < maxLength; at++) {
      const end = Math.max(done, ...spelt.map((secret) => endOf(secret, text, at)))
      if (end > done) result += "<redacted>"
      else if (at === done) result += text[at]
      done = Math.max(end, at + 1)
    }
    return result.slice(0, maxLength)
  }
}
