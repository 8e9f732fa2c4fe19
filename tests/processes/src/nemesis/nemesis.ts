/** Rounds of random faults. After each, the cluster must recover. */
import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { readerOf, writerOf } from "../harness/historyFile.ts"
import type { RunContext } from "../scenarios/scenario.ts"
import { Checker } from "./checker/checker.ts"
import { inject, keepBusy, retireSeeds } from "./faults.ts"
import type { Fact, Line } from "./history.ts"
import { fullNodes, lastingFaultsOf, makePlan } from "./plan.ts"
import { rowsOf } from "./rows.ts"
import { makeSite } from "./site.ts"

/** The time that the cluster has to recover, in milliseconds. On a busy machine, the processes need minutes to load. */
const recoveryTimeout = 300_000

export const runNemesis = Effect.fnUntraced(function* ({
  logs,
  minutes = 1,
  nodes: wanted,
  progress,
  seed = 1
}: RunContext) {
  const folder = logs ?? mkdtempSync(join(tmpdir(), "gc-nemesis-"))
  const history = join(folder, "history.jsonl")
  mkdirSync(folder, { recursive: true })
  writeFileSync(history, "")
  progress(`seed ${seed}; the history and the logs are in ${folder}`)
  const write = writerOf<Fact>(history)
  const checker = new Checker((violation) => progress(`VIOLATION ${violation}`))
  const read = readerOf<Line>(history, (line) => checker.read(line))
  const nodes = Math.max(fullNodes, wanted)
  // Retiring the seeds would take up all of a single minute, and only matters to plain nodes.
  const hasLastingFaults = minutes > 1 && nodes > fullNodes
  write({ is: "plan", seed, minutes, hasLastingFaults })
  const site = yield* makeSite(nodes, folder, history, write)
  const nextRound = makePlan(seed, nodes)

  const recover = Effect.fnUntraced(function* (after: string) {
    write({ is: "healed" })
    const from = now()
    do {
      yield* Effect.sleep(500)
      read()
    } while (!checker.hasRecovered && !checker.hasLostProcess && now() - from < recoveryTimeout)
    write({ is: "deadline" })
    read()
    const outcome = checker.hasRecovered ? "recovered" : "not recovered"
    progress(`${after}: ${outcome} after ${((now() - from) / 1_000).toFixed(1)} s`)
    return checker.hasRecovered
  })

  // The last release is there from the start, so that even the shortest run has it.
  site.launch(site.releaseSlot)
  yield* site.fill
  const hasFormed = yield* recover("start")
  const until = hasFormed ? now() + minutes * 60_000 : 0
  for (let round = 0; now() < until; round++) {
    const { busy, retirement } = hasLastingFaults ? yield* lastingFaultsOf(seed, nodes, round) : {}
    const beside = busy === undefined ? "" : `, with n${busy.slot + 1} busy`
    // A process that replaces the busy node has to be kept busy too.
    const fill = Effect.map(site.fill, () => keepBusy(site, busy))
    keepBusy(site, busy)
    if (retirement !== undefined) {
      const listAll = yield* retireSeeds(site, retirement, write)
      yield* recover(`partition without the seeds${beside}`)
      yield* listAll
      yield* fill
      yield* recover(`new seeds${beside}`)
    }
    for (const index of site.live.keys()) site.tell(index, { order: "usage" })
    const { faults, hold, restartsEarly } = yield* nextRound
    const ends = []
    for (const fault of faults) {
      ends.push(yield* inject(site, fault, write))
      yield* Effect.sleep(fault.pause)
    }
    if (restartsEarly) yield* fill
    yield* Effect.sleep(hold)
    // At the same time, because a process that leaves may wait for the database.
    yield* Effect.all(ends, { concurrency: "unbounded" })
    yield* fill
    yield* recover(faults.map(({ kind }) => kind).join(" + ") + beside)
  }
  yield* site.endAll
  write({ is: "finished" })
  read()
  return rowsOf(checker.verdict())
})
