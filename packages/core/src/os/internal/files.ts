import * as Option from "effect/Option"
import {
  closeSync,
  constants,
  fstatSync,
  linkSync,
  openSync,
  readSync,
  rmSync,
  type Stats,
  writeFileSync
} from "node:fs"
import { open } from "node:fs/promises"
import { dirname, resolve, sep } from "node:path"
import * as LocalMachine from "./localMachine.ts"
import { errorCode } from "../../safeguards/internal/errorText.ts"

/** The result of reading a secret file. */
export type SecretFile =
  | { readonly _tag: "Read"; readonly bytes: Uint8Array }
  | { readonly _tag: "Missing" }
  | { readonly _tag: "Exposed"; readonly mode: string }
  | { readonly _tag: "Failed"; readonly detail: string }

const describeFileError = (error: unknown): string =>
  Option.getOrElse(LocalMachine.shortage(error), () => errorCode(error))

/** Reads a secret file, which other users must not be able to read. Windows has no such modes, so they are not checked there. */
export const readSecret = (path: string): SecretFile => {
  const file = readBounded(path)
  if (file._tag !== "Read") return file
  if (file.isExposed) return { _tag: "Exposed", mode: `0${file.mode.toString(8)}` }
  return { _tag: "Read", bytes: file.bytes }
}

/** Creates a secret file with mode 0600, complete or not at all. If another process creates it first, its file is read. */
export const createSecret = (path: string, text: string, suffix: string): SecretFile => {
  const draft = `${path}.${suffix}`
  try {
    writeNewFile(draft, text)
    linkIntoPlace(draft, path, text)
    return { _tag: "Read", bytes: new TextEncoder().encode(text) }
  } catch (error) {
    if (errorCode(error) === "EEXIST") return readSecret(path)
    return { _tag: "Failed", detail: `it does not exist and cannot be created: ${describeFileError(error)}` }
  } finally {
    try {
      rmSync(draft, { force: true })
    } catch {
      // Ignore this. Without write permission there is no temporary file to remove, and the result already has the
      // error.
    }
  }
}

/** Writes a new file, and removes it if it is incomplete because the disk is full. */
const writeNewFile = (path: string, text: string): void => {
  const file = openSync(path, "wx", 0o600)
  try {
    writeFileSync(file, `${text}\n`)
  } catch (error) {
    rmSync(path)
    throw error
  } finally {
    closeSync(file)
  }
}

/**
 * Puts the temporary file in place with a hard link, which never overwrites a file. Where hard links aren't supported,
 * it writes the file directly, so a reader may briefly see it incomplete.
 */
const linkIntoPlace = (draft: string, path: string, text: string): void => {
  try {
    linkSync(draft, path)
  } catch (error) {
    if (!["EPERM", "ENOTSUP", "EOPNOTSUPP", "ENOSYS"].includes(errorCode(error))) throw error
    writeNewFile(path, text)
  }
}

/** The maximum size of a file that a configuration names. */
const maxFileBytes = 1024 * 1024

const chunkBytes = 16 * 1024

/** The result of reading a file. `mode` is such as 0o644. */
export type BoundedFile =
  | { readonly _tag: "Read"; readonly bytes: Uint8Array; readonly mode: number; readonly isExposed: boolean }
  | { readonly _tag: "Missing" }
  | { readonly _tag: "Failed"; readonly detail: string }

/**
 * Whether other users can access a file. Root may let a group read its files, as PostgreSQL allows, because that is the only way to
 * give a Kubernetes Secret to a pod that isn't root. Always `false` on Windows, which has no such modes.
 */
const isExposed = ({ mode, uid }: Stats): boolean =>
  process.platform !== "win32" && (mode & (uid === 0 ? 0o037 : 0o077)) !== 0

/** Open files without blocking, because a pipe without a writer would hang the process. Windows has no such flag. */
const openFlags = constants.O_RDONLY | (process.platform === "win32" ? 0 : constants.O_NONBLOCK)

const noHome: BoundedFile = { _tag: "Failed", detail: "HOME is not set, and this user has no home directory" }

const irregular = (status: Stats): BoundedFile => ({
  _tag: "Failed",
  detail: status.isDirectory() ? "it is a directory" : "it is a pipe or a device"
})

const bounded = (status: Stats, bytes: Uint8Array): BoundedFile =>
  bytes.length > maxFileBytes
    ? { _tag: "Failed", detail: `it is larger than ${maxFileBytes} bytes` }
    : { _tag: "Read", bytes, mode: status.mode & 0o777, isExposed: isExposed(status) }

const failed = (error: unknown): BoundedFile =>
  errorCode(error) === "ENOENT" ? { _tag: "Missing" } : { _tag: "Failed", detail: describeFileError(error) }

/** Reads a regular file of at most 1 MiB. It never blocks on pipes or devices, but does on a mount that hangs, so only use it at the start. */
export const readBounded = (given: string): BoundedFile => {
  try {
    const path = absolute(given)
    if (isInHome(path)) return noHome
    const file = openSync(path, openFlags)
    try {
      const status = fstatSync(file)
      return status.isFile() ? bounded(status, readUpTo(file, maxFileBytes + 1)) : irregular(status)
    } finally {
      closeSync(file)
    }
  } catch (error) {
    return failed(error)
  }
}

/** Like `readBounded`, but in Node's thread pool, and for a path that is already absolute. It never rejects. */
export const readBoundedAsync = async (path: string): Promise<BoundedFile> => {
  try {
    if (isInHome(path)) return noHome
    const file = await open(path, openFlags)
    try {
      const status = await file.stat()
      if (!status.isFile()) return irregular(status)
      const chunks: Array<Uint8Array> = []
      for (let length = 0; length <= maxFileBytes;) {
        const { buffer, bytesRead } = await file.read(new Uint8Array(chunkBytes), 0, chunkBytes, length)
        if (bytesRead === 0) break
        chunks.push(buffer.subarray(0, bytesRead))
        length += bytesRead
      }
      return bounded(status, Buffer.concat(chunks))
    } finally {
      await file.close()
    }
  } catch (error) {
    return failed(error)
  }
}

const readUpTo = (file: number, limit: number): Uint8Array => {
  const chunks: Array<Uint8Array> = []
  let length = 0
  while (length < limit) {
    const chunk = new Uint8Array(Math.min(chunkBytes, limit - length))
    const count = readSync(file, chunk)
    if (count === 0) break
    chunks.push(chunk.subarray(0, count))
    length += count
  }
  return Buffer.concat(chunks)
}

const isInHome = (path: string): boolean => path.startsWith("~/") || path.startsWith(`~${sep}`)

/**
 * Returns the absolute path. Relative paths are relative to `directory`. `~/` is the home directory; without one it stays, and reading the
 * file fails with that reason.
 */
export const absolute = (path: string, directory = "."): string => {
  if (!isInHome(path)) return resolve(directory, path)
  return Option.match(LocalMachine.home(), { onNone: () => path, onSome: (home) => resolve(home, path.slice(2)) })
}

export const directoryOf = (path: string): string => dirname(path)
