/**
 * Prints the missing packages of the interop tests in one line: those of Debian, or with "conda" those of conda-forge. "lines" prints the
 * commands that install them.
 */
import { installCommands, missingPrograms, packagesOf, pathWithServers } from "./programs.mjs"

const missing = missingPrograms(pathWithServers(process.env.PATH))
const [kind] = process.argv.slice(2)
process.stdout.write(
  kind === "lines"
    ? installCommands(missing).join("\n")
    : packagesOf(missing, kind === "conda" ? "condaPackage" : "debianPackage").join(" ")
)
