import { shellPath } from "./shellPath.ts"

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

/** Detects UTF-16 by its byte-order mark, or by a zero byte in the first character (RFC 4627 section 3). */
const encodingOf = ([first, second]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" => {
  if (first === undefined || second === undefined) return "utf-8"
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le"
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? "utf-16be" : "utf-8"
}

/** Decodes a file in UTF-8 or UTF-16, dropping any byte-order mark. Returns `undefined` for any other encoding. */
export const decodeText = (bytes: Uint8Array): string | undefined => {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

/** Says how to convert a secret file to UTF-8, so that only its owner can read the new file. */
export const howToConvert = (path: string, platform: string = process.platform): string => {
  if (platform === "win32")
    return `it is not encoded as UTF-8; open ${path} in Notepad, and save it with the encoding UTF-8`
  const from = shellPath(path, platform)
  const to = shellPath(`${path}.utf8`, platform)
  return `it is not encoded as UTF-8; to convert it, run (umask 077; iconv -f WINDOWS-1252 -t UTF-8 ${from} > ${to} && mv ${to} ${from}), replacing WINDOWS-1252 with the file's actual encoding`
}
