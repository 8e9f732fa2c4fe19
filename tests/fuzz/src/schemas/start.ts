/** Runs `app.ts` with the packages of the last release if `RELEASED` is 1, and otherwise with those of this commit. */
import { releasedFolder } from "@gc/harness/lastRelease"
import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"

if (process.env["RELEASED"] === "1") {
  const parentURL = pathToFileURL(join(releasedFolder, "index.js")).href
  registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier, specifier.startsWith("@gc/") ? { ...context, parentURL } : context)
  })
}

await import("./app.ts")
