/**
 * Tells a path from a secret, because people mix up settings such as `GC_COOKIE` and `GC_COOKIE_FILE`.
 *
 * A slash proves nothing, since one in 64 secrets in base64 begins with one. Only the text counts, and not the file
 * system: the file is usually missing, and a mount may hang.
 */
import { absolute } from "./files.ts"

/** Matches a text that only has the characters of an ordinary path. */
const pathCharacters = /^[\p{L}\p{N} _.,@~:/\\()+-]+$/u

/** The start of a path in one of the usual top-level directories. */
const inUsualDirectory =
  /^\/(app|config|data|etc|home|media|mnt|opt|private|root|run|srv|tmp|Users|usr|var|vault|Volumes|workspace)\//

const windowsPath = /^[A-Za-z]:[\\/][\w .-]+[\\/]/

/** Matches an absolute path, or one that starts with a dot or a tilde, which doesn't have the capitals of a random text. */
const lowerCasePath = /^(\.{1,2}|~|\/[a-z\d_.-]+)(\/[a-z\d_.-]+)+$/

/** Matches a path that says what its file is for. */
const secretPath = /^(\.{0,2}|~)\/(.*[/._-])?(secret|cookie)|^secrets?\/|^[\w./-]+\.cookie$/

/** Matches a character that no text in base64 has together with a slash. */
const beyondBase64 = /[_.~-]/

/** Whether a text is certainly a path. A random secret in hex or either alphabet of base64 isn't taken for one. */
export const isPath = (text: string): boolean =>
  pathCharacters.test(text) &&
  (windowsPath.test(text) ||
    secretPath.test(text) ||
    // Each of these signs can occur in a secret, so it takes two.
    [lowerCasePath, inUsualDirectory, beyondBase64].filter((sign) => sign.test(text)).length >= 2)

const usualExtension = /\.(cer|conf|cookie|crt|der|env|js|json[c5]?|key|pem|toml|ts|txt|ya?ml)$/i

/** Matches a path that starts at a root, and has a directory and a character that base64 lacks. */
const nestedPath = /^(?=.*[_.~-])(\.{1,2}|~|\/[\w.-]+)[/\\]/

/** The length of the shortest cookie. Keys are longer. */
const minSecretLength = 16

const mayBeSecret = (text: string): boolean => {
  if (text.length < minSecretLength || inUsualDirectory.test(text) || isPath(text)) return false
  return !pathCharacters.test(text) || !(usualExtension.test(text) || nestedPath.test(text))
}

/** What a message says in place of a path that it must not show. */
const hiddenPath = "<a path that is hidden because it may be a secret>"

/** Returns the absolute path of a file that can't be read, for a message, unless it may be the secret itself. */
export const shownPath = (given: string, directory?: string): string =>
  mayBeSecret(given) ? hiddenPath : absolute(given, directory)
