import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import type { ConfigurationError, Problem } from "../../errors/ConfigurationError.ts"
import type { Files } from "../../plugin/Plugin.ts"
import { readOptionFile } from "../../os/internal/backgroundReads.ts"
import { absolute } from "../../os/internal/files.ts"
import { shownPath } from "../../os/internal/pathOrSecret.ts"
import { valuesInvalid } from "./problems.ts"
import { shellPath } from "../../options/internal/shellPath.ts"

/** Formats the mode of a file: `0644`. */
export const modeText = (mode: number): string => `0${mode.toString(8).padStart(3, "0")}`

/** Describes the configuration error for a secret file that other users can read. */
export const exposed = (key: string, path: string, mode: number): Problem => ({
  key,
  value: `${JSON.stringify(path)}, a file that other users can read (mode ${modeText(mode)})`,
  expected: `a file that only its owner can read; run chmod 600 ${shellPath(path)}, and replace the secret if someone else may have seen it`
})

/** Describes the configuration error for a file that can't be read. */
export const unreadableFile = (key: string, path: string, why: string): Problem => ({
  key,
  value: `${JSON.stringify(path)}, which cannot be read (${why})`,
  expected: "the path of a file that this process can read"
})

/** Creates the reader of the files that options name. `source` names the configuration in errors. */
export const makeFiles = (source: string, directory: string | undefined): Files => {
  const refuse = (problem: Problem): Effect.Effect<never, ConfigurationError> =>
    Effect.fail(valuesInvalid(source, [problem]))
  const readWith = (key: string, given: string, secret: boolean): Effect.Effect<Uint8Array, ConfigurationError> =>
    Effect.gen(function* () {
      const path = absolute(given, directory)
      const file = yield* readOptionFile(path)
      switch (file._tag) {
        case "Missing":
          return yield* refuse(unreadableFile(key, shownPath(given, directory), "it does not exist"))
        case "Failed":
          return yield* refuse(unreadableFile(key, shownPath(given, directory), file.detail))
        case "Read":
          return secret && file.isExposed ? yield* refuse(exposed(key, path, file.mode)) : file.bytes
      }
    })
  return {
    resolve: (path) => absolute(path, directory),
    read: (key, path) => readWith(key, path, false),
    readSecret: (key, path) => Effect.map(readWith(key, path, true), (bytes) => Redacted.make(bytes))
  }
}
