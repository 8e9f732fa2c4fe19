/**
 * Passes the compile cache and `quickStart` on to the processes that an older program starts. The programs must not change, and give
 * their children an environment of their own, so each child would resolve and compile gc again. `pnpm release:check` runs them without this.
 */
import { quickStart } from "@gc/harness/Child"
import childProcess, { type SpawnOptions } from "node:child_process"
import { syncBuiltinESMExports } from "node:module"

const quickened = <Spawn extends (...given: never) => unknown>(spawn: Spawn): Spawn =>
  new Proxy(spawn, {
    apply: (target, self, given: [string, ReadonlyArray<string>, SpawnOptions?]): unknown => {
      const [program, args, options] = given
      if (program !== process.execPath || options?.env === undefined) return Reflect.apply(target, self, given)
      const env = { NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"], ...options.env }
      return Reflect.apply(target, self, [program, [quickStart, ...args], { ...options, env }])
    }
  })

childProcess.spawn = quickened(childProcess.spawn)
childProcess.spawnSync = quickened(childProcess.spawnSync)
syncBuiltinESMExports()
