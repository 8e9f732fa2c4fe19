import { node } from "@gc/harness/Child"
import type { Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { fileOf } from "./page.ts"

export const cookie = `hex:${"5c".repeat(32)}`

/** Contains a folder for each test. It is in the repository, so that the imports of the program are resolved. */
const programs = fileURLToPath(new URL("../../.documented/", import.meta.url))

/** Creates a folder with these files of the page. */
export const copyFiles = (...names: ReadonlyArray<string>): Effect.Effect<string, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => {
      mkdirSync(programs, { recursive: true })
      const at = mkdtempSync(programs)
      // Some programs run as another user.
      chmodSync(at, 0o755)
      for (const name of names) writeFileSync(join(at, name), fileOf(name))
      return at
    }),
    (at) => Effect.sync(() => rmSync(at, { recursive: true, force: true }))
  )

/** Creates a folder with the program of the page, and returns the command that runs it. */
export const program = Effect.map(copyFiles("main.ts"), (at) => node(join(at, "main.ts")))

const outputOf = ({ child }: Started): string => child.stdout + child.stderr

/** Returns the members that a node has logged as up. */
export const membersOf = (started: Started): ReadonlySet<string> =>
  new Set(Array.from(outputOf(started).matchAll(/(\S+@\S+) is up/g), ([, name = ""]) => name))

/** Waits until each node has found all others. */
export const untilAllMeet = (nodes: ReadonlyArray<Started>): Effect.Effect<void> =>
  Effect.forEach(
    nodes,
    (each) => each.until(`it finds ${nodes.length - 1} others`, () => membersOf(each).size >= nodes.length - 1),
    { discard: true }
  )
