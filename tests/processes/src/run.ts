import { unavailable } from "@gc/harness/network"
import { runTask } from "@gc/harness/runTask"
import * as Effect from "effect/Effect"
import type { Options } from "./arguments.ts"
import { isOk, machine, type Outcome } from "./report/outcome.ts"
import { table } from "./report/table.ts"
import type { Scenario, RunContext } from "./scenarios/scenario.ts"

const defaultNodes = 10

const progress = (text: string): void => void process.stderr.write(`${text}\n`)

const runScenario = Effect.fnUntraced(function* ({ about, name, namespaces, run }: Scenario, context: RunContext) {
  const reason = namespaces === true ? yield* unavailable : undefined
  if (reason !== undefined) return { scenario: name, about, skipped: reason } satisfies Outcome as Outcome
  progress(`${name}: ${about}`)
  return yield* Effect.scoped(run({ ...context, progress: (text) => progress(`${name}: ${text}`) })).pipe(
    Effect.map((rows): Outcome => ({ scenario: name, about, rows })),
    Effect.catch((error) => Effect.succeed<Outcome>({ scenario: name, about, failed: error.message }))
  )
})

const runAll = Effect.fnUntraced(function* ({ chosen, json, nodes, ...rest }: Options) {
  const outcomes: Array<Outcome> = []
  for (const scenario of chosen) {
    outcomes.push(yield* runScenario(scenario, { ...rest, nodes: nodes ?? scenario.nodes ?? defaultNodes, progress }))
  }
  const ok = isOk(outcomes)
  const report = { ok, nodes: nodes ?? chosen[0]?.nodes ?? defaultNodes, machine: machine(), outcomes }
  process.stdout.write(json ? `${JSON.stringify(report, undefined, 2)}\n` : table(outcomes, report.machine))
  return ok
})

/** Runs the chosen scenarios as the one task of this process. */
export const run = (options: Options): void => runTask(runAll(options))
