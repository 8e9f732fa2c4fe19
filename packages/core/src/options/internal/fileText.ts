import * as Effect from "effect/Effect"

/**
 * Decodes the content of a file as UTF-8, or as UTF-16 if its byte-order mark says so. Invalid bytes become U+FFFD, which
 * the caller has to refuse wherever it matters. The decoder is slow to load, so an app that reads no file never loads it.
 */
export const decodeText = (bytes: Uint8Array): Effect.Effect<string> =>
  Effect.promise(async () => (await import("@exodus/bytes/encoding-lite.js")).legacyHookDecode(bytes))
