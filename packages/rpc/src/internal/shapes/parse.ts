/** Reads a shape that a member has sent, and rejects one that is too large or too deep to compile. */
import * as Schema from "effect/Schema"
import { inflateRawSync } from "node:zlib"
import type { Type } from "./describe.ts"

/** The limit for a shape, in bytes, both before and after decompression. */
export const maxShapeBytes = 1_048_576
/** The limit for the number of types, where a type counts each time that it is used. */
const maxTypes = 65_536
const maxDepth = 128

/** The limit for the strings and keys of a translated value, in characters. Each byte of its frame adds `textPerByte`. */
const maxText = 32 * 1_048_576
const textPerByte = 16

const Parts = Schema.Array(Schema.Int)
const isShape = Schema.is(
  Schema.Array(Schema.Tuple([Schema.String, Schema.optionalKey(Parts), Schema.optionalKey(Schema.Unknown)]))
)

/** Throws the error for a shape that this node can't use. */
export const reject: (why: string) => never = (why) => {
  throw new Error(`the sender uses a different schema, which ${why}; use the same schema on both nodes`)
}

/** Returns the text of a shape. */
export const inflate = (deflated: Uint8Array): string => {
  try {
    return inflateRawSync(deflated, { maxOutputLength: maxShapeBytes }).toString()
  } catch {
    return reject(`has a description that is damaged, or longer than ${maxShapeBytes} bytes`)
  }
}

/** Returns the types of a shape. */
export const parse = (text: string): ReadonlyArray<Type> => {
  const types: unknown = JSON.parse(text)
  if (!isShape(types)) reject("is not a list of types")

  // Compiling visits a type once for each of its uses, and starts anew at each lazy type.
  let size = 0
  const visit = (index: number, depth: number): Type => {
    if (++size > maxTypes) reject(`has more than ${maxTypes} types`)
    if (depth > maxDepth) reject(`is more than ${maxDepth} levels deep`)
    return types[index] ?? reject("refers to a missing type")
  }
  /** Follows the types that only stand for others. A type that consists of itself exceeds the depth. */
  const resolve = (index: number, depth: number): void => {
    const [kind, parts = []] = visit(index, depth)
    if (/^(lazy|union|optional|others)$/.test(kind)) for (const part of parts) resolve(part, depth + 1)
  }
  const roots = new Set(types.length === 0 ? [] : [types.length - 1])
  const walk = (index: number, depth: number): void => {
    const [kind, parts = []] = visit(index, depth)
    if (kind === "lazy") {
      resolve(index, 0)
      return parts.forEach((part) => roots.add(part))
    }
    if (parts.some((part) => part >= index)) reject("refers to a later type")
    for (const part of parts) walk(part, depth + 1)
  }
  for (const root of roots) walk(root, 0)
  return types
}

/**
 * Rejects a value that is far larger than its frame. A frame needn't repeat strings, tags or the names of fields, but
 * its translation may have to.
 */
export const checkSize = (value: unknown, frame: Uint8Array): void => {
  let room = maxText + textPerByte * frame.length
  const count = (each: unknown): void => {
    if (typeof each === "string" || typeof each === "symbol") room -= String(each).length
    else if (typeof each === "bigint") room -= each.toString(16).length
    else if (Array.isArray(each)) each.forEach(count)
    else if (typeof each === "object" && each !== null && !ArrayBuffer.isView(each)) {
      for (const key of Object.keys(each)) {
        room -= key.length
        count(Reflect.get(each, key))
      }
    }
    if (room < 0) reject("makes this value too large to translate")
  }
  count(value)
}
