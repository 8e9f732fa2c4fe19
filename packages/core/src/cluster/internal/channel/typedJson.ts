import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"
import { copyOfError, Oversize } from "../../../safeguards/internal/foreign.ts"
import { encodedJsonCodec } from "../../../safeguards/internal/jsonCodec.ts"
import { JsonLoss, jsonWithin } from "../../../safeguards/internal/jsonLoss.ts"

/**
 * Converts the values that JSON lacks, such as dates and bigints, with Effect's JSON codec of the schema (GC/1 section 4.6).
 *
 * The conversion works on the encoded side of the schema. A value that plain JSON keeps is not converted, so that apps without a schema read it.
 */
export interface JsonConversion {
  /** Returns the JSON of a value, with a leading space if it is converted. */
  readonly stringify: (value: unknown) => Effect.Effect<string | Oversize, { readonly message: string }>
  /**
   * Restores a value from parsed JSON. `isMarked` says whether the text began with the space that marks converted JSON.
   * Apps without a schema send dates without that space.
   */
  readonly restore: (parsed: unknown, isMarked: boolean) => Effect.Effect<unknown, Schema.SchemaError>
}

/** The first byte of converted JSON: a space, which every parser skips. */
export const convertedPrefix = 32

/** Returns the conversion of a schema, or `undefined` if JSON has all of its types. */
export const jsonConversion = (
  schema: Schema.Codec<unknown, unknown>,
  limit = Infinity
): JsonConversion | undefined => {
  const encoded = Schema.toEncoded(schema)
  if (!hasNonJsonTypes(encoded.ast)) return undefined
  const matches = Schema.is(encoded)
  const { decode, encode } = encodedJsonCodec(schema)
  /** Returns the plain JSON of a value, if the schema accepts it. */
  const plainText = (value: unknown): string | Oversize | undefined => {
    try {
      const text = jsonWithin(value, limit)
      return typeof text !== "string" || matches(JSON.parse(text)) ? text : undefined
    } catch {
      return undefined
    }
  }
  return {
    stringify: (value) => {
      const text = isPlain(value) ? plainText(value) : undefined
      if (text !== undefined) return Effect.succeed(text)
      return Effect.matchEffect(encode(value), {
        onSuccess: (json) => {
          try {
            const converted = jsonWithin(json, limit)
            return Effect.succeed(converted instanceof Oversize ? converted : ` ${converted ?? null}`)
          } catch (problem) {
            return Effect.fail(JsonLoss.is(problem) ? problem : copyOfError(problem))
          }
        },
        // Effect's JSON codec rejects a class instance inside a `Schema.declare`. Plain JSON can still call its `toJSON`.
        onFailure: (error) => {
          const other = plainText(value)
          return other === undefined ? Effect.fail(error) : Effect.succeed(other)
        }
      })
    },
    restore: (parsed, isMarked) => (!isMarked && matches(parsed) ? Effect.succeed(parsed) : decode(parsed))
  }
}

/**
 * Whether a value consists of arrays, plain objects and primitives other than symbols, which JSON leaves out. It runs no getter, because
 * JSON has to get their first results.
 */
const isPlain = (value: unknown): boolean => {
  const parts = new Set([value])
  for (const part of parts) {
    if (typeof part === "symbol") return false
    if (typeof part !== "object" || part === null) continue
    if (!Array.isArray(part) && Object.getPrototypeOf(part) !== Object.prototype) return false
    for (const key of Object.keys(part)) {
      const inner: unknown = Object.getOwnPropertyDescriptor(part, key)?.value
      if (typeof inner === "object" || typeof inner === "symbol") parts.add(inner)
    }
  }
  return true
}

/** The maximum number of schema nodes to read. A recursive schema can create new ones without end. */
const maxNodes = 65_536

/** Whether a schema has a type that JSON lacks. */
const hasNonJsonTypes = (root: SchemaAST.AST): boolean => {
  const nodes = new Set([root])
  for (const ast of nodes) {
    const parts = childSchemas(ast)
    if (parts === undefined || nodes.size > maxNodes) return true
    for (const part of parts) nodes.add(part)
  }
  return false
}

/** Returns the schemas inside a schema, or `undefined` if JSON lacks its type. */
const childSchemas = (ast: SchemaAST.AST): ReadonlyArray<SchemaAST.AST> | undefined => {
  switch (ast._tag) {
    case "BigInt":
    case "Symbol":
    case "UniqueSymbol":
    case "Undefined":
    case "Void":
      return undefined
    case "Literal":
      return typeof ast.literal === "bigint" ? undefined : []
    case "Declaration": {
      // Without a codec, as in `Schema.declare`, or with an empty one, as in `Schema.Json`, the value is sent as it is.
      const hasCodec = (ast.annotations?.["toCodecJson"] ?? ast.annotations?.["toCodec"]) !== undefined
      return hasCodec && Schema.toCodecJson(Schema.make(ast)).ast.encoding !== undefined ? undefined : []
    }
    case "Arrays":
      return [...ast.elements, ...ast.rest]
    case "Objects":
      return [...ast.propertySignatures, ...ast.indexSignatures].flatMap(({ type }) =>
        SchemaAST.isOptional(type) ? withoutUndefined(type) : [type]
      )
    case "Union":
      return ast.types
    case "Suspend":
      try {
        return [ast.thunk()]
      } catch {
        // The module of the schema is not loaded yet, so the schema may have any type.
        return undefined
      }
    default:
      return []
  }
}

/**
 * Returns the types of an optional field apart from `undefined`, which needs no conversion because JSON omits the
 * field.
 */
const withoutUndefined = (ast: SchemaAST.AST): ReadonlyArray<SchemaAST.AST> =>
  SchemaAST.isUnion(ast) ? ast.types.flatMap(withoutUndefined) : SchemaAST.isUndefined(ast) ? [] : [ast]
