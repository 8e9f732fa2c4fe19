/**
 * Strips the characters that an editor, a shell, Docker or Windows may add around a string: a byte-order mark,
 * whitespace, line endings and a pair of quotes. It is safe to apply more than once.
 */
export const trimText = (text: string): string => {
  const trimmed = text.trim()
  const [quote] = trimmed
  const isQuoted = (quote === '"' || quote === "'") && trimmed.indexOf(quote, 1) === trimmed.length - 1
  return isQuoted && trimmed.length > 1 ? trimText(trimmed.slice(1, -1)) : trimmed
}
