/** Makes a process import the packages of the last release in place of this commit's. `asReleased` of `lastRelease.ts` preloads it. */
import { createRequire, registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { releasedFolder } from "./lastRelease.ts"

const parentURL = pathToFileURL(join(releasedFolder, "index.js")).href

registerHooks({
  resolve: (specifier, context, next) => {
    const isReleased = specifier.startsWith("@gc/") && !specifier.startsWith("@gc/harness/")
    if (!isReleased || context.parentURL === parentURL) return next(specifier, context)
    // `require` ignores a changed parent.
    if (context.conditions.includes("require")) return next(createRequire(parentURL).resolve(specifier), context)
    return next(specifier, { ...context, parentURL })
  }
})
