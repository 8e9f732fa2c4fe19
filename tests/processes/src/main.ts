/** The program: `npm run processes -- [--nodes N] [--only SCENARIO] [--json]`. */
import { begin } from "@gc/harness/commandLine"
import { help, readArguments } from "./arguments.ts"
import { run } from "./run.ts"

await begin(readArguments(process.argv.slice(2)), help, run)
