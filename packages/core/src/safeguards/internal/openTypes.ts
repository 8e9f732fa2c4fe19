/**
 * Guards the types of a schema that accept any value, where Effect would change a value before gc writes it.
 *
 * `SchemaBinary` passes the values of `Unknown`, `Any` and `ObjectKeyword` to `JSON.stringify`. They get a check for what JSON
 * would lose. Effect's JSON codec leaves `Any` to gc, but rejects even a `Date` inside the other two, which are therefore treated like `Any`.
 */
import * as Exit from "effect/Exit"
import * as Predicate from "effect/Predicate"
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"
import { peek } from "./foreign.ts"
import { findLoss, JsonLoss, jsonWithin, lossOf } from "./jsonLoss.ts"
import { copyWith, isLazy, isOneOf, travellingParts, travellingRewriter } from "./schemaTree.ts"

const withCheck = (ast: SchemaAST.AST, check: SchemaAST.Check<unknown>): SchemaAST.AST =>
  copyWith(ast, { checks: [...(ast.checks ?? []), check] })

const openTags = ["Unknown", "Any", "ObjectKeyword"]

const hasOpenType = (node: object, seen: Set<object>): boolean => {
  if (seen.has(node)) return false
  seen.add(node)
  if (isLazy(node)) return hasOpenType(node.thunk(), seen)
  return isOneOf(node, openTags) || travellingParts(node).some(([, part]) => hasOpenType(part, seen))
}

const hasNoLoss = Schema.makeFilter(findLoss)

const guardOpenTypes = travellingRewriter((node) => (isOneOf(node, openTags) ? withCheck(node, hasNoLoss) : node))

/** Returns `true` only if JSON keeps all the parts of a value that belong to open types. */
type Screen = (value: unknown) => boolean

/** Returns the screen for a value that has one of these types. */
const screenOfAll = (types: ReadonlyArray<SchemaAST.AST>): Screen => {
  const screens = types.filter((type) => hasOpenType(type, new Set())).map(screenOf)
  return (value) => screens.every((screen) => screen(value))
}

const screenOfFields = ({ indexSignatures, propertySignatures }: SchemaAST.Objects): Screen => {
  const fields = propertySignatures
    .filter(({ type }) => hasOpenType(type, new Set()))
    .map(({ name, type }) => ({ name, screen: screenOf(type) }))
  const screenNamed: Screen = (value) => fields.every(({ name, screen }) => screen(peek(value, name)))
  if (indexSignatures.length === 0) return screenNamed
  const screenOther = screenOfAll(indexSignatures.map(({ type }) => type))
  // In a union, the value can also be a long string or bytes, whose keys would take long to list.
  return (value) =>
    Predicate.isObject(value) &&
    !ArrayBuffer.isView(value) &&
    screenNamed(value) &&
    Reflect.ownKeys(value).every((name) => screenOther(peek(value, name)))
}

/**
 * Returns a quick test for the values that don't need the guarded schema. Any check makes `SchemaBinary` validate the whole value
 * before writing it, whereas this test only visits the open types. It gives up at a transformation, a class or a lazy type.
 */
const screenOf = (ast: SchemaAST.AST): Screen => {
  if (ast.encoding !== undefined) return () => false
  if (openTags.includes(ast._tag)) return (value) => findLoss(value) === undefined
  if (ast._tag === "Objects") return screenOfFields(ast)
  if (ast._tag === "Union") return screenOfAll(ast.types)
  if (ast._tag === "Arrays") {
    const screenItem = screenOfAll([...ast.elements, ...ast.rest])
    return (value) => !Array.isArray(value) || value.every(screenItem)
  }
  if (ast._tag === "Declaration" && peek(ast.annotations?.["representation"], "id") === "effect/schema/Exit") {
    const screenSuccess = screenOfAll(ast.typeParameters.slice(0, 1))
    return (value) => Exit.isExit(value) && Exit.isSuccess(value) && screenSuccess(value.value)
  }
  return () => false
}

/** How to write values with `SchemaBinary`: with the `guarded` schema, unless they pass the quick test `isKept`. */
interface BinaryGuard {
  readonly guarded: Schema.Top
  readonly isKept: Screen
}

/** Returns the guard of a schema, or `undefined` if it has no type that accepts any value. */
export const binaryGuardOf = (schema: Schema.Top): BinaryGuard | undefined =>
  hasOpenType(schema.ast, new Set()) ? { guarded: guardOpenTypes(schema), isKept: screenOf(schema.ast) } : undefined

/** Rejects a value whose content JSON would lose, so that a union tries its later members. `jsonWithin` looks at its parts. */
const isKept = Schema.makeFilter((value: unknown) => {
  const why =
    typeof value === "bigint" ? "cannot represent a bigint" : lossOf(value, Predicate.isFunction(peek(value, "toJSON")))
  return why && `JSON ${why}`
})

const isKeptObject = Schema.makeFilter((value: unknown) => {
  if (!Predicate.isObjectKeyword(value)) return "Expected an object"
  const why = lossOf(value, false)
  // If the check only failed, a union would try a later member, whose JSON the reader would take for a plain object.
  if (why !== undefined) throw new JsonLoss(`JSON ${why}`)
  return typeof peek(value, "toJSON") === "function" ? "Expected an object without a toJSON method" : undefined
})

const isDefined = Schema.makeFilter((value: unknown) =>
  value === undefined ? "JSON would leave out this required field, because it is undefined" : undefined
)

const requireField = (node: object): object =>
  node instanceof SchemaAST.PropertySignature && !SchemaAST.isOptional(node.type) && isOneOf(node.type, openTags)
    ? new SchemaAST.PropertySignature(node.name, withCheck(node.type, isDefined))
    : node

/** Returns a schema that rejects `undefined` in a required field of an open type. */
export const guardedForPlainJson = travellingRewriter(requireField)

const checksForJson: Readonly<Record<string, SchemaAST.Check<unknown>>> = {
  Unknown: isKept,
  ObjectKeyword: isKeptObject
}

/** How many bytes or parts of a value the next two checks look at. */
const maxTried = 1024 * 1024

const isWritable = Schema.makeFilter((value: unknown) => {
  try {
    return void jsonWithin(value, maxTried)
  } catch (problem) {
    return JsonLoss.is(problem) ? problem.message : "JSON cannot represent this value"
  }
})

/** The reader takes the JSON of every object for `ObjectKeyword`, so a later member can't restore a date in it. */
const hasNoToJson = Schema.makeFilter((value: unknown) => {
  const parts = new Set([value])
  for (const part of parts) {
    if (!Predicate.isObjectKeyword(part) || ArrayBuffer.isView(part) || parts.size > maxTried) continue
    if (Predicate.isFunction(peek(part, "toJSON")))
      throw new JsonLoss(
        "JSON would change a part of this object, because its union lists ObjectKeyword too early; move that to the end"
      )
    for (const inner of Object.values(part)) parts.add(inner)
  }
  return undefined
})

const isEmptyType = ({ _tag }: SchemaAST.AST): boolean => _tag === "Null" || _tag === "Undefined"

const hasParts = ({ _tag }: SchemaAST.AST): boolean => ["Arrays", "Objects", "Suspend", "Union"].includes(_tag)

/** Lets an open member of a union look at all parts of a value, if a later member may be meant for those that JSON would change. */
const passingOn = (union: SchemaAST.AST): SchemaAST.AST => {
  if (!SchemaAST.isUnion(union)) return union
  const types = union.types.map((type, index) => {
    const check = type.checks?.at(-1)
    if (check === isKept && !union.types.slice(index + 1).every(isEmptyType)) return withCheck(type, isWritable)
    return check === isKeptObject && union.types.slice(index + 1).some(hasParts) ? withCheck(type, hasNoToJson) : type
  })
  return types.every((type, index) => type === union.types[index]) ? union : copyWith(union, { types })
}

/** Returns the schema to pass to `Schema.toCodecJson`, in which `Any` stands in for the other open types. */
export const guardedForJson = travellingRewriter((node) => {
  if (isOneOf(node, ["Union"])) return passingOn(node)
  const check = isOneOf(node, openTags) ? checksForJson[node._tag] : undefined
  return check === undefined ? requireField(node) : withCheck(copyWith(Schema.Any.ast, { ...node, _tag: "Any" }), check)
})
