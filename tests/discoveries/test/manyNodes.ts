/**
 * A program that runs many nodes with one source: `node manyNodes.ts MODULE URL FIRST COUNT TOTAL`. It reports when
 * each of them has found all others, and if any loses some later.
 */
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { pathToFileURL } from "node:url"
import { contextOf, run } from "./nodes.ts"
import type { SourceAt } from "./registry.ts"

const [module = "", url = "", first, count, total] = process.argv.slice(2)
const { sourceAt } = (await import(pathToFileURL(module).href)) as { readonly sourceAt: SourceAt }

const program = Effect.gen(function* () {
  const source = yield* sourceAt(url)
  const names = Array.from({ length: Number(count) }, (_, index) => `n${Number(first) + index}`)
  const nodes = yield* Effect.forEach(names, (name) => run(source, contextOf(name), "5 seconds"))
  const others = Number(total) - 1
  const incomplete = () => nodes.filter(({ peers }) => peers.length !== others)
  yield* until(
    "all nodes find all others",
    () => incomplete().length === 0,
    () => incomplete().length
  )
  process.stdout.write("all found\n")
  while (incomplete().length === 0) yield* Effect.sleep("50 millis")
  process.stdout.write(`${incomplete().length} nodes lost others\n`)
  return yield* Effect.never
})

await Effect.runPromise(Effect.scoped(program))
