import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import { root } from "@gc/harness/markdown"

/** The environment variable that lets the apps of several projects connect. */
export const sharedCookie = { GC_COOKIE: `hex:${"5a".repeat(32)}` }

/** Saves the files as a reader's project, and returns its folder. */
export const saveProject = Effect.fnUntraced(function* (
  files: Readonly<Record<string, string>>,
  modules = join(root, "tests/manual/node_modules")
) {
  const cwd = yield* folder
  symlinkSync(modules, join(cwd, "node_modules"))
  for (const [name, text] of Object.entries({ "package.json": '{ "type": "module" }', ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), text, { mode: 0o600 })
  }
  return cwd
})

/** Saves the files as a reader's project, and runs its `main.ts`. The project is also the home folder, as on a machine of its own. */
export const startProject = (files: Readonly<Record<string, string>>, env: Readonly<Record<string, string>> = {}) =>
  Effect.flatMap(saveProject(files), (cwd) => start(node("main.ts"), { cwd, env: { HOME: cwd, ...env } }))

/** Saves the code in a reader's project, beside the files that it imports, and imports it into this process. */
export const importInProject = (code: string, files: Readonly<Record<string, string>> = {}) =>
  Effect.flatMap(saveProject({ ...files, "main.ts": code }), (cwd) =>
    Effect.promise(() => import(pathToFileURL(join(cwd, "main.ts")).href))
  )

/** A `main.ts` that runs the `ClusterLive` of `cluster.ts`, and prints `met` once another node has joined. */
export const meetWithLayers = `
  import { Cluster, Program } from "@gc/core"
  import { Console, Effect } from "effect"
  import { ClusterLive } from "./cluster.ts"
  const meet = Cluster.Cluster.use((cluster) => Effect.andThen(cluster.awaitMembers(2), Console.log("met")))
  Program.run(meet.pipe(Effect.andThen(Effect.never), Effect.provide(ClusterLive)))`
