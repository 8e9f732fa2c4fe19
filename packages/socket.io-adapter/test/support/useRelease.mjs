import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"

/** Makes all later imports of gc's packages load those in the folder of a release. */
export const useRelease = (folder) => {
  const parentURL = pathToFileURL(join(folder, "index.js")).href
  registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier, specifier.startsWith("@gc/") ? { ...context, parentURL } : context)
  })
}
