/**
 * Recognises a text that has ended up in place of a cookie by mistake. Such a text is long enough for a passphrase, and
 * the same on every node, so the cluster would work, with a secret that anyone who reads its repository knows.
 */
import * as Result from "effect/Result"
import { trimText } from "../../../options/internal/freeText.ts"
import { isRecord } from "../../../options/internal/optionValues.ts"
import { isPlaceholderSecret, objectText } from "../../../options/internal/placeholders.ts"
import { isPath } from "../../../os/internal/pathOrSecret.ts"

/** Matches a list of cookies, even if it has a comment, a misspelt key or the wrong quotes, or a shell has expanded its braces. */
const likeList = /\[\s*\{(?:["'\\\s]*label|[^{}[]*\bcookie)["'\\\s]*:|^\[cookie:hex:/

/** The ways in which platforms and tools refer to a secret that they keep elsewhere, or have yet to decrypt. */
const vaultReferences: ReadonlyArray<RegExp> = [
  // A URI such as op://shop/cluster/cookie, unless it contains a password.
  /^[a-z][a-z\d+.-]+:\/\/(?![^/]*:[^/]*@)/,
  /^@Microsoft\.\w+\(/,
  /^(arn:aws[\w-]*|vault|ssm|secretsmanager|secretref|keyvaultref|encrypted):\S+$/,
  /^projects\/[^/]+\/(locations\/[^/]+\/)?secrets\//,
  /^<path:.+>$/,
  /^(ENC\[[A-Z\d_]+,|\$ANSIBLE_VAULT;)/
]

const mistakes: ReadonlyArray<readonly [applies: (text: string) => boolean, reason: string]> = [
  [
    (text) => likeList.test(text),
    'it looks like a list, but is not a valid one; write it as JSON, such as [{"label":"k1","cookie":"…"}], and check that no shell or env file has changed its quotes or cut it short'
  ],
  [
    (text) => text.includes("\ufffd"),
    "an encoding error has replaced some of its characters with U+FFFD; provide it as UTF-8"
  ],
  [
    (text) => objectText.test(text),
    "it contains what JavaScript prints for an object such as a promise; await or unwrap the secret before you turn it into a string"
  ],
  [
    isPlaceholderSecret,
    "it contains a placeholder such as ${NAME} that nothing has expanded; gc doesn't expand variables, so let your shell or platform fill it in, or replace it with the secret itself"
  ],
  [
    (text) => vaultReferences.some((reference) => reference.test(text)),
    "it is a reference to a secret that nothing has resolved; check that your platform can read its vault, or pass the secret itself"
  ],
  [isPath, "it is the path of a file; pass a path in GC_COOKIE_FILE or the cookieFile option"]
]

/** Parses a text that is meant as a list of cookies. Returns `undefined` for any other text. */
export const parseList = (text: string): unknown =>
  /^\[\s*\{\s*"(?:label|cookie)"/.test(text)
    ? Result.getOrUndefined(Result.try((): unknown => JSON.parse(text)))
    : undefined

/** Explains why a cookie, or one in a list, isn't what its owner meant to write. The explanation never quotes it. */
export const mistakeIn = (given: unknown): string | undefined => {
  if (typeof given !== "string") return undefined
  const text = trimText(given)
  const list = parseList(text)
  if (!Array.isArray(list)) return mistakes.find(([applies]) => applies(text))?.[1]
  return list.map((entry: unknown) => (isRecord(entry) ? mistakeIn(entry["cookie"]) : undefined)).find(Boolean)
}
