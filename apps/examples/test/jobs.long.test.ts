import { assert, describe, it } from "@effect/vitest"
import type { Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { extensions, found, kill, makeCluster } from "./support/recipes.ts"

const runsOf = (node: Started) => found(node, /(reads the mailbox|report of \S+)\s/g)

/** Waits until one node has done `count` runs in a row, and returns it. On a busy machine, two can lead for a while at the start. */
const onlyRunner = Effect.fnUntraced(function* (nodes: ReadonlyArray<Started>, count: number) {
  const counts = () => nodes.map((node) => runsOf(node).length)
  let before = counts()
  let runner: Started | undefined
  const hasRunner = () => {
    const added = counts().map((runs, index) => runs - (before[index] ?? 0))
    if (added.filter((runs) => runs > 0).length > 1) before = counts()
    else runner = nodes[added.findIndex((runs) => runs >= count)]
    return runner !== undefined
  }
  yield* until("only one node runs the job", hasRunner, () => nodes.map(({ child }) => child.stdout + child.stderr))
  assert(runner !== undefined)
  return runner
})

/** Starts three nodes, and waits until one of them has done `runs` in a row. */
const three = Effect.fnUntraced(function* (file: string, args: ReadonlyArray<string> = [], runs = 2) {
  const { registered, start } = yield* makeCluster
  const first = yield* start(file, args)
  yield* first.until("its first run", () => runsOf(first).length > 0)
  const nodes = [first, yield* start(file, args), yield* start(file, args)]
  const count = Effect.map(registered, (names) => names === 3)
  yield* until("three nodes are registered", () => count, { interval: "20 millis", timeout: "2 minutes" })
  const leader = yield* onlyRunner(nodes, runs)
  return { leader, others: nodes.filter((node) => node !== leader) }
})

/** A number of runs that lasts longer than `settle`, after which a node that does not see the leader would lead, too. */
const beyondSettle = 5

describe("three processes of the examples for jobs", { concurrent: true }, () => {
  const files = extensions.flatMap((extension) => [`job.${extension}`, `../node-cron/cron.${extension}`])

  it.live.each(files)("run a job on one of them, and on one other after it is killed: %s", (file) =>
    Effect.gen(function* () {
      const { leader, others } = yield* three(file)
      yield* kill(leader)
      yield* onlyRunner(others, beyondSettle)
    })
  )

  it.live.each(extensions)(
    "do each scheduled run once, including those that fall due while the leader dies: nightly.%s",
    (extension) =>
      Effect.gen(function* () {
        // A node that has not found the others yet would repeat runs.
        const { leader, others } = yield* three(`nightly.${extension}`, ["* * * * * *"], beyondSettle)
        const since = Date.parse(runsOf(leader).at(-1)?.replace("report of ", "") ?? "")
        leader.child.signal("SIGSTOP")
        // Two runs become due while no node does them.
        yield* Effect.sleep("2 seconds")
        yield* kill(leader)
        // The first of these runs may be a repeat.
        yield* onlyRunner(others, beyondSettle + 1)
        yield* Effect.forEach(others, kill)

        const printed = [leader, ...others]
          .flatMap(runsOf)
          .map((run) => Date.parse(run.slice(10)))
          .filter((due) => due >= since)
        // gc writes to a `store` after the run, so it repeats the last run of a leader that stops in between.
        const last = runsOf(leader).filter((run) => Date.parse(run.slice(10)) >= since).length - 1
        if (printed.lastIndexOf(printed[last] ?? 0) !== last) printed.splice(last, 1)
        assert.deepStrictEqual(printed, [...new Set(printed)])
        const done = printed.toSorted((a, b) => a - b)
        assert.isAbove(done.length, beyondSettle)
        assert.deepStrictEqual(
          done,
          done.map((_, index) => since + index * 1_000)
        )
      })
  )
})
