import { Daemon } from "@gc/discovery-epmd"
import { node } from "@gc/harness/Child"
import { folder, start, type Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"

/** Each recipe has a program with promises, and one with Effect. */
export const extensions = ["mjs", "ts"] as const

/** The URL of a file in `src/recipes`. A file that is already a URL stays as it is. */
export const recipe = (file: string): URL => new URL(file, new URL("../../src/recipes/", import.meta.url))

/**
 * Prepares a cluster whose nodes share the working directory `home`, and an epmd that outlives each of them. `start` runs a program of
 * `src/recipes` as a node, and `registered` counts the nodes at epmd.
 */
export const makeCluster = Effect.gen(function* () {
  const { names, port } = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
  const home = yield* folder
  writeFileSync(join(home, ".gc.cookie"), `hex:${"5a".repeat(32)}`, { mode: 0o600 })
  const shared = { HOME: home, ERL_EPMD_PORT: String(port), GC_TRANSPORT_TCP_HOST: "127.0.0.1" }
  const startNode = (file: string, args: ReadonlyArray<string> = [], env: Readonly<Record<string, string>> = {}) =>
    start(node(recipe(file), ...args), { cwd: home, env: { ...shared, ...env }, name: [file, ...args].join(" ") })
  return { home, registered: names, start: startNode }
})

/** The first group of each match in the output of a process, from the character `from` on. */
export const found = ({ child }: Started, pattern: RegExp, from = 0): ReadonlyArray<string> =>
  Array.from(child.stdout.slice(from).matchAll(pattern), ([, group = ""]) => group)

export const kill = ({ child }: Started): Effect.Effect<unknown> => Effect.promise(() => child.kill())
