/**
 * Keeps a record, or a struct without tags, from taking the values of the other members of its union.
 *
 * `SchemaBinary` tries such a member last. But once a schema has a check or a transformation anywhere, Effect also parses its
 * values, and takes the first member that accepts them. An unrelated field could thus turn `Some(1)` into `{ value: 1 }`.
 * The order of the members has no effect on the binary layout.
 *
 * This protects bytes, dates, options, collections and tagged structs or classes, while gc encodes and decodes them. It doesn't
 * protect a type that travels as a string or a number, such as `URL` or `DateFromString`. Nor does it apply in Effect's
 * constructors, such as the one that builds a payload, so users still have to put a record last.
 */
import { memoize } from "effect/Function"
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"
import { isNative } from "./shapes/describe.ts"

type AST = SchemaAST.AST

const isTag = ({ type }: SchemaAST.PropertySignature): boolean =>
  (type._tag === "Literal" || type._tag === "UniqueSymbol") && !SchemaAST.isOptional(type)

const isLoose = (ast: AST): boolean => ast._tag === "Objects" && !ast.propertySignatures.some(isTag)

/** Whether a member only accepts objects of its own type, both before and after encoding, so that it can be tried earlier. */
const isSpecific = (ast: AST): boolean => {
  if (ast._tag !== "Declaration") return ast._tag === "Objects" && ast.encoding === undefined && !isLoose(ast)
  if (ast.encoding !== undefined) return isSpecific(SchemaAST.toEncoded(ast))
  return ast.typeParameters.length > 0 || isNative(ast)
}

/** Returns the members of a union and its inner unions in a safe order, or `undefined` if they already have one. */
const reordered = (union: SchemaAST.Union): ReadonlyArray<AST> | undefined => {
  // What was lazy has to stay so, because it may contain this union.
  const seen = new Map<AST, AST>()
  const flatten = (ast: AST, isLazy: boolean): ReadonlyArray<AST> => {
    if (seen.has(ast)) return []
    seen.set(ast, isLazy ? new SchemaAST.Suspend(() => ast) : ast)
    if (ast.checks !== undefined || ast.encoding !== undefined) return [ast]
    if (ast._tag === "Suspend") return flatten(ast.thunk(), true)
    return ast._tag === "Union" && ast.encodingChecks === undefined && ast.options?.mode !== "oneOf"
      ? ast.types.flatMap((each) => flatten(each, isLazy))
      : [ast]
  }
  const members = union.types.flatMap((each) => flatten(each, false))
  const first = members.findIndex(isLoose)
  const late = first < 0 || union.options?.mode === "oneOf" ? [] : members.slice(first).filter(isSpecific)
  if (late.length === 0) return undefined
  return [...new Set([...members.slice(0, first), ...late, ...members])].map((each) => seen.get(each) ?? each)
}

const copy = <A extends object>(node: A, changes: object): A =>
  Object.assign(Object.create(Object.getPrototypeOf(node)), node, changes)

/** The properties through which a type, a field or a transformation refers to other types. */
const edges = /^(types?|typeParameters|elements|rest|propertySignatures|indexSignatures|encoding|to)$/

/** Rewrites a part of a schema. It only copies what leads to a reordered union or to a lazy type. */
const rewrite: (node: object) => object = memoize((node: object): object => {
  const changes: Record<string, unknown> = {}
  for (const [key, part] of Object.entries(node)) {
    if (part !== undefined && (Array.isArray(node) || edges.test(key)) && rewrite(part) !== part)
      changes[key] = rewrite(part)
  }
  if (SchemaAST.isAST(node)) {
    if (node._tag === "Suspend") changes["thunk"] = () => rewrite(node.thunk())
    const members = node._tag === "Union" ? reordered(node) : undefined
    if (members !== undefined) changes["types"] = rewrite(members)
  }
  if (Object.keys(changes).length === 0) return node
  return Array.isArray(node) ? Object.assign([...node], changes) : copy(node, changes)
})

/** Returns a schema whose unions try declared types and tagged structs before records and structs without tags. */
export const withOrderedUnions = (schema: Schema.Top): Schema.Top => {
  const ast = rewrite(schema.ast) as AST
  return ast === schema.ast ? schema : Schema.make<Schema.Top>(ast)
}
