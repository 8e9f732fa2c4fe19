/**
 * Makes a process load gc and Effect with less CPU. The long and interop tests start thousands of processes, and each
 * resolves about 3,000 imports, for which Node reads the file system and parses a manifest every time. vitest preloads
 * this module, and `node` of `Child.ts` passes it on. The benchmark and the demo run without it.
 */
import { flushCompileCache, registerHooks, type ResolveFnOutput } from "node:module"

/** Matches the folders that contain only ES modules, whose relative imports name their files exactly. */
const library = /^.*\/(?:packages\/[^/]+\/src|node_modules\/(?:effect|@effect\/[^/]+)\/dist)\//

const resolved = new Map<string, ResolveFnOutput>()

registerHooks({
  resolve: (specifier, context, next): ResolveFnOutput => {
    const folder = library.exec(context.parentURL ?? "")?.[0]
    if (folder === undefined || !context.conditions.includes("import")) return next(specifier, context)
    if (specifier.startsWith(".")) {
      const extension = /\.[jt]s$/.exec(specifier)?.[0]
      if (extension === undefined) return next(specifier, context)
      const format = extension === ".ts" ? "module-typescript" : "module"
      return { url: new URL(specifier, context.parentURL).href, format, shortCircuit: true }
    }
    const key = folder + specifier
    const result = resolved.get(key) ?? { ...next(specifier, context), shortCircuit: true }
    resolved.set(key, result)
    return result
  }
})

// Node writes its compile cache on exit, but most of these processes are killed.
setTimeout(flushCompileCache, 2_000).unref()
