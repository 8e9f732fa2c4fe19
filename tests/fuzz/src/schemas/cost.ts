/**
 * Prints the CPU time and the bytes of calls and streamed rows between equal schemas, for 0.2.0 and for this commit:
 * `node tests/fuzz/src/schemas/cost.ts [ROUNDS] [call,row,entity]`. Each release has a process with two nodes, and
 * the two processes take turns.
 */
import { Child, node } from "@gc/harness/Child"
import { unpackReleased } from "@gc/harness/released"

const rounds = Number(process.argv[2] ?? 40)
await unpackReleased("0.2.0")
const children = ["0.2.0", ""].map(
  (release) =>
    new Child(node(new URL("start.ts", import.meta.url)), { env: { RELEASE: release, PROGRAM: "costApp.ts" } })
)

interface Cost {
  readonly micros: number
  readonly bytes: number
}

const run = async (child: Child, row: string): Promise<Cost> => {
  const count = child.lines.length
  child.type(row)
  return JSON.parse(await child.until(`it had measured ${row}`, () => child.lines[count], 300_000))
}

const median = (values: ReadonlyArray<number>): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN

try {
  const [old, current] = children as [Child, Child]
  await Promise.all(children.map((child) => child.said("ready\n")))
  for (const kind of process.argv[3]?.split(",") ?? ["call", "row"]) {
    for (const schema of ["small", "large", "sparse"]) {
      const row = `${kind} ${schema}`
      const pairs: Array<readonly [Cost, Cost]> = []
      for (let round = -10; round < rounds; round++) {
        // A process keeps collecting garbage after its turn, so neither always goes first.
        const early = round % 2 === 0 ? await run(current, row) : undefined
        const pair = [await run(old, row), early ?? (await run(current, row))] as const
        if (round >= 0) pairs.push(pair)
      }
      const both = (side: 0 | 1) =>
        `${median(pairs.map((pair) => pair[side].micros)).toFixed(1)} µs, ${median(pairs.map((pair) => pair[side].bytes)).toFixed(0)} B`
      const ratio = median(pairs.map(([before, after]) => after.micros / before.micros))
      process.stdout.write(
        `${row.padEnd(15)}0.2.0: ${both(0).padEnd(22)}now: ${both(1).padEnd(22)}CPU ratio ${ratio.toFixed(3)}\n`
      )
    }
  }
} finally {
  await Promise.all(children.map((child) => child.kill()))
}
