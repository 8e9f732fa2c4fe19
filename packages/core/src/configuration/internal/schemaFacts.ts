import * as SchemaAST from "effect/SchemaAST"
import { defaultAnnotation, expectedAnnotation, secretAnnotation } from "../../options/internal/optionSchemas.ts"

type AST = SchemaAST.AST

/** Lists the schemas in a chain of transformations, from the decoded type to the type that is written in the file. */
const chain = (ast: AST): ReadonlyArray<AST> =>
  ast.encoding === undefined ? [ast] : [ast, ...ast.encoding.flatMap((link) => chain(link.to))]

/** Returns the encoded side of a schema, which describes the value as it is written in the file. */
const encodedOf = (ast: AST): AST => {
  const last = chain(ast).at(-1) ?? ast
  return last._tag === "Suspend" ? encodedOf(last.thunk()) : last
}

/** An annotation of the schema, of one of its checks, or of the schema that it transforms. */
const annotation = (ast: AST, key: string): unknown => {
  for (const each of chain(ast)) {
    for (const check of (each.checks ?? []).toReversed()) {
      if (check.annotations?.[key] !== undefined) return check.annotations[key]
    }
    if (each.annotations?.[key] !== undefined) return each.annotations[key]
  }
  return undefined
}

/** Returns the members of a union, except `undefined`. For any other schema, it returns just that schema. */
const unionMembers = (ast: AST): ReadonlyArray<AST> => {
  const encoded = encodedOf(ast)
  return encoded._tag === "Union"
    ? encoded.types.flatMap(unionMembers).filter((member) => encodedOf(member)._tag !== "Undefined")
    : [ast]
}

/** The options of an object, by their keys in the file. */
export const fieldsOf = (ast: AST): ReadonlyArray<{ readonly name: string; readonly type: AST }> => {
  const seen = new Map<string, AST>()
  for (const member of unionMembers(ast)) {
    const encoded = encodedOf(member)
    if (encoded._tag !== "Objects") continue
    for (const { name, type } of encoded.propertySignatures) if (typeof name === "string") seen.set(name, type)
  }
  return [...seen].map(([name, type]) => ({ name, type }))
}

/** The schema of a key of an object, or of an item of a list. */
const childOf = (ast: AST, key: PropertyKey): AST | undefined => {
  for (const member of unionMembers(ast)) {
    const encoded = encodedOf(member)
    if (encoded._tag === "Objects") {
      const found = encoded.propertySignatures.find(({ name }) => name === key) ?? encoded.indexSignatures[0]
      if (found !== undefined) return found.type
    }
    if (encoded._tag === "Arrays") {
      const found = encoded.elements[Number(key)] ?? encoded.rest[0]
      if (found !== undefined) return found
    }
  }
  return undefined
}

/** The schema at a path, or `undefined` if there is none. */
export const astAt = (ast: AST, path: ReadonlyArray<PropertyKey>): AST | undefined =>
  path.reduce<AST | undefined>((at, key) => (at === undefined ? undefined : childOf(at, key)), ast)

/** The types of values in the file. */
export type Kind = "text" | "number" | "flag" | "list" | "object" | "other"

const kindOfLiteral = (literal: unknown): Kind =>
  typeof literal === "string" ? "text" : typeof literal === "number" ? "number" : "other"

export const kindsOf = (ast: AST): ReadonlySet<Kind> =>
  new Set(
    unionMembers(ast).map((member): Kind => {
      const encoded = encodedOf(member)
      switch (encoded._tag) {
        case "String":
        case "TemplateLiteral":
          return "text"
        case "Number":
          return "number"
        case "Boolean":
          return "flag"
        case "Literal":
          return kindOfLiteral(encoded.literal)
        case "Arrays":
          return "list"
        case "Objects":
          return "object"
        default:
          return "other"
      }
    })
  )

/** The schema of the items, if a list is allowed. */
export const itemOf = (ast: AST): AST | undefined => {
  const list = unionMembers(ast)
    .map(encodedOf)
    .find((member) => member._tag === "Arrays")
  return list === undefined ? undefined : childOf(list, 0)
}

/** The types of Effect that cannot hold a secret. A URL can: it may have a password. */
const publicTypes: ReadonlySet<unknown> = new Set(
  [
    "BigDecimal",
    "ByteSize",
    "Date",
    "DateTimeUtc",
    "DateTimeZoned",
    "Duration",
    "SemVer",
    "SemVerRange",
    "TimeZone"
  ].map((name) => `effect/schema/${name}`)
)

/** Whether a schema declares a type that may hold a secret, as `Redacted` does. Unknown types are assumed to. */
const mayBeRedacted = (step: AST): boolean => {
  if (step._tag !== "Declaration") return false
  const representation = step.annotations?.["representation"]
  if (isObject(representation)) return !publicTypes.has(representation["id"])
  // The fields of a `Schema.Class` are checked one by one.
  return encodedOf(step)._tag !== "Objects"
}

/** Whether the value is a secret: by its annotation, or because its type may be redacted. */
export const isSecret = (ast: AST): boolean =>
  annotation(ast, secretAnnotation) === true || chain(ast).some(mayBeRedacted)

/** Whether the value at a path is part of a secret. */
export const isInSecret = (ast: AST, path: ReadonlyArray<PropertyKey>): boolean =>
  path.some((_, depth) => {
    const above = astAt(ast, path.slice(0, depth))
    return above !== undefined && unionMembers(above).some(isSecret)
  })

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null

/** Whether the value may contain a secret, at any depth. */
export const holdsSecret = (ast: AST, seen = new Set<AST>()): boolean => {
  if (isSecret(ast)) return true
  return unionMembers(ast).some((member) => {
    const encoded = encodedOf(member)
    if (seen.has(encoded)) return false
    seen.add(encoded)
    if (isSecret(member)) return true
    switch (encoded._tag) {
      case "Objects":
        return [...encoded.propertySignatures, ...encoded.indexSignatures].some(({ type }) => holdsSecret(type, seen))
      case "Arrays":
        return [...encoded.elements, ...encoded.rest].some((type) => holdsSecret(type, seen))
      default:
        return false
    }
  })
}

const expectedByType = (ast: AST): string => {
  const encoded = encodedOf(ast)
  switch (encoded._tag) {
    case "String":
      return "a string"
    case "Number":
      return "a number"
    case "Boolean":
      return "true or false"
    case "Literal":
      return JSON.stringify(encoded.literal) ?? "a literal"
    case "Arrays":
      return "a list"
    case "Objects": {
      const names = encoded.propertySignatures.map(({ name }) => String(name))
      return names.length === 0 ? "an object" : `an object with ${names.join(", ")}`
    }
    default:
      return "another value"
  }
}

/** The expected value, in one phrase. */
export const expectedOf = (ast: AST): string => {
  const annotated = annotation(ast, expectedAnnotation)
  if (typeof annotated === "string") return annotated
  const encoded = encodedOf(ast)
  if (encoded._tag !== "Union") return expectedByType(ast)
  const members = encoded.types.filter((member) => encodedOf(member)._tag !== "Undefined")
  return [...new Set(members.map(expectedOf))].join(", or ")
}

/** The description of an option. */
export const descriptionOf = (ast: AST): string => {
  const own = annotation(ast, "description")
  if (typeof own === "string") return own
  const [only, ...others] = encodedOf(ast)._tag === "Union" ? unionMembers(ast) : []
  return only === undefined || others.length > 0 || only === ast ? "" : descriptionOf(only)
}

/** The default as the file would have it, if any. */
export const defaultOf = (ast: AST): unknown => {
  const own = annotation(ast, defaultAnnotation)
  if (own !== undefined) return own
  const members = encodedOf(ast)._tag === "Union" ? unionMembers(ast).filter((member) => member !== ast) : []
  return members.map(defaultOf).find((value) => value !== undefined)
}

export const isOptional = (ast: AST): boolean =>
  SchemaAST.isOptional(ast) || chain(ast).some((step) => SchemaAST.isOptional(step))
