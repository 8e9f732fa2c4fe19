/** Runs the discovery for a shared folder from docs/guides/write-a-discovery.md, in each of the ways that the guide shows. */
import { afterAll, assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import { Effect } from "effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { codeOf, root } from "./support/snippets.ts"

/** A folder next to src, where imports find the packages. */
const place = fileURLToPath(new URL("../.plugins", import.meta.url))
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** The guide's example that contains all of these strings. */
const example = (language: string, ...parts: ReadonlyArray<string>): string => {
  const all = codeOf("docs/guides/write-a-discovery.md", language)
  const code = all.find((one) => parts.every((part) => one.includes(part)))
  assert(code !== undefined, `no example contains ${parts.join(" and ")}`)
  return code
}

describe("the guide's discovery for a shared folder", () => {
  it.live("connects an Effect app, a plain Node app and gcluster", () =>
    Effect.gen(function* () {
      const files = {
        "folder.mjs": example("js", 'key: "folder"'),
        "gc.json": example("json", "./folder.mjs").replace('"port": 0', '"host": "127.0.0.1", "port": 0'),
        "effect.ts": `${example("typescript", "./folder.mjs", "ClusterLive").replace("port: 0", 'host: "127.0.0.1", port: 0')}
          import { Program } from "@gc/core"
          import { Effect } from "effect"
          const program = Cluster.Cluster.use((cluster) => cluster.awaitMembers(3)).pipe(
            Effect.andThen(Effect.log("all have met")),
            Effect.andThen(Effect.never)
          )
          Program.run(Effect.provide(program, ClusterLive))`,
        "plain.mjs": `${example("typescript", "./folder.mjs", "join(").replace("port: 0", 'host: "127.0.0.1", port: 0')}
          await cluster.awaitMembers(3)
          console.log("all have met")`
      }
      mkdirSync(place, { recursive: true })
      for (const [name, code] of Object.entries(files)) writeFileSync(join(place, name), code)
      const home = yield* folder
      writeFileSync(join(home, ".gc.cookie"), `hex:${"5a".repeat(32)}`, { mode: 0o600 })

      const options = { cwd: place, env: { HOME: home } }
      yield* start(node(join(root, "packages/cli/src/bin.ts"), "start"), options)
      const apps = yield* Effect.forEach(["effect.ts", "plain.mjs"], (file) => start(node(file), options))
      for (const app of apps) yield* app.said("all have met")
    })
  )
})
