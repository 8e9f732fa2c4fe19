import { runTask } from "@gc/harness/runTask"
import * as Effect from "effect/Effect"
import type { Options } from "./arguments.ts"
import { goalResults } from "./goals.ts"
import { prepare } from "./prepare.ts"
import { environment } from "./report/environment.ts"
import { reportMarkdown } from "./report/markdown.ts"
import { meetsRequired } from "./report/tables.ts"
import type { Report } from "./report/report.ts"
import { reportText } from "./report/text.ts"
import type { Ratio, RunContext, Section } from "./section.ts"
import { sections } from "./sections.ts"

const print = (line: string): void => void process.stderr.write(`${line}\n`)

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

const formatReport = (report: Report, form: Options["form"]): string => {
  if (form === "json") return `${JSON.stringify(report, undefined, 2)}\n`
  return form === "markdown" ? reportMarkdown(report) : reportText(report)
}

/** Runs the sections and prints the report. Returns whether none failed, and a full run met all required targets. */
const measure = async (options: Options, signal: AbortSignal): Promise<boolean> => {
  const began = performance.now()
  const seconds = () => Math.round((performance.now() - began) / 1_000)
  const progress = (line: string) => print(`${String(seconds()).padStart(4)} s  ${line}`)
  const context: RunContext = { ...options, published: true, progress, signal }
  await prepare(context, !options.noBuild)
  const startEnvironment = environment()
  const done: Array<Section> = []
  const took: Record<string, number> = { preparation: seconds() }
  let failed = false
  for (const { name, run } of sections.filter(({ name }) => options.only.includes(name))) {
    const before = seconds()
    try {
      done.push(await run(context))
    } catch (error) {
      signal.throwIfAborted()
      failed = true
      progress(`${name} failed: ${messageOf(error)}`)
    }
    took[name] = seconds() - before
  }
  const { form, quick, rounds } = options
  const results = goalResults(done)
  // The samples of a quick run are too short for targets.
  const machine = quick ? results.map(withoutTargets) : results
  const ok = !failed && meetsRequired(machine)
  const report = { ok, seconds: seconds(), took, quick, rounds, environment: startEnvironment, machine, sections: done }
  process.stdout.write(formatReport(report, form))
  // The Markdown usually goes into a pipe, and contains only the tables of the manual.
  if (form === "markdown") process.stderr.write(reportText(report))
  return ok
}

const withoutTargets = (ratio: Ratio): Ratio => {
  const { required: _, target: __, ...rest } = ratio
  return rest
}

/** Runs the benchmark as the one task of this process. */
export const run = (options: Options): void =>
  runTask(
    Effect.promise((signal) =>
      measure(options, signal).catch((error: unknown) => {
        if (!signal.aborted) print(`bench: ${messageOf(error)}`)
        return false
      })
    )
  )
