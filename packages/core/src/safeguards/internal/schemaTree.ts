/** Walks through the types of an Effect schema, and copies it with some of them replaced. Only this file knows how Effect links them. */
import { memoize } from "effect/Function"
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"

/** The properties through which a type, a field or a transformation refers to other types. */
const edges = /^(types?|typeParameters|elements|rest|propertySignatures|indexSignatures|encoding|to)$/

export type Parts = ReadonlyArray<readonly [key: string, part: object]>

/** Returns the parts of a type, a field, a transformation or a list of those, with their keys. It doesn't resolve a lazy type. */
export const schemaParts = (node: object): Parts =>
  Object.entries(node).filter(([key, part]) => part !== undefined && (Array.isArray(node) || edges.test(key)))

/** Returns a shallow copy of an array or an instance of a class, in which some properties differ. */
export const copyWith = <Node extends object>(node: Node, changes: object): Node =>
  Object.assign(Array.isArray(node) ? [] : Object.create(Object.getPrototypeOf(node)), node, changes) as Node

const isSuspend = (node: object): node is SchemaAST.Suspend => SchemaAST.isAST(node) && node._tag === "Suspend"

export type Rewriter = <S extends Schema.Top>(schema: S) => S

type Replace = (node: object, original: object) => object

/** Decides what a rewriter does with each type, field, transformation and list of those. */
interface Rules {
  /** Returns the parts to visit. By default, these are all of them. */
  readonly partsOf?: (node: object) => Parts
  /** Whether a node is a lazy type whose content is to be rewritten. By default, that of all lazy types is. */
  readonly isLazy?: (node: object) => node is SchemaAST.Suspend
  /** Returns what takes the place of a node whose parts have been rewritten. It may only resolve the lazy types of the `original`. */
  readonly replace?: Replace
}

/** Returns a function that rewrites a schema from the leaves up. It only copies what leads to a change, or to a lazy type. */
const schemaRewriter = ({
  isLazy: isRewritten = isSuspend,
  partsOf = schemaParts,
  replace = (node) => node
}: Rules): Rewriter => {
  const rewrite: (node: object) => object = memoize((node: object): object => {
    const changes: Record<string, unknown> = {}
    for (const [key, part] of partsOf(node)) {
      const rewritten = rewrite(part)
      if (rewritten !== Reflect.get(node, key)) changes[key] = rewritten
    }
    if (isRewritten(node)) changes["thunk"] = () => rewrite(node.thunk())
    return replace(Object.keys(changes).length === 0 ? node : copyWith(node, changes), node)
  })
  return <S extends Schema.Top>(schema: S): S => {
    const ast = rewrite(schema.ast) as SchemaAST.AST
    return ast === schema.ast ? schema : Schema.make<S>(ast)
  }
}

/** Returns a rewriter that replaces the members of each union, unless `membersOf` returns `undefined` for it. */
export const unionRewriter = (
  membersOf: (union: SchemaAST.Union) => ReadonlyArray<SchemaAST.AST> | undefined
): Rewriter =>
  schemaRewriter({
    partsOf: (node) => {
      const types = SchemaAST.isAST(node) && node._tag === "Union" ? membersOf(node) : undefined
      return schemaParts(types === undefined ? node : { ...node, types })
    }
  })

/** Returns the parts of a type, a field or a list of those, with their keys. Of a type with transformations, only the encoded side travels. */
export const travellingParts = (node: object): Parts => {
  if (SchemaAST.isAST(node) && node.encoding !== undefined) return [["encoding", node.encoding]]
  const parts = schemaParts(node)
  return Array.isArray(node) && node[0] instanceof SchemaAST.Link ? parts.slice(-1) : parts
}

/** Whether a node is a type of one of these kinds, without a transformation. */
export const isOneOf = (node: object, tags: ReadonlyArray<string>): node is SchemaAST.AST =>
  SchemaAST.isAST(node) && node.encoding === undefined && tags.includes(node._tag)

export const isLazy = (node: object): node is SchemaAST.Suspend => isOneOf(node, ["Suspend"])

/** Returns a function that replaces the types and fields that travel. */
export const travellingRewriter = (replace: Replace): Rewriter =>
  schemaRewriter({ isLazy, partsOf: travellingParts, replace })
