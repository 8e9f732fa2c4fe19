/**
 * Hooks for `node --import`: the sources of the benchmark import packages from the folder `?home=`, which contains gc as published. So gc
 * and the rivals share one `effect`.
 */
import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"

const sources = new URL("../", import.meta.url).href
const home = new URL(import.meta.url).searchParams.get("home") ?? ""
const parentURL = pathToFileURL(join(home, "package.json")).href

registerHooks({
  resolve: (specifier, context, next) => {
    const bare = !specifier.startsWith(".") && !specifier.includes(":")
    const own = context.parentURL?.startsWith(sources) === true
    return next(specifier, bare && own ? { ...context, parentURL } : context)
  }
})
