/** Injects the same faults into the runners of gc and into Effect Cluster's own, and prints the effects on callers. */
import { unavailable } from "@gc/harness/network"
import { runTask } from "@gc/harness/runTask"
import type { HarnessError } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type FaultName, faults, runFault, type Impact } from "../faults/faults.ts"
import { openSite } from "../faults/site.ts"
import { type Act, acts, type Subject, subjects } from "./subjects.ts"
import { missed, type Result, table } from "./table.ts"

export interface Options {
  readonly rounds: number
  readonly json: boolean
}

const print = (text: string): void => void process.stderr.write(`${text}\n`)

const measure = Effect.fnUntraced(function* ({ plan, rounds, title }: Subject, namespaces: boolean) {
  const impacts: Partial<Record<FaultName, Array<Impact>>> = {}
  const add = (name: FaultName, one: Impact): void => {
    print(`${title}: ${faults[name].about}`)
    impacts[name] = [...(impacts[name] ?? []), one]
  }
  const runAct = Effect.fnUntraced(function* ({ last, lockExpiration, repeated }: Act) {
    const site = yield* openSite({ ...plan, namespaces, shop: { lockExpiration } })
    for (let round = 0; round < (repeated.length > 1 ? rounds : 1); round++) {
      for (const name of repeated) add(name, yield* runFault(site, faults[name]))
    }
    if (last !== undefined && namespaces) add(last, yield* runFault(site, faults[last], true))
  }, Effect.scoped)
  for (const act of acts) yield* runAct(act)
  return { title, isOurs: plan.system === "gc", felt: impacts } satisfies Result
})

const compare = Effect.fnUntraced(function* ({ json, rounds }: Options): Effect.fn.Return<boolean, HarnessError> {
  const reason = yield* unavailable
  if (reason !== undefined) print(`skips the fault "cut": ${reason}`)
  const results: Array<Result> = []
  for (const each of subjects(rounds)) results.push(yield* measure(each, reason === undefined))
  const problems = missed(results)
  process.stdout.write(json ? `${JSON.stringify({ results, missed: problems })}\n` : `${table(results)}\n`)
  for (const problem of problems) print(`missed: ${problem}`)
  return problems.length === 0
})

/** Compares the systems as the one task of this process. Succeeds if gc met all targets and no cart ran twice. */
export const run = (options: Options): void =>
  runTask(Effect.tapError(compare(options), ({ message }) => Effect.sync(() => print(message))))
