/** Reads the encoded side of an Effect schema. The app's copy of Effect needn't be that of gc, so it compares tags and not classes. */
import * as Schema from "effect/Schema"
import type * as SchemaAST from "effect/SchemaAST"
import type { StandardSchema } from "../../Cluster.ts"
import { validateNow } from "../codecs.ts"
import { admitsByShapes, fits } from "./fits.ts"
import {
  array,
  isOpen,
  lazy,
  object,
  oneOf,
  open,
  reader,
  type Shape,
  some,
  transformed,
  union,
  Unlisted
} from "./shape.ts"

type Read = (ast: SchemaAST.AST) => Shape

const encodedOf = (ast: SchemaAST.AST): SchemaAST.AST => {
  const link = ast.encoding?.at(-1)
  return link === undefined ? ast : encodedOf(link.to)
}

const passes = (check: SchemaAST.Check<unknown>, value: unknown, ast: SchemaAST.AST): boolean =>
  check._tag === "FilterGroup"
    ? check.checks.every((inner) => passes(inner, value, ast))
    : check.run(value, ast, {}) === undefined

const ofType = (type: string): Shape => ({ kind: "scalar", test: (value) => typeof value === type })

/** Returns a regular expression for the strings that a part of a template, or the key of a record, can be. */
const patternOf = (given: SchemaAST.AST): string => {
  const ast = encodedOf(given)
  if (ast._tag === "Literal") return RegExp.escape(String(ast.literal))
  if (ast._tag === "TemplateLiteral") return ast.parts.map(patternOf).join("")
  if (ast._tag === "Union") return `(?:${ast.types.map(patternOf).join("|")})`
  return ast._tag === "Number" || ast._tag === "BigInt" ? String.raw`[+-]?\d*\.?\d+(?:[Ee][+-]?\d+)?` : ".*"
}

const matcherOf = (ast: SchemaAST.AST): ((value: unknown) => boolean) => {
  const pattern = new RegExp(`^${patternOf(ast)}$`, "s")
  return (value) => typeof value === "string" && pattern.test(value)
}

const readObject = ({ indexSignatures, propertySignatures }: SchemaAST.Objects, read: Read): Shape => {
  const fields = propertySignatures.map(({ name, type }) => [String(name), read(type)] as const)
  const others = indexSignatures.map(({ parameter, type }) => {
    const [key, shape] = [encodedOf(parameter), read(type)]
    if (key._tag !== "String") return { shape, matches: matcherOf(key) }
    return key.checks === undefined ? { shape } : { shape, matches: (name: string) => fits(read(key), name) }
  })
  const required = propertySignatures.filter(({ type }) => !encodedOf(type).context?.isOptional)
  return object(
    fields,
    others,
    false,
    admitsByShapes(
      fields,
      required.map(({ name }) => String(name))
    )
  )
}

/** Only a member's own schema can run its declarations, its transformations and the checks that follow those. */
const schemaOf = (member: SchemaAST.AST): StandardSchema<unknown> =>
  Schema.toStandardSchemaV1(Schema.make<Schema.Codec<unknown>>(member))

/**
 * Whether gc's copy of Effect can run a tree of the app's copy. They have to agree on how to mark a missing value, which older
 * versions keep to themselves.
 */
const canRun = (ast: SchemaAST.AST): boolean => {
  const probe = Schema.Struct({ missing: Schema.optionalKey(Schema.make<Schema.Codec<unknown>>(ast)) })
  const checked = validateNow(Schema.toStandardSchemaV1(probe), {})
  return "value" in checked && !("missing" in checked.value)
}

const isLiteral = (ast: SchemaAST.AST): boolean =>
  ast._tag === "Literal" || (ast._tag === "Union" && ast.types.every(isLiteral))

const hasTag = (given: SchemaAST.AST): boolean => {
  const ast = encodedOf(given)
  if (ast._tag === "Union") return ast.types.every(hasTag)
  return (
    ast._tag === "Objects" &&
    ast.propertySignatures.some(({ type }) => isLiteral(encodedOf(type)) && !encodedOf(type).context?.isOptional)
  )
}

const readUnion = (ast: SchemaAST.Union, read: Read): Shape => {
  if (canRun(ast)) return union(ast.types.map((type) => ({ schema: schemaOf(type), shape: read(type) })))
  // Its shape can't say whether a transformed member accepts a value, or leaves it to the next one.
  const rivals = ast.types.filter((type) => some(read(type), ({ kind }) => kind !== "scalar"))
  if (rivals.slice(0, -1).some((type) => isTransformed(type) && !hasTag(type)))
    throw new Unlisted(
      "gc can't tell the members of its union apart with your version of Effect; upgrade Effect, or give each member a literal field such as _tag"
    )
  return union(ast.types.map((type) => ({ shape: read(type) })))
}

const readType = (ast: SchemaAST.AST, read: Read): Shape => {
  switch (ast._tag) {
    case "Any":
    case "Unknown":
    case "ObjectKeyword":
    case "Declaration":
      return open
    case "Objects":
      return readObject(ast, read)
    case "Arrays": {
      const [rest = oneOf([]), ...last] = ast.rest.map(read)
      const least = ast.elements.filter((type) => !encodedOf(type).context?.isOptional).length + last.length
      return { ...array(ast.elements.map(read), rest, last), test: (value) => Object(value).length >= least }
    }
    case "Union":
      return readUnion(ast, read)
    case "Suspend":
      return lazy(() => read(ast.thunk()))
    case "Literal":
      return oneOf([ast.literal])
    case "Enum":
      return oneOf(ast.enums.map(([, value]) => value))
    case "Null":
      return oneOf([null])
    case "TemplateLiteral":
      return { kind: "scalar", test: matcherOf(ast) }
    default:
      return ofType(ast._tag.toLowerCase())
  }
}

/** Whether a type or one of its parts is transformed or declared, in which case its checks expect other values than those that travel. */
const isTransformed = (ast: SchemaAST.AST): boolean => {
  if (ast.encoding !== undefined || ast._tag === "Suspend" || ast._tag === "Declaration") return true
  if (ast._tag === "Union") return ast.types.some(isTransformed)
  if (ast._tag === "Arrays") return [...ast.elements, ...ast.rest].some(isTransformed)
  if (ast._tag !== "Objects") return false
  return [...ast.propertySignatures, ...ast.indexSignatures].some(({ type }) => isTransformed(type))
}

export const readEffect: Read = reader<SchemaAST.AST>((ast, read) => {
  if (ast.encoding !== undefined) {
    const input = read(encodedOf(ast))
    if (!isOpen(input)) return input
    const result = readType(ast, read)
    return isOpen(result) ? input : transformed(input, result)
  }
  const shape = readType(ast, read)
  const { checks } = ast
  if (checks === undefined || isTransformed(ast)) return shape
  return {
    ...shape,
    test: (value) => shape.test?.(value) !== false && checks.every((each) => passes(each, value, ast))
  }
})
