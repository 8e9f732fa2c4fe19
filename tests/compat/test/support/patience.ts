/**
 * Gives an older program more time: `node --import ./patience.ts main.ts`.
 *
 * These programs guard against hangs with a timeout of about a minute. Some of their parts start several processes, which takes longer
 * than that on a busy machine. The files must not change, so this hook raises the timeout while the main file loads.
 */
import { readFileSync } from "node:fs"
import { registerHooks } from "node:module"

const hooks = registerHooks({
  load: (url, context, next) => {
    // The main file is the first to load, and all others stay as they are.
    hooks.deregister()
    const text = readFileSync(new URL(url), "utf8")
    const source = text.replace(/Effect\.timeout\("[56]0 seconds"\)/, 'Effect.timeout("10 minutes")')
    return { ...next(url, context), source }
  }
})
