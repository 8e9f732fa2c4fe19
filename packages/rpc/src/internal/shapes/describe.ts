/**
 * Describes the encoded side of a schema as a shape (GC/1 section 11.5). The cases follow those of `SchemaBinary`.
 *
 * A reader with another schema uses the sender's shape to translate a value, so it gets either that value or an error. These are
 * the exceptions, in which a value can change without an error:
 *
 * - A value travels without a shape if it comes within 10 bytes of `maxMessageSize`, or 20 bytes for an entity. Shapes aren't used
 *   either if one of the two schemas uses `SchemaBinary.fieldId`. The reader then applies its own schema to the sender's bytes.
 *   Adding and removing fields is still safe, with `Schema.optionalKey` or `Schema.withDecodingDefaultKey`, but any other change
 *   of a field's type can change its value. That includes `Schema.optional`, `Schema.NullOr` and `Schema.withDecodingDefault`, and
 *   a new literal or member of a union.
 * - A shape can't describe the function of a `Schema.makeFilter`. If a struct has several index signatures, and you edit a filter
 *   that selects their keys, a key that moves to another signature can get a wrong value.
 * - Two kinds of value change even between equal schemas. Half of a surrogate pair in a string becomes U+FFFD, and `Schema.Unknown`
 *   or `Schema.Any` delivers the result of a `toJSON`, such as a string for a `Date`. In a union, these two can also take the values
 *   of later members, as `../unions.ts` explains.
 *
 * Two rare schemas cause an error after a change that is otherwise safe. One is a `TupleWithRest` whose first and repeated elements
 * are equal structs that were defined separately, so use `NonEmptyArray` instead. The other is a schema that gains its first
 * `Schema.Symbol`, because the nodes with the earlier schema then reject all its values.
 */
import * as Schema from "effect/Schema"
import * as SchemaAST from "effect/SchemaAST"

/** One entry of a shape. Its parts are the indexes of other entries. */
export type Type = readonly [kind: string, parts?: ReadonlyArray<number>, detail?: unknown]

export type Plain = Schema.Codec<unknown, unknown>

export interface Description {
  /** The shape's types, with the root last. It is empty for a schema that assigns its own field IDs. */
  readonly types: ReadonlyArray<Type>
  /** Tests for the keys of the schema's index signatures whose rules only have names. */
  readonly keyRules: ReadonlyMap<string, (key: string) => boolean>
}

/** The kinds of the types that `SchemaBinary` encodes by itself, by Effect's names for them. */
const kinds: Readonly<Record<string, string>> = {
  BigDecimal: "decimal",
  Boolean: "boolean",
  Cause: "cause",
  CauseReason: "reason",
  Date: "date",
  DateTimeUtc: "instant",
  DateTimeZoned: "zonedTime",
  Duration: "duration",
  Exit: "exit",
  Json: "json",
  MutableJson: "json",
  Never: "never",
  Null: "null",
  Option: "option",
  Result: "result",
  String: "string",
  Symbol: "symbol",
  TemplateLiteral: "string",
  Uint8Array: "bytes",
  Undefined: "undefined",
  Void: "undefined"
}

interface Annotated {
  readonly annotations?: Schema.Annotations.Annotations | undefined
}

const idOf = ({ annotations }: Annotated): string =>
  /^effect\/schema\/(\w+)$/.exec(Object(annotations?.["representation"]).id)?.[1] ?? ""

/** Whether `SchemaBinary` has an encoding of its own for a declared type. */
export const isNative = (ast: SchemaAST.Declaration): boolean => (kinds[idOf(ast)] ?? "json") !== "json"

/** Whether a declared type is one of Effect's types for any JSON. */
export const isJson = (ast: SchemaAST.Declaration): boolean => kinds[idOf(ast)] === "json"

const setting = (of: Annotated | undefined, name: string): unknown =>
  of?.annotations?.[`~effect/encoding/SchemaBinary/${name}`]

const isInt = (check: SchemaAST.Check<never>): boolean =>
  idOf(check) === "isInt" || (check._tag === "FilterGroup" && check.checks.some(isInt))

/** Stands for a check that has no description, so that two rules with this in their names may differ. */
export const unnamedCheck = "<?>"

/** Names the rule that selects the keys of an index signature. */
const ruleOf = (ast: SchemaAST.AST): string => {
  const parts = ast._tag === "TemplateLiteral" ? ast.parts : ast._tag === "Union" ? ast.types : []
  const checks = (ast.checks ?? []).map(
    ({ annotations }) => JSON.stringify(annotations?.["representation"]) ?? unnamedCheck
  )
  const details = [
    ...parts.map(ruleOf),
    ...checks,
    ...(ast._tag === "Literal" ? [JSON.stringify(`${ast.literal}`)] : [])
  ]
  return ast._tag.toLowerCase() + (details.length === 0 ? "" : `(${details.join()})`)
}

/** Returns the fixed pieces of a key that may have any text between them, or `undefined` if its rule is more complex. */
const piecesOf = (ast: SchemaAST.AST): ReadonlyArray<string> | undefined => {
  const pieces = [""]
  for (const part of ast._tag === "TemplateLiteral" && ast.checks === undefined ? ast.parts : [ast]) {
    if (part._tag === "Literal") pieces.push(`${pieces.pop()}${part.literal}`)
    else if (part._tag === "String" && part.checks === undefined) pieces.push("")
    else return undefined
  }
  return pieces
}

/** Describes a schema that `SchemaBinary` accepts. Equal types share an entry, however the app has composed them. */
export const describe = (schema: Schema.Constraint): Description => {
  const types: Array<Type> = []
  const byText = new Map<string, number>()
  const byAst = new Map<SchemaAST.AST, number>()
  const suspended = new Map<number, SchemaAST.Suspend>()
  const keyRules = new Map<string, (key: string) => boolean>()
  let hasFieldIds = false

  const intern = (type: Type): number => byText.getOrInsertComputed(JSON.stringify(type), () => types.push(type) - 1)
  const add = (ast: SchemaAST.AST): number => byAst.getOrInsertComputed(ast, () => intern(typeOf(ast)))
  const addSlot = (ast: SchemaAST.AST): number => {
    hasFieldIds ||= setting(ast.context, "fieldId") !== undefined
    return SchemaAST.isOptional(ast) ? intern(["optional", [add(ast)]]) : add(ast)
  }
  const addSignature = ({ parameter, type }: SchemaAST.IndexSignature): number => {
    const pieces = piecesOf(parameter)
    if (pieces !== undefined) return intern(["others", [add(type)], pieces])
    const rule = ruleOf(parameter)
    const select = Schema.decodeSync(
      Schema.Record(Schema.make<Schema.Codec<string> & Schema.Record.Key>(parameter), Schema.Null)
    )
    const name = rule.includes(unnamedCheck) ? `${rule}${keyRules.size}` : rule
    keyRules.set(name, (key) => Object.keys(select({ [key]: null })).length > 0)
    return intern(["others", [add(type)], name])
  }

  const typeOf = (ast: SchemaAST.AST): Type => {
    switch (ast._tag) {
      case "Number":
      case "BigInt": {
        const width = ast.checks?.map((check) => setting(check, "fixedWidth")).find((each) => each !== undefined)
        if (typeof width === "string") return [width]
        return [ast._tag === "BigInt" ? "bigint" : ast.checks?.some(isInt) === true ? "integer" : "number"]
      }
      case "Literal":
        return typeof ast.literal === "bigint" ? ["bigintLiteral", [], `${ast.literal}`] : ["literal", [], ast.literal]
      case "UniqueSymbol":
        return ["symbolLiteral", [], Symbol.keyFor(ast.symbol) ?? ""]
      case "Enum":
        return ["union", ast.enums.map(([, value]) => intern(["literal", [], value]))]
      case "Union":
        return ["union", ast.types.map(add)]
      case "Suspend":
        // The index keeps this entry apart from other lazy ones, until its part is filled in below.
        suspended.set(types.length, ast)
        return ["lazy", [], types.length]
      case "Arrays":
        return ["array", [...ast.elements, ...ast.rest].map(addSlot), ast.elements.length]
      case "Objects": {
        const fields = ast.propertySignatures
        const parts = [...fields.map(({ type }) => addSlot(type)), ...ast.indexSignatures.map(addSignature)]
        return ["struct", parts, fields.map(({ name }) => String(name))]
      }
      case "Declaration": {
        if (Object.hasOwn(kinds, idOf(ast))) return [kinds[idOf(ast)] as string, ast.typeParameters.map(add)]
        const { toCodec, toCodecJson }: Schema.Annotations.Declaration<unknown, Array<Plain>> = ast.annotations ?? {}
        const parameters = ast.typeParameters.map((each) => Schema.make<Plain>(each))
        const json = toCodecJson?.(parameters)
        const link = json ?? toCodec?.(parameters)
        if (link === undefined) return ["json"]
        const to = SchemaAST.toEncoded(link.to)
        // JSON leaves this type alone, while `SchemaBinary` expects bytes. So it holds what another codec has encoded.
        if (toCodecJson !== undefined && json === undefined && idOf(to) === "Uint8Array") return ["nested"]
        return typeOf(to)
      }
      default:
        return [kinds[ast._tag] ?? "json"]
    }
  }

  const root = add(SchemaAST.toEncoded(schema.ast))
  for (const [index, ast] of suspended) types[index] = ["lazy", [add(ast.thunk())]]
  if (root < types.length - 1) types.push(types[root] as Type)
  return { types: hasFieldIds ? [] : types, keyRules }
}
