import { paint, printable, printableLines } from "../output.ts"
import type { Finding } from "./finding.ts"
import type { Summary } from "./examine.ts"

const words: Readonly<Record<Finding["status"], string>> = {
  ok: paint.green("ok     "),
  warning: paint.yellow("warning"),
  failed: paint.red("FAILED "),
  skipped: paint.dim("skipped")
}

const indent = " ".repeat(22)

/** Escapes a text, and indents every line after the first. */
const lines = (text: string): string => printableLines(text).replaceAll("\n", `\n${indent}`)

/** A finding as text: what was checked, what was found, and on its own line what to do. */
export const linesOf = ({ about, detail, reason, remedy, status, step }: Finding): string => {
  const what = about === "" ? "" : `${paint.bold(printable(about))}: `
  const why = reason === undefined ? "" : ` ${paint.dim(`[${printable(reason)}]`)}`
  const first = `${words[status]} ${step.padEnd(13)} ${what}${lines(detail)}${why}`
  return remedy === undefined || remedy === "" ? first : `${first}\n${indent}${paint.cyan("→")} ${lines(remedy)}`
}

const count = (number: number, word: string): string => `${number} ${word}`

/** The summary in the last line. */
export const lineOfSummary = ({ counts, ok }: Summary): string => {
  const rest = [
    count(counts.ok, "ok"),
    count(counts.warning, counts.warning === 1 ? "warning" : "warnings"),
    count(counts.skipped, "skipped")
  ]
  const verdict =
    counts.warning > 0 ? paint.yellow("nothing failed, but read the warnings") : paint.green("no problems found")
  return ok
    ? `${verdict} (${rest.join(", ")})`
    : `${paint.red(counts.failed === 1 ? "1 problem" : count(counts.failed, "problems"))} (${rest.join(", ")})`
}
