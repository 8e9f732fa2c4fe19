import * as Effect from "effect/Effect"
import { decodeText } from "../../options/internal/fileText.ts"

const block = /-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \1-----/g

/** Matches empty lines after the last PEM block, because Deno rejects a key that is followed by them. */
const blankEnd = /(-----)\n\s+$/

/**
 * Matches white space, and the literal `\n` and `\r` that shells and `.env` files may leave in place of line breaks.
 */
const space = /\s|\\[nr]/g

/**
 * Returns a block with the line lengths that OpenSSL expects. An encrypted key stays as it is, because it has headers
 * beside its Base64.
 */
const rewrite = (whole: string, label: string, body: string): string => {
  const base64 = body.replace(space, "")
  const lines = /^[A-Za-z0-9+/=]+$/.test(base64) ? (base64.match(/.{1,64}/g) ?? []) : undefined
  return lines === undefined
    ? `\n${whole}\n`
    : `\n-----BEGIN ${label}-----\n${lines.join("\n")}\n-----END ${label}-----\n`
}

/**
 * Normalises PEM certificates or a PEM key into the line layout that OpenSSL expects. Without this, OpenSSL silently
 * ignores a block that follows a byte-order mark or whitespace, or that starts on the last line of another block
 * because two files were concatenated.
 *
 * @category conversions
 * @since 0.1.0
 */
export const pemText = (pem: string | Uint8Array): string =>
  (typeof pem === "string" ? pem : new TextDecoder().decode(pem)).replace(block, rewrite).replace(blankEnd, "$1\n")

/** Does what `pemText` does for the content of a file, which may also be in UTF-16. */
export const pemFileText = (bytes: Uint8Array): Effect.Effect<string> => Effect.map(decodeText(bytes), pemText)
