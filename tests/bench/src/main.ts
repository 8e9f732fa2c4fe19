/** The program: `npm run bench -- [--quick] [--only SECTION] [--json]`. */
import { begin } from "@gc/harness/commandLine"
import { help, readArguments } from "./arguments.ts"
import { run } from "./run.ts"

await begin(readArguments(process.argv.slice(2)), help, run)
