/**
 * Decides which results count as failed calls. A typed error counts as an answer, whereas a defect
 * or an interruption counts as a failure.
 */
import * as Exit from "effect/Exit"

export const isFault = (exit: Exit.Exit<unknown, unknown>): boolean =>
  Exit.isFailure(exit) && (Exit.hasDies(exit) || !Exit.hasFails(exit))

/** The tags of a failed exit and of its reasons, in the binary format of `effect/rpc`. */
const tags = { failure: 1, fail: 0, die: 1 } as const

/**
 * Does what `isFault` does, but for an encoded exit whose schema isn't known. The bytes hold a
 * length, a format byte and the exit's tag. A failure continues with the number of its reasons,
 * each of which has a length and a tag.
 */
export const isEncodedFault = (exit: Uint8Array): boolean => {
  let offset = 0
  const readVarint = (): number => {
    let value = 0
    for (let weight = 1, byte = 0x80; byte >= 0x80; weight *= 0x80)
      value += ((byte = exit[offset++] ?? 0) & 0x7f) * weight
    return value
  }
  readVarint()
  if (exit[offset + 1] !== tags.failure) return false
  offset += 2
  readVarint()
  let hasFails = false
  while (offset < exit.length) {
    const length = readVarint()
    if (exit[offset] === tags.die) return true
    hasFails ||= exit[offset] === tags.fail
    offset += length
  }
  return !hasFails
}
