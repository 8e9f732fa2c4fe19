/** Prints what typedoc has read as TypeScript, for the code blocks of the API pages. */
import { makeRecursiveVisitor, ReflectionKind, ReflectionType } from "typedoc"

const width = 90

/** Puts the items on one line if they fit, and otherwise each on its own. */
const list = (before, items, after) => {
  const line = `${before}${items.join(", ")}${after}`
  return line.length <= width || items.length === 0 ? line : `${before}\n  ${items.join(",\n  ")}\n${after}`
}

const typeParameterOf = ({ default: fallback, name, type }) =>
  `${name}${type ? ` extends ${type}` : ""}${fallback ? ` = ${fallback}` : ""}`

const typeParametersOf = ({ typeParameters = [] }) =>
  typeParameters.length === 0 ? "" : `<${typeParameters.map(typeParameterOf).join(", ")}>`

const parameterOf = ({ defaultValue, flags, name, type }) => {
  const isOptional = flags.isOptional || defaultValue !== undefined
  return `${flags.isRest ? "..." : ""}${name.replace("__namedParameters", "options")}${isOptional ? "?" : ""}: ${type}`
}

const nameOf = ({ flags, name }) =>
  `${flags.isStatic ? "static " : ""}${/^(?:[\w$]+|\[.*\])$/.test(name) ? name : `"${name}"`}${flags.isOptional ? "?" : ""}`

/** The overloads of a function or a method, including one that is declared as a constant or a property. */
export const signaturesOf = (reflection) => {
  const { children, signatures } = reflection.type?.declaration ?? {}
  const isValue = reflection.kindOf([ReflectionKind.Variable, ReflectionKind.Property])
  return reflection.signatures ?? (isValue && children === undefined ? signatures : undefined) ?? []
}

export const signatureText = (owner, signature) => {
  const parameters = (signature.parameters ?? []).map(parameterOf)
  if (owner.kindOf(ReflectionKind.Constructor)) return list(`new ${owner.parent.name}(`, parameters, ")")
  const name = owner.kindOf(ReflectionKind.Interface) ? "" : nameOf(owner)
  const keyword = owner.kindOf([ReflectionKind.Variable, ReflectionKind.Function])
  return list(`${keyword ? "function " : ""}${name}${typeParametersOf(signature)}(`, parameters, `): ${signature.type}`)
}

const indexText = ({ parameters, type }) => `[${parameterOf(parameters[0])}]: ${type}`

// typedoc's own text for an inline type drops the type parameters of a function, and spells out an object of any size.
ReflectionType.prototype.getTypeString = function () {
  const { children = [], indexSignatures = [], signatures = [] } = this.declaration
  const callOf = (one, arrow) =>
    `${typeParametersOf(one)}(${(one.parameters ?? []).map(parameterOf).join(", ")})${arrow}${one.type}`
  if (signatures.length === 1 && children.length === 0) return callOf(signatures[0], " => ")
  const objectOf = (members) => {
    const parts = [...signatures.map((one) => callOf(one, ": ")), ...indexSignatures.map(indexText), ...members]
    return parts.length === 0 ? "{}" : `{ ${parts.join("; ")} }`
  }
  const whole = objectOf(
    children.map((one) => `${nameOf(one)}${one.signatures ? callOf(one.signatures[0], ": ") : `: ${String(one.type)}`}`)
  )
  return whole.length <= 3 * width ? whole : objectOf(children.map((one) => `${nameOf(one)}: …`))
}

/** The declaration of anything that has no overloads. That of an interface or a class contains the given members. */
export const declarationText = (reflection, members = []) => {
  const { extendedTypes = [], flags, getSignature, indexSignatures = [], name, type } = reflection
  const head = `${name}${typeParametersOf(reflection)}`
  if (reflection.kindOf(ReflectionKind.TypeAlias) && type !== undefined) {
    const isLong = type.type === "union" && `type ${head} = ${type}`.length > width
    return `type ${head} =${isLong ? type.types.map((one) => `\n  | ${one}`).join("") : ` ${type}`}`
  }
  if (reflection.kindOf(ReflectionKind.Variable)) return `const ${name}: ${type}`
  if (reflection.kindOf(ReflectionKind.SomeMember))
    return `${flags.isReadonly ? "readonly " : ""}${nameOf(reflection)}: ${type ?? getSignature?.type}`

  const keyword = reflection.kindOf(ReflectionKind.Class) ? "class" : "interface"
  // The type of a base class that a function returns is too long to be of any use.
  const bases = extendedTypes.filter((base) => base.type === "reference" && !base.name.endsWith("_base"))
  const lines = [
    ...signaturesOf(reflection).map((signature) => signatureText(reflection, signature)),
    ...indexSignatures.map(indexText),
    ...members.flatMap((member) =>
      signaturesOf(member).length === 0
        ? declarationText(member)
        : signaturesOf(member).map((signature) => signatureText(member, signature))
    )
  ]
  const body = lines.length === 0 ? "" : ` {\n${lines.join("\n").replaceAll(/^/gm, "  ")}\n}`
  return `${keyword} ${head}${bases.length === 0 ? "" : ` extends ${bases.join(", ")}`}${body}`
}

/** The exported types that a declaration mentions, and the parameters and nested properties in it with their comments. */
export const partsOf = (reflection, members = []) => {
  const [types, commented] = [new Set(), new Map()]
  const visitor = makeRecursiveVisitor({
    reference: (type) => void types.add(type.reflection),
    reflection: ({ declaration }) => visit(declaration, declaration.children)
  })
  const visit = (one, children = []) => {
    for (const type of [one.type, ...(one.extendedTypes ?? [])]) type?.visit(visitor)
    for (const signature of one.signatures ?? []) visit(signature, signature.parameters)
    for (const child of children) {
      const { comment = child.signatures?.[0].comment } = child
      if (comment?.summary.length > 0) commented.set(child, comment)
      visit(child)
    }
  }
  visit(reflection, members)
  return { types: [...types], commented: [...commented] }
}
