/** Runs `app.ts` with the packages of the release that `RELEASE` names, if any. */
import { folderOf, type Release } from "@gc/harness/released"
import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"

const release = process.env["RELEASE"] as Release | "" | undefined
if (release !== undefined && release !== "") {
  const parentURL = pathToFileURL(join(folderOf(release), "index.js")).href
  registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier, specifier.startsWith("@gc/") ? { ...context, parentURL } : context)
  })
}

await import("./app.ts")
