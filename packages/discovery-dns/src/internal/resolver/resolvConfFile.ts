import { errorCode, monotonicMillis } from "@gc/core/LocalMachine"
import * as Effect from "effect/Effect"
import { promises as files } from "node:fs"
import { hostname } from "node:os"
import { ConfigurationUnreadable } from "../../ResolveError.ts"
import { type Configuration, parseResolvConf } from "./resolvConf.ts"

/** The time before a file is checked for changes again, in milliseconds. */
const checkInterval = 1000

/** The maximum number of bytes that are read of a file. */
const maxBytes = 65_536

/** Returns an effect that reads the configuration of a file, and reads it again when the file has changed. */
export const resolvConfFile = (path: string): Effect.Effect<Configuration, ConfigurationUnreadable> => {
  let last: { readonly version: string; readonly configuration: Configuration } | undefined
  let checkedAt = Number.NEGATIVE_INFINITY
  return Effect.gen(function* () {
    const now = yield* monotonicMillis
    if (last !== undefined && now - checkedAt < checkInterval) return last.configuration
    const before = last
    const next = yield* Effect.tryPromise({
      try: async () => {
        const { ino, mtimeMs, size } = await files.stat(path)
        const version = `${ino} ${mtimeMs} ${size} ${hostname()}`
        if (version === before?.version) return before
        return { version, configuration: parseResolvConf(await readStart(path), hostname()) }
      },
      catch: (error) => new ConfigurationUnreadable({ path, code: errorCode(error) })
    })
    last = next
    checkedAt = now
    return next.configuration
  })
}

const readStart = async (path: string): Promise<string> => {
  const file = await files.open(path)
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(maxBytes), 0, maxBytes, 0)
    return buffer.toString("utf8", 0, bytesRead)
  } finally {
    await file.close()
  }
}
