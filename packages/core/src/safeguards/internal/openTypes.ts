/**
 * Guards the types of a schema that accept any value, where Effect would change a value before gc writes it.
 *
 * `SchemaBinary` passes the values of `Unknown`, `Any` and `ObjectKeyword` to `JSON.stringify`. Effect's JSON codec checks `Unknown` and
 * leaves `Any` to gc, but copies the fields of an `ObjectKeyword`. These types get a check for what JSON would lose.
 */
import { memoize } from "effect/Function"
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"
import { findLoss, JsonLoss, lossOf } from "./jsonLoss.ts"

/** The properties through which a type or a field refers to other types. */
const edges = /^(types?|typeParameters|elements|rest|propertySignatures|indexSignatures|to)$/

/** Returns the parts of a type, a field or a list of those, with their keys. Of a type with transformations, only the encoded side travels. */
const partsOf = (node: object): ReadonlyArray<readonly [key: string, part: object]> => {
  if (SchemaAST.isAST(node) && node.encoding !== undefined) return [["encoding", node.encoding]]
  const parts = Object.entries(node).filter(([key, part]) => part && (Array.isArray(node) || edges.test(key)))
  return Array.isArray(node) && node[0] instanceof SchemaAST.Link ? parts.slice(-1) : parts
}

const isOneOf = (node: object, tags: ReadonlyArray<string>): node is SchemaAST.AST =>
  SchemaAST.isAST(node) && node.encoding === undefined && tags.includes(node._tag)

const isLazy = (node: object): node is SchemaAST.Suspend => isOneOf(node, ["Suspend"])

/** Returns a function that adds a check to the types with these tags. It only copies what leads to such a type or to a lazy one. */
const guarding = (tags: ReadonlyArray<string>, check: (value: unknown) => string | undefined) => {
  const filter = Schema.makeFilter(check)
  const rewrite: (node: object) => object = memoize((node: object): object => {
    const changes: Record<string, unknown> = {}
    for (const [key, part] of partsOf(node)) if (rewrite(part) !== part) changes[key] = rewrite(part)
    if (isLazy(node)) changes["thunk"] = () => rewrite(node.thunk())
    if (isOneOf(node, tags)) changes["checks"] = [...(node.checks ?? []), filter]
    if (Object.keys(changes).length === 0) return node
    const blank: object = Array.isArray(node) ? [] : Object.create(Object.getPrototypeOf(node))
    return Object.assign(blank, node, changes)
  })
  return <S extends Schema.Top>(schema: S): S => {
    const ast = rewrite(schema.ast) as SchemaAST.AST
    return ast === schema.ast ? schema : Schema.make<S>(ast)
  }
}

const openTags = ["Unknown", "Any", "ObjectKeyword"]

const hasOpenType = (node: object, seen: Set<object>): boolean => {
  if (seen.has(node)) return false
  seen.add(node)
  if (isLazy(node)) return hasOpenType(node.thunk(), seen)
  return isOneOf(node, openTags) || partsOf(node).some(([, part]) => hasOpenType(part, seen))
}

const guardOpenTypes = guarding(openTags, findLoss)

/** Returns the schema with which to write values with `SchemaBinary`. It is the same schema if that has no type that accepts any value. */
export const guardedForBinary = (schema: Schema.Top): Schema.Top =>
  hasOpenType(schema.ast, new Set()) ? guardOpenTypes(schema) : schema

const guardObjects = guarding(["ObjectKeyword"], (value) => {
  const why = lossOf(value, false)
  // If the check only failed, a union would try a later member, whose JSON the reader would take for a plain object.
  if (why !== undefined) throw new JsonLoss(`JSON ${why}`)
  return undefined
})

/** Works like `Schema.toCodecJson`, but the codec rejects an object whose content it would lose. */
export const jsonCodecOf = <S extends Schema.Top>(schema: S): Schema.toCodecJson<S> =>
  Schema.toCodecJson(guardObjects(schema))
