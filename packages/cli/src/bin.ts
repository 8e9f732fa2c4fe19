#!/usr/bin/env node
/**
 * The program `gcluster`. This file also runs on versions of Node.js that are too old, to say so, and imports nothing that they lack.
 * Everything else is loaded here and in the handlers of the commands, so that `--version` and `--help` start quickly.
 */
import { readFileSync } from "node:fs"

const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")) as {
  readonly engines: { readonly node: string }
  readonly version: string
}
const oldest = manifest.engines.node.replace(">=", "")

if (Number.parseInt(process.versions.node) < Number(oldest)) {
  process.stderr.write(
    `gcluster needs Node.js ${oldest} or later, but you are running ${process.version}. Upgrade Node.js and ` +
      "try again.\n"
  )
  process.exitCode = 1
} else {
  const { enableCache } = await import("./internal/compileCache.ts")
  enableCache()
  const { main } = await import("./internal/main.ts")
  main(process.argv.slice(2), manifest.version)
}
