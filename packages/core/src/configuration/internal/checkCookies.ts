/**
 * Checks the cookies of a configuration, so that their problems are reported with all the others, and `gcluster` sees
 * them without starting a node. The node reads its cookies again when it starts.
 */
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import { cookiesIn, defaultCookieFile, type Labelled, readCookies } from "../../cluster/internal/options/cookies.ts"
import { aCookie, parseCookieFile } from "../../cluster/internal/options/cookieText.ts"
import { trimText } from "../../options/internal/freeText.ts"
import { absolute, readBounded, readSecret } from "../../os/internal/files.ts"
import { shownPath } from "../../os/internal/pathOrSecret.ts"
import type { Cookie } from "../../protocol/handshake/keys.ts"
import type { SecurityMode } from "../../transport/Transport.ts"
import type { Source, Tree } from "./fileSource.ts"
import type { Findings } from "./problems.ts"
import { exposed, modeText, unreadableFile } from "./settingFiles.ts"
import { shellPath } from "../../options/internal/shellPath.ts"

/** The cookies in one place. There are none if that place is unusable. */
type Cookies = ReadonlyArray<Labelled>

/** Reads the `cookie` option, whose problems its field reports. */
const inOption = (tree: Tree): Cookies => Result.getOrElse(readCookies(tree["cookie"]), () => [])

/** Reads the text of a cookie file. `setting` describes the value of `cookieFile`, for the error. */
const inText = (text: Cookie, setting: string, { locate, problems }: Findings): Cookies =>
  Result.getOrElse(cookiesIn(text), ({ expected }) => {
    const value = `${setting}, which contains an invalid list of cookies`
    problems.push({ key: locate(["cookieFile"]), value, expected })
    return []
  })

const inNamedFile = Effect.fnUntraced(function* (
  given: unknown,
  source: Source,
  findings: Findings
): Effect.fn.Return<Cookies> {
  if (typeof given !== "string" || trimText(given) === "") return []
  const { locate, problems } = findings
  const key = locate(["cookieFile"])
  const path = absolute(trimText(given), source.directory)
  const file = readBounded(path)
  const shown = shownPath(trimText(given), source.directory)
  if (file._tag === "Missing") problems.push(unreadableFile(key, shown, "it does not exist"))
  if (file._tag === "Failed") problems.push(unreadableFile(key, shown, file.detail))
  if (file._tag !== "Read") return []
  if (file.isExposed) problems.push(exposed(key, path, file.mode))
  const text = yield* parseCookieFile(file.bytes)
  if (text.ok) return inText(text.value, JSON.stringify(path), findings)
  const expected = `a file that contains ${aCookie} (${text.reason})`
  problems.push({ key, value: `${JSON.stringify(path)}, which does not contain a valid cookie`, expected })
  return []
})

/** Only reports an invalid list. The node creates this file if it is missing, and has its own errors for an unusable one. */
const inDefaultFile = Effect.fnUntraced(function* (findings: Findings): Effect.fn.Return<Cookies> {
  const path = absolute(defaultCookieFile)
  const file = readSecret(path)
  const text = file._tag === "Read" ? yield* parseCookieFile(file.bytes) : undefined
  return text?.ok ? inText(text.value, `not set, so gc reads ${path}`, findings) : []
})

/** Returns the cookies that the node will use, and adds the problems of their file to `findings`. */
export const checkCookies = (
  tree: Tree,
  mode: SecurityMode,
  source: Source,
  findings: Findings
): Effect.Effect<Cookies> => {
  if (tree["cookieFile"] !== undefined) return inNamedFile(tree["cookieFile"], source, findings)
  return tree["cookie"] !== undefined || mode === "mtls" ? Effect.succeed(inOption(tree)) : inDefaultFile(findings)
}

const exposureWarnings = ({ exposedMode, name, tree }: Source): ReadonlyArray<string> =>
  tree["cookie"] !== undefined && exposedMode !== undefined
    ? [
        `${name} contains a cookie, but other users can read it (mode ${modeText(exposedMode)}); run chmod 600 ${shellPath(name)}, or move the cookie to a separate file and set cookieFile`
      ]
    : []

const labelsOf = (cookies: Cookies): string => cookies.map(({ label }) => label).join(" ")

/** A variable often overrides a developer's single cookie, but a list is there for a rotation, which would do nothing. */
const overrideWarnings = ({ name, tree }: Source, used: Cookies, variable: string): ReadonlyArray<string> => {
  const overridden = inOption(tree)
  const isList = Array.isArray(tree["cookie"]) || overridden.some(({ isInList }) => isInList)
  if (!isList || labelsOf(overridden) === labelsOf(used)) return []
  return [
    `${variable} overrides the list of cookies in ${name}; if your nodes run with this variable, that list has no effect, so remove it, and rotate the cookie in the variable or its file`
  ]
}

/** Returns the warnings about the cookies in use. `variable` is the environment variable that supplied them, if one did. */
export const cookieWarnings = (source: Source, used: Cookies, variable: string | undefined): ReadonlyArray<string> =>
  variable === undefined ? exposureWarnings(source) : overrideWarnings(source, used, variable)
