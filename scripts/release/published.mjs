/**
 * Lets programs import the published form of packages that are one build, instead of their sources:
 * `node --import ./scripts/release/published.mjs program.js`.
 */
import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { root } from "../shared/bootstrap.mjs"
import { isOneBuild, packages } from "../shared/sources.mjs"

const targets = new Map(
  packages()
    .filter(({ manifest }) => isOneBuild(manifest))
    .flatMap(({ folder, manifest }) =>
      Object.entries(manifest.publishConfig.exports).map(([entry, target]) => [
        `${manifest.name}${entry.slice(1)}`,
        (conditions) => {
          const { default: file } = (conditions.includes("require") ? target.require : target.import) ?? target
          return pathToFileURL(join(root, folder, file ?? target)).href
        }
      ])
    )
)

registerHooks({
  resolve: (specifier, context, next) => {
    const target = targets.get(specifier)
    return target === undefined ? next(specifier, context) : { url: target(context.conditions), shortCircuit: true }
  }
})
