import * as SchemaAST from "effect/SchemaAST"
import type { Field, Layout } from "../../../protocol/channel/layouts.ts"

/** The structure of a schema's messages in the compact binary format. */
export interface SchemaLayout {
  readonly layout: Layout
  /** Whether every value with this layout is a valid message. If not, the schema still has to decode and check it. */
  readonly isWhole: boolean
}

/** The maximum number of schema nodes to read. A node counts each time it is used. */
const maxNodes = 4_096

/** Derives the binary layout of a schema's messages. Returns `undefined` if they can only be sent as JSON. */
export const schemaLayout = (ast: SchemaAST.AST): SchemaLayout | undefined => {
  const encoded = SchemaAST.toEncoded(ast)
  const reader = new Reader()
  const layout = reader.layoutOf(encoded)
  return layout && { layout, isWhole: encoded === ast && !reader.hasRules }
}

class Reader {
  /** Whether the schema has checks beyond the types of its values, such as a minimum length. */
  hasRules = false
  #nodes = 0

  layoutOf(ast: SchemaAST.AST): Layout | undefined {
    if (++this.#nodes > maxNodes) return undefined
    if (ast.encoding !== undefined) return undefined
    if (ast.checks !== undefined) this.hasRules = true
    switch (ast._tag) {
      case "String":
        return { _tag: "Text" }
      case "Number":
        return { _tag: "Number" }
      case "Boolean":
        return { _tag: "Boolean" }
      case "Null":
        return { _tag: "Literal", value: null }
      case "Literal":
        return typeof ast.literal === "bigint" ? undefined : { _tag: "Literal", value: ast.literal }
      case "TemplateLiteral":
        this.hasRules = true
        return { _tag: "Text" }
      case "Arrays":
        return this.#array(ast)
      case "Objects":
        return this.#struct(ast)
      case "Union":
        return this.#union(ast, false)
      default:
        return undefined
    }
  }

  #array({ elements, rest }: SchemaAST.Arrays): Layout | undefined {
    const [item, ...others] = rest
    if (item === undefined || others.length > 0 || elements.length > 0) return undefined
    const layout = this.layoutOf(item)
    return layout && { _tag: "Array", item: layout }
  }

  #struct({ indexSignatures, propertySignatures }: SchemaAST.Objects): Layout | undefined {
    if (indexSignatures.length > 0 || propertySignatures.length === 0) return undefined
    const fields: Array<Field> = []
    for (const { name, type } of propertySignatures) {
      // Every object inherits these names, so a missing field could not be detected. `__proto__` cannot be set as a field.
      if (typeof name !== "string" || name in Object.prototype || name === "__proto__") return undefined
      const isOptional = SchemaAST.isOptional(type)
      const takesUndefined = isOptional && SchemaAST.isUnion(type) && type.types.some(SchemaAST.isUndefined)
      const layout = takesUndefined ? this.#union(type, true) : this.layoutOf(type)
      if (layout === undefined) return undefined
      fields.push({ name, isOptional, takesUndefined, layout })
    }
    return { _tag: "Struct", fields }
  }

  /**
   * Returns the layout of a union, provided that no value is ambiguous between its members. Otherwise, the compact
   * codec could pick a different member than Schema does.
   */
  #union(ast: SchemaAST.Union, isOptional: boolean): Layout | undefined {
    const members: Array<Layout> = []
    for (const type of ast.types) {
      if (isOptional && SchemaAST.isUndefined(type)) continue
      const member = SchemaAST.isUnion(type) ? this.#union(type, isOptional) : this.layoutOf(type)
      if (member === undefined) return undefined
      if (member._tag === "Union") members.push(...member.members)
      else members.push(member)
    }
    if (ast.checks !== undefined || ast.options?.mode === "oneOf") this.hasRules = true
    const [first, second] = members
    if (first === undefined || !areDistinct(members)) return undefined
    return second === undefined ? first : { _tag: "Union", members }
  }
}

/** Whether no struct or array can match two members of a union. For strings and numbers, an overlap is harmless. */
const areDistinct = (members: ReadonlyArray<Layout>): boolean => {
  if (members.filter(({ _tag }) => _tag === "Array").length > 1) return false
  const structs = members.filter((member) => member._tag === "Struct")
  return structs.length < 2 || (structs[0]?.fields ?? []).some(({ name }) => isTag(name, structs))
}

/** Whether the field `name` tells these structs apart, because each requires a different literal in it. */
const isTag = (name: string, structs: ReadonlyArray<Extract<Layout, { readonly _tag: "Struct" }>>): boolean => {
  const literals = new Set<unknown>()
  for (const { fields } of structs) {
    const field = fields.find((one) => one.name === name)
    if (field?.layout._tag === "Literal" && !field.isOptional) literals.add(field.layout.value)
  }
  return literals.size === structs.length
}
