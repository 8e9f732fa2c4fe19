/**
 * Lets two versions of an app read each other's values (GC/1 section 11.5).
 *
 * `SchemaBinary` doesn't say which types it has written, so another schema may read its bytes as a different value.
 * Each value therefore begins with the ID of a **shape**, which describes the encoded side of its schema.
 * `exchange.ts` gets the shape itself to the reader, and `store.ts` keeps it there.
 *
 * - A reader with the same shape decodes the frame as it is.
 * - Any other reader decodes the frame with the sender's shape, and encodes the value again in its own. If the value
 *   doesn't fit as it is, it passes through the JSON codecs. Either way, the app's own schema runs once, afterwards.
 * - A value that only fits into `maxMessageSize` without its stamps travels as a frame, which `bare` cuts out.
 */
import { errorMessage } from "@gc/core/unstable/Safeguards"
import * as Exit from "effect/Exit"
import { flow } from "effect/Function"
import * as Schema from "effect/Schema"
import * as SchemaIssue from "effect/SchemaIssue"
import { deflateRawSync } from "node:zlib"
import { binary } from "../serialization.ts"
import { build } from "./build.ts"
import { describe, type Description, type Type, unnamedCheck } from "./describe.ts"
import { frameOf, idAt, isStampAt, stampLength, stamps, writeStamp } from "./stamps.ts"
import { checkSize, inflate, parse, reject } from "./parse.ts"
import { addOwnShape, findShape, keptShape } from "./store.ts"

type Convert = (bytes: Uint8Array) => Uint8Array
type Types = ReadonlyArray<Type>

/** The conversions for one purpose, by the ID of the shape that they read. */
type Conversions = Map<string, Convert>

/**
 * The limit for the translations into one of the app's shapes, which members can fill. A limit for the whole process would
 * make a large app compile on nearly every call.
 */
const maxTranslations = 32

const toBare: Conversions = new Map()
/** The translations into the app's shapes, by ID. All schemas with the same shape share them, and keep them alive. */
const toOwn = new Map<string, WeakRef<Conversions>>()

/** Returns the conversion of the frames that have a shape. It is compiled once, even if that fails. */
const conversionOf = (id: string, conversions: Conversions, own: Types, compile: (types: Types) => Convert) => {
  let convert = conversions.get(id)
  if (convert !== undefined) return convert
  const shape = findShape(id) ?? reject("was not described, because the message had no room left for that")
  try {
    // Another runtime may compress the same text differently, which gives the shape another ID.
    const text = inflate(shape.deflated)
    convert = text === JSON.stringify(own) ? unchanged : compile(parse(text))
  } catch (problem) {
    const message = errorMessage(problem).slice(0, 256)
    convert = () => {
      throw new Error(message)
    }
  }
  conversions.set(id, convert)
  return convert
}

const unchanged: Convert = (frame) => frame

/** Removes the stamp from a value that this node has encoded, and from the values nested in it. */
export const bare: Convert = (value) => {
  if (!isStampAt(stamps.value, value, 0)) return value
  const id = idAt(value, 0)
  if (keptShape(id)?.hasNested !== true) return frameOf(value)
  const convert = conversionOf(id, toBare, [], (types) => {
    const codec = binary(build(types, new Map(), { onNested: bare }))
    const decode = Schema.decodeSync(codec)
    const encode = Schema.encodeSync(codec)
    return (frame) => encode(decode(frame))
  })
  return convert(frameOf(value))
}

/** Returns a value as it can be sent. It loses its stamps if they don't fit into `room` bytes. */
export const sendable = (value: Uint8Array, room: number): Uint8Array => (value.length <= room ? value : bare(value))

const hasSymbols = (types: Types): boolean => types.some(([kind]) => kind === "symbol")

const translation = (types: Types, own: Description): Convert => {
  // An app that assigns field IDs may rename its fields, which only the rules of `SchemaBinary` allow.
  if (types.length === 0) return unchanged
  // Decoding would register any symbol that a member names, and those are never freed.
  if (hasSymbols(types) && !hasSymbols(own.types)) reject("has symbols")
  const sharedRules = new Map([...own.keyRules].filter(([name]) => !name.includes(unnamedCheck)))
  const theirs = build(types, sharedRules, { jsonOrder: "declared" })
  const ours = build(own.types, own.keyRules, { jsonOrder: "declared" })
  const decode = Schema.decodeSync(binary(theirs))
  const encode = Schema.encodeSync(binary(ours))
  // Most changes never need the JSON codecs, so compile them on first use.
  let throughJson: ((value: unknown) => unknown) | undefined
  const fit = Schema.decodeExit(ours)
  return (frame) => {
    const value = decode(frame)
    checkSize(value, frame)
    const fitted = fit(value)
    if (Exit.isSuccess(fitted)) return encode(fitted.value)
    // Every value is JSON on this path, so a union has to try JSON last, or no struct would get its dates back.
    throughJson ??= flow(
      Schema.encodeSync(Schema.toCodecJson(theirs)),
      Schema.decodeSync(Schema.toCodecJson(build(own.types, own.keyRules)))
    )
    return encode(throughJson(value))
  }
}

/** Converts between the frames of one schema and the values that travel. */
export interface Shaping {
  /** Puts the schema's stamp in front of one of its frames. */
  readonly wrap: Convert
  /** Turns a value of any shape into a frame of the schema. */
  readonly unwrap: (value: Uint8Array) => Exit.Exit<Uint8Array, SchemaIssue.Issue>
}

export const shapingOf = (schema: Schema.Constraint): Shaping => {
  const own = describe(schema)
  const hasNested = own.types.some(([kind]) => kind === "nested")
  const id = addOwnShape({ deflated: new Uint8Array(deflateRawSync(JSON.stringify(own.types))), hasNested })
  const stamp = writeStamp(stamps.value, id)
  // Schemas with the same shape may still have different rules for their keys, so those can't share their translations.
  const translations: Conversions = toOwn.get(id)?.deref() ?? new Map()
  if (own.keyRules.size === 0) toOwn.set(id, new WeakRef(translations))
  const isOwn = (value: Uint8Array): boolean => {
    for (let index = 0; index < stampLength; index++) if (value[index] !== stamp[index]) return false
    return true
  }
  return {
    wrap: (frame) => {
      const value = Buffer.allocUnsafe(stampLength + frame.length)
      value.set(stamp)
      value.set(frame, stampLength)
      return value
    },
    unwrap: (value) => {
      if (isOwn(value) || !isStampAt(stamps.value, value, 0) || own.types.length === 0)
        return Exit.succeed(frameOf(value))
      try {
        const convert = conversionOf(idAt(value, 0), translations, own.types, (types) => translation(types, own))
        if (translations.size > maxTranslations) translations.delete(translations.keys().next().value as string)
        return Exit.succeed(convert(frameOf(value)))
      } catch (problem) {
        const message = errorMessage(problem)
        return Exit.fail(Schema.isSchemaError(problem) ? problem.issue : new SchemaIssue.InvalidValue({ message }))
      }
    }
  }
}
