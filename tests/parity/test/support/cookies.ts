/** The cookies of a rotation, and the places in which a node can find them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"

export const [oldCookie, newCookie] = [`hex:${"1a".repeat(32)}`, `hex:${"2b".repeat(32)}`]

/** The manual's page about security, with these two cookies filled in. */
export const page = readFileSync(new URL("../../../../docs/deploy/security.md", import.meta.url), "utf8")
  .replaceAll("OLD", oldCookie)
  .replaceAll("NEW", newCookie)

/** The lists of the page's rotation, in order. */
export const lists = Array.from(page.matchAll(/^\d\. `(\[.*?\])`/gm), ([, list]) => list!)

/** What each place contains. `home` is `~/.gc.cookie`. */
export interface Places {
  readonly cookie?: unknown
  readonly cookieFile?: string | Uint8Array
  readonly GC_COOKIE?: string
  readonly GC_COOKIE_FILE?: string | Uint8Array
  readonly home?: string | Uint8Array
}

/** Saves the files in a new home folder, and returns the options and environment variables of a node that uses them. */
export const arrange = ({ cookie, cookieFile, GC_COOKIE, GC_COOKIE_FILE, home }: Places) => {
  const HOME = mkdtempSync(join(tmpdir(), "gc-home-"))
  onTestFinished(() => rmSync(HOME, { recursive: true }))
  const save = (name: string, content: string | Uint8Array | undefined) => {
    if (content === undefined) return undefined
    writeFileSync(join(HOME, name), content, { mode: 0o600 })
    return join(HOME, name)
  }
  save(".gc.cookie", home)
  return {
    options: { cookie, cookieFile: save("option", cookieFile) },
    env: { HOME, GC_COOKIE, GC_COOKIE_FILE: save("variable", GC_COOKIE_FILE) }
  }
}
