import { quickStart } from "@gc/harness/Child"
import { fileURLToPath } from "node:url"

/** Milliseconds for a test that runs a program. This only guards against hangs, so it allows for a very busy machine. */
export const timeout = 15 * 60_000

/** The command that runs a program of `src/`, with more time than the program gives itself. */
export const command = (name: string, ...args: ReadonlyArray<string>): ReadonlyArray<string> => [
  process.execPath,
  "--no-warnings",
  quickStart,
  `--require=${fileURLToPath(new URL("quickChildren.ts", import.meta.url))}`,
  `--import=${new URL("patience.ts", import.meta.url).href}`,
  fileURLToPath(new URL(`../../src/${name}.ts`, import.meta.url)),
  ...args
]
