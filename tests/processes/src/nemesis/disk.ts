import { run } from "@gc/harness/commands"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { spawnSync } from "node:child_process"
import { appendFileSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs"
import { join } from "node:path"

const size = 32 << 20

/** Mounts a small disk in memory until the scope closes. The logs on it move to the folder `logs`. */
export const makeDisk = Effect.fnUntraced(function* (logs: string) {
  const path = yield* folder
  const ballast = join(path, "ballast")
  const unmount = () => void spawnSync("umount", ["--lazy", path])
  const moveLogs = () => {
    for (const name of readdirSync(path).filter((each) => each.endsWith(".log"))) {
      appendFileSync(join(logs, name), readFileSync(join(path, name)))
      truncateSync(join(path, name))
    }
  }
  yield* Effect.acquireRelease(
    Effect.map(run("mount", ["-t", "tmpfs", "-o", `size=${size},mode=755`, "gc-nemesis", path]), () =>
      process.on("exit", unmount)
    ),
    () =>
      Effect.sync(() => {
        moveLogs()
        unmount()
        process.off("exit", unmount)
      })
  )
  return {
    path,
    fill: Effect.sync(() => {
      // An empty log has no room left in its last page.
      moveLogs()
      try {
        writeFileSync(ballast, Buffer.alloc(size))
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error
      }
    }),
    free: Effect.sync(() => rmSync(ballast))
  }
})
