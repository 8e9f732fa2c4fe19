/** Data that nodes stored in a server. */
import * as Redis from "@gc/harness/redis"
import * as Effect from "effect/Effect"
import { execFileSync } from "node:child_process"

const folderOfData = new URL("../data/", import.meta.url)

/** The stored data of a release, which is named after its commit. */
export const dataOf = (commit: string): URL => new URL(`${commit}/`, folderOfData)

/** A Redis server, which stops when the scope closes. */
export const redis = Effect.gen(function* () {
  const { port, url } = yield* Redis.redis()
  return {
    url,
    /** Runs a command, and returns the lines of its reply. */
    command: (...args: ReadonlyArray<string>) =>
      Effect.sync(() =>
        execFileSync("redis-cli", ["-p", `${port}`, ...args], { encoding: "utf8" })
          .trimEnd()
          .split("\n")
      )
  }
})
