/**
 * `npm run schemas`: sends values between edited schemas, and prints what has arrived.
 *
 * Each seed generates a schema and an edit of it. The check fails on a wrong value, and on an error where the JSON codecs would have
 * delivered a value. A schema that the binary format rejects has to give an error or the right value, and an added optional field may
 * change no other value. Each seed also generates a union of tagged structs and other members. Calls have to deliver its values exactly,
 * without running a check or a transformation of a member that wasn't sent.
 */
import { begin, commandLine, integer } from "@gc/harness/commandLine"
import { randomInt } from "node:crypto"
import { tryCodecs } from "./codecs.ts"
import { editCount } from "./pairs.ts"
import { tryCarriers } from "./processes.ts"
import { countsOf, noResults, verdicts } from "./verdicts.ts"

const codecPairs = 5_000
const carrierPairs = 4 * editCount

const help = `Edits random schemas, and sends values between the two versions. Exits with 1 after a wrong value, a needless error,
or a stray run of a union's member that wasn't sent.
Each round tries ${codecPairs} pairs of schemas with the codecs alone, and the first ${carrierPairs} of them between two processes.

  --minutes N   the duration. Default: 0, which is one round
  --seed N      the seed of the first pair; the next one has N + 1. Default: random
`

const parse = commandLine(
  "schemas",
  { minutes: { type: "string" }, seed: { type: "string" } },
  ({ minutes = "0", seed = String(randomInt(2 ** 31)) }) => ({
    minutes: integer("minutes", minutes, 0, 1_440),
    seed: integer("seed", seed, 0, 2 ** 48)
  })
)

const print = (line: string): void => void process.stdout.write(`${line}\n`)
const printRow = (name: string, cells: ReadonlyArray<string | number>): void =>
  print(name.padEnd(26) + cells.map((cell) => String(cell).padStart(10)).join(""))

await begin(parse(process.argv.slice(2)), help, async ({ minutes, seed }) => {
  print(`seed ${seed}, ${minutes} min`)
  const [total, end] = [noResults(), performance.now() + minutes * 60_000]
  let firstSeed = seed
  do {
    for (const { counts, faults } of [
      await tryCodecs(firstSeed, codecPairs),
      await tryCarriers({ firstSeed, pairs: carrierPairs })
    ]) {
      for (const [carrier, each] of Object.entries(counts)) {
        for (const verdict of verdicts) countsOf(total, carrier)[verdict] += each[verdict]
      }
      total.faults.push(...faults)
      faults.forEach(print)
    }
    firstSeed += codecPairs
  } while (performance.now() < end)
  printRow("carrier", verdicts)
  for (const [carrier, counts] of Object.entries(total.counts))
    printRow(
      carrier,
      verdicts.map((verdict) => counts[verdict])
    )
  if (total.faults.length > 0) process.exitCode = 1
})
