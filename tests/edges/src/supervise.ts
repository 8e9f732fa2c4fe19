/** Tries combinations in child processes, and starts another one whenever a combination has ended one. */
import { spawn } from "node:child_process"
import { once } from "node:events"
import { createInterface } from "node:readline"
import type { Readable } from "node:stream"
import { fileURLToPath } from "node:url"
import type { Kind } from "./checks.ts"
import type { Choice } from "./combinations.ts"

export interface Finding {
  readonly name: string
  readonly kind: Kind
  readonly detail: string
}

/** The combinations of one process: those in its part of the choice, apart from the first ones. */
export interface Task extends Choice {
  readonly part: number
  readonly parts: number
  readonly skipped: number
}

/** A process reports when it begins a combination, when that has failed, and when it has tried all of them. */
export type Report = { readonly begun: string } | Omit<Finding, "name"> | { readonly isDone: true }

const trial = fileURLToPath(new URL("trial.ts", import.meta.url))
const flags = ["--expose-gc", "--max-semi-space-size=4", "--max-old-space-size=512"]

/** Some combinations join with the default options, which read the environment. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("GC_")))

export const supervise = async (
  choice: Choice,
  parts = 1,
  onFinding: (finding: Finding) => void = () => {}
): Promise<{ readonly tried: number; readonly findings: ReadonlyArray<Finding> }> => {
  const findings: Array<Finding> = []
  const note = (finding: Finding): void => {
    findings.push(finding)
    onFinding(finding)
  }
  const tryPart = async (part: number): Promise<number> => {
    for (let tried = 0; ;) {
      const task: Task = { ...choice, part, parts, skipped: tried }
      const child = spawn(process.execPath, [...flags, trial, JSON.stringify(task)], {
        env,
        stdio: ["ignore", "ignore", "pipe", "pipe"]
      })
      const closed = once(child, "close")
      let stderr = ""
      let name: string | undefined
      let last: Report | undefined
      child.stderr?.on("data", (chunk: Buffer) => (stderr = (stderr + chunk.toString()).slice(-1_000)))
      for await (const line of createInterface(child.stdio[3] as Readable)) {
        last = JSON.parse(line) as Report
        if ("begun" in last) [name, tried] = [last.begun, tried + 1]
        else if ("kind" in last) note({ name: String(name), ...last })
      }
      await closed
      if (last === undefined) throw new Error(`the process for the combinations has not started: ${stderr}`)
      if ("isDone" in last) return tried
      if ("begun" in last) note({ name: last.begun, kind: "crash", detail: `the process has ended: ${stderr}` })
    }
  }
  const counts = await Promise.all(Array.from({ length: parts }, (_, part) => tryPart(part)))
  return { tried: counts.reduce((sum, count) => sum + count), findings }
}
