/**
 * Lets a discovery read a file, such as a certificate, without getting in the way of the app that runs it.
 *
 * **Gotchas**
 *
 * This module may change in any release.
 *
 * @since 0.8.0
 */
import type * as Effect from "effect/Effect"
import * as FileText from "../options/internal/fileText.ts"
import { readInTurn } from "../os/internal/backgroundReads.ts"

/**
 * The result of reading a file. If that has failed, `detail` says why, and doesn't quote the path.
 *
 * @category models
 * @since 0.8.0
 */
export type Content =
  | { readonly _tag: "Read"; readonly bytes: Uint8Array }
  | { readonly _tag: "Missing" }
  | { readonly _tag: "Failed"; readonly detail: string }

/**
 * Reads a regular file of at most 1 MiB by its absolute path. It never rejects.
 *
 * **Gotchas**
 *
 * A read on a mount that hangs can't be cancelled, and holds one of the four threads that Node.js shares with the app. Each read
 * therefore waits for the one before it. Give your wait a timeout, and don't start another read until this one has finished.
 *
 * @category constructors
 * @since 0.8.0
 */
export const read: (path: string) => Promise<Content> = readInTurn

/**
 * Decodes the content of a file as UTF-8, or as UTF-16 if its byte-order mark says so. Invalid bytes become U+FFFD.
 *
 * @category combinators
 * @since 0.8.0
 */
export const decodeText: (bytes: Uint8Array) => Effect.Effect<string> = FileText.decodeText
