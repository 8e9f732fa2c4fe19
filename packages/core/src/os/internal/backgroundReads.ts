import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { type BoundedFile, readBounded, readBoundedAsync } from "./files.ts"

/** Set this for every read after the start. Reads at the start are synchronous, so that they don't wait for a read that hangs. */
export const ReadsInBackground = Context.Reference<boolean>("@gc/core/ReadsInBackground", { defaultValue: () => false })

/** A read on a mount that hangs can't be cancelled, and holds one of Node's four threads. Each read therefore waits for the one before. */
let lastRead: Promise<unknown> = Promise.resolve()

/** Reads a regular file of at most 1 MiB by its absolute path, once the earlier reads have finished. It never rejects. */
export const readInTurn = (path: string): Promise<BoundedFile> => {
  const read = lastRead.then(() => readBoundedAsync(path))
  // Don't keep the result, which may be a private key.
  lastRead = read.then(() => {})
  return read
}

/** Reads a file that an option names. */
export const readOptionFile = (path: string): Effect.Effect<BoundedFile> =>
  Effect.flatMap(ReadsInBackground, (isInBackground) =>
    isInBackground ? Effect.promise(() => readInTurn(path)) : Effect.succeed(readBounded(path))
  )
