/**
 * Effect's JSON codec writes `undefined` as `null`. In a field such as `Schema.optional(Schema.NullOr(…))`, the reader would then take
 * "unchanged" for "cleared". Such a field is left out instead, which every reader of an optional field accepts.
 */
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"
import { peek } from "./foreign.ts"
import { copyWith, type Rewriter, travellingRewriter } from "./schemaTree.ts"

/** Encodes `undefined` as itself, because the JSON codec doesn't convert `Any`. `JSON.stringify` then leaves the field out. */
const leftOut = (): SchemaAST.AST =>
  Schema.decodeTo(Schema.Undefined)(Schema.Any.check(Schema.makeFilter((value) => value === undefined))).ast

/** Returns the alternatives of an encoded type, in the order in which a reader tries them. */
const alternativesOf = (ast: SchemaAST.AST, seen = new Set<SchemaAST.AST>()): ReadonlyArray<SchemaAST.AST> => {
  if (seen.has(ast)) return []
  seen.add(ast)
  const encoded = ast.encoding?.at(-1)?.to
  if (encoded !== undefined) return alternativesOf(encoded, seen)
  if (SchemaAST.isSuspend(ast)) return alternativesOf(ast.thunk(), seen)
  return SchemaAST.isUnion(ast) ? ast.types.flatMap((type) => alternativesOf(type, seen)) : [ast]
}

const isUndefined = ({ _tag }: SchemaAST.AST): boolean => _tag === "Undefined" || _tag === "Void"

const jsonTypes: ReadonlyArray<unknown> = ["effect/schema/Json", "effect/schema/MutableJson"]

const acceptsNull = (ast: SchemaAST.AST): boolean =>
  ast._tag === "Null" || jsonTypes.includes(peek(ast.annotations?.["representation"], "id"))

/** Whether the JSON of `undefined` would be read as `null`. */
const becomesNull = (type: SchemaAST.AST): boolean => {
  const alternatives = alternativesOf(type)
  const index = alternatives.findIndex(isUndefined)
  return index > 0 && alternatives.slice(0, index).some(acceptsNull)
}

/** Replaces `undefined` among the alternatives of a type. What a transformation makes of its own values is up to the app. */
const leavingOut = (ast: SchemaAST.AST): SchemaAST.AST => {
  if (ast.encoding !== undefined) return ast
  if (isUndefined(ast)) return leftOut()
  if (SchemaAST.isSuspend(ast)) return copyWith(ast, { thunk: () => leavingOut(ast.thunk()) })
  return SchemaAST.isUnion(ast) ? copyWith(ast, { types: ast.types.map(leavingOut) }) : ast
}

/** Returns the schema with which to encode values. A field with a default stays as it is, because leaving it out would select that. */
export const withoutAmbiguousNulls: Rewriter = travellingRewriter((node, original) => {
  if (!(node instanceof SchemaAST.PropertySignature)) return node
  const { name, type } = node
  const mayBeLeftOut = SchemaAST.isOptional(type) && type.context?.constructorDefault === undefined
  const isAmbiguous = mayBeLeftOut && becomesNull((original as SchemaAST.PropertySignature).type)
  return isAmbiguous ? new SchemaAST.PropertySignature(name, leavingOut(type)) : node
})
