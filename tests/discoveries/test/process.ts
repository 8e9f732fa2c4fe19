/** A program that runs one node, and prints the peers when they change: `node process.ts MODULE URL NAME`. */
import * as Effect from "effect/Effect"
import { pathToFileURL } from "node:url"
import { contextOf, run } from "./nodes.ts"
import type { SourceAt } from "./registry.ts"

const [module = "", url = "", name = ""] = process.argv.slice(2)
const { sourceAt } = (await import(pathToFileURL(module).href)) as { readonly sourceAt: SourceAt }

const program = Effect.gen(function* () {
  const { lookups } = yield* run(yield* sourceAt(url, { lease: "3 seconds" }), contextOf(name))
  process.stdout.write("started\n")
  let last = ""
  while (true) {
    const now = lookups.at(-1) ?? ""
    if (now !== last) process.stdout.write(`finds ${now}\n`)
    last = now
    yield* Effect.sleep("20 millis")
  }
})

Effect.runFork(Effect.scoped(program))
