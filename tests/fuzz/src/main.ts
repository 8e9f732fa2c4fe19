/** `npm run fuzz`: gives all parsers an equal share of the time, and prints the counts. */
import { begin, chosen, commandLine, integer } from "@gc/harness/commandLine"
import { randomInt } from "node:crypto"
import { type Counts, describeFailure, noCounts } from "./batch.ts"
import { kinds } from "./parser.ts"
import { parsers } from "./parsers.ts"
import { Watched } from "./watched.ts"

const batchSize = 1_000
const hangSeconds = 20
const seeds = 2 ** 31

const help = `Tests the parsers with valid, edited and random inputs. Exits with 1 if one fails.

  --minutes N   the duration. Default: 0, which is ${batchSize} inputs for each parser
  --seed N      the seed of the first ${batchSize} inputs; the next ones have N + 1. Default: random
  --only NAMES  ${parsers.map(({ name }) => name).join(", ")}
`

const parse = commandLine(
  "fuzz",
  { minutes: { type: "string" }, seed: { type: "string" }, only: { type: "string", multiple: true } },
  ({ minutes = "0", only = [], seed = String(randomInt(seeds)) }) => ({
    minutes: integer("minutes", minutes, 0, 1_440),
    seed: integer("seed", seed, 0, seeds - 1),
    names: chosen("parser", only, parsers).map(({ name }) => name)
  })
)

const print = (line: string): void => void process.stdout.write(`${line}\n`)
const total = (counts: Counts): number => kinds.reduce((sum, kind) => sum + counts[kind].inputs, 0)
const share = ({ accepted, inputs }: Counts["valid"]): string =>
  inputs === 0 ? "-" : `${((100 * accepted) / inputs).toFixed(1)} %`
const printRow = (name: string, ...cells: ReadonlyArray<string>): void =>
  print(`${name.padEnd(20)}${cells.map((cell) => cell.padStart(17)).join("")}`.trimEnd())

await begin(parse(process.argv.slice(2)), help, async ({ minutes, names, seed }) => {
  print(`seed ${seed}, ${minutes} min, ${names.length} parsers`)
  const rows = names.map((name) => ({ name, counts: noCounts(), batches: 0, spent: 0, hasFailed: false }))
  const watched = new Watched(new URL("parsers.ts", import.meta.url), hangSeconds)
  const began = performance.now()
  let isStopped = false
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => (isStopped = true))
  while (true) {
    const startedAt = performance.now()
    const hasTime = startedAt - began < minutes * 60_000
    const [row] = rows
      .filter(({ batches, hasFailed }) => !isStopped && !hasFailed && (hasTime || batches === 0))
      .toSorted((one, other) => one.spent - other.spent)
    if (row === undefined) break
    const job = { name: row.name, seed: (seed + row.batches++) % seeds, count: batchSize }
    const { counts, failure } = await watched.run(job)
    row.spent += performance.now() - startedAt
    for (const kind of kinds) {
      row.counts[kind].inputs += counts[kind].inputs
      row.counts[kind].accepted += counts[kind].accepted
    }
    row.hasFailed = failure !== undefined
    if (failure !== undefined) print(`\n${describeFailure(row.name, job.seed, failure)}\n`)
  }
  await watched.close()

  printRow("parser", "inputs", "edited, accepted", "random, accepted")
  for (const { counts, hasFailed, name } of rows) {
    printRow(name, String(total(counts)), share(counts.edited), share(counts.random), hasFailed ? "FAILED" : "")
  }
  const failed = rows.filter(({ hasFailed }) => hasFailed).length
  const inputs = rows.reduce((sum, { counts }) => sum + total(counts), 0)
  const elapsed = ((performance.now() - began) / 60_000).toFixed(1)
  print(`${inputs} inputs in ${elapsed} min, seed ${seed}: ${failed} of ${rows.length} parsers failed`)
  if (failed > 0) process.exitCode = 1
})
