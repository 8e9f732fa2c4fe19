import { quickStart } from "@gc/harness/Child"
import { fileURLToPath } from "node:url"

/** The command that runs a program of `src/`. */
export const command = (name: string, ...args: ReadonlyArray<string>): ReadonlyArray<string> => [
  process.execPath,
  "--no-warnings",
  quickStart,
  fileURLToPath(new URL(`../../src/${name}.ts`, import.meta.url)),
  ...args
]
