/**
 * Reads the declarations of the Effect API. It fills `<!-- members: Topics.make Topics.Topics Cluster.Service.self -->` with the
 * first sentence of each doc comment, and `<!-- options: LivePage.Options -->` with the whole comment of each option.
 * `<!-- properties: Extension.Listener -->` does the same for an interface with functions.
 *
 * A path names an export of a module, or one member of an interface. A whole interface stands for those of its members that the
 * page doesn't name elsewhere, so a new member appears without an edit.
 */
import { posix } from "node:path"
import { readManifest } from "../shared/sources.mjs"
import { argumentsOf, code, fill, summaryRow, table } from "./regions.mjs"
import { parse } from "./syntax.mjs"

const outsideCore = {
  ClusterCache: "packages/cache/src/ClusterCache.ts",
  ClusterRpc: "packages/rpc/src/ClusterRpc.ts",
  Procedures: "packages/rpc/src/Procedures.ts",
  Registry: "packages/registry/src/Registry.ts",
  LivePage: "packages/ui/src/LivePage.ts"
}

const modules = new Map()

const parsed = (file) => {
  if (!modules.has(file)) modules.set(file, parse(file))
  return modules.get(file)
}

/** The file that declares an export of a public module, which is the module itself or one that it re-exports. */
const moduleOf = (moduleName, name) => {
  const inCore = readManifest("packages/core").exports[`./${moduleName}`]
  const file = outsideCore[moduleName] ?? (inCore && `packages/core/${inCore}`)
  if (file === undefined) throw new Error(`the Effect API has no module ${moduleName}`)
  const reexported = parsed(file)
    .nodes.filter(({ source, type }) => type.startsWith("Export") && source?.value.startsWith("."))
    .map(({ source }) => posix.join(posix.dirname(file), source.value))
  return [file, ...reexported].map(parsed).find((module) => exportOf(module, name)) ?? parsed(file)
}

/** The `export` statement for a constant or an interface, if the module has one. */
const exportOf = ({ nodes }, name) =>
  nodes.find(
    ({ declaration, type }) =>
      type === "ExportNamedDeclaration" && (declaration?.declarations?.[0] ?? declaration)?.id?.name === name
  )

/** The members of an interface, after those that it inherits within its module. */
const membersOf = (module, name) => {
  const declaration = exportOf(module, name)?.declaration
  if (declaration?.type !== "TSInterfaceDeclaration") return []
  return [
    ...declaration.extends.flatMap(({ expression }) => membersOf(module, expression.name)),
    ...declaration.body.body
  ]
}

/** A parameter's name, or its keys if its type spells them out. */
const parameterOf = (module, parameter) => {
  const { argument, name, typeAnnotation } = parameter.left ?? parameter
  const type = typeAnnotation?.typeAnnotation
  const parts = type?.type === "TSIntersectionType" ? type.types : [type]
  if (!parts.some((part) => part?.type === "TSTypeLiteral")) return name ?? `...${argument.name}`
  const members = parts.map((part) => part.members ?? membersOf(module, part.typeName?.name))
  if (members.some((each) => each.length === 0)) return name
  return `{ ${members.flatMap((each) => each.map(({ key }) => key.name)).join(", ")} }`
}

/** The parameters of a function in brackets, followed by those of the function that it returns. */
const signatureOf = (module, node) =>
  node?.params === undefined
    ? ""
    : `(${node.params.map((each) => parameterOf(module, each)).join(", ")})${signatureOf(module, node.body)}`

/** The last overload in a constant's type, or else the function that it holds, which `Effect.fnUntraced` may wrap. */
const functionOf = ({ id, init }) =>
  id.typeAnnotation?.typeAnnotation.members?.at(-1) ??
  (init.callee?.property?.name === "fnUntraced" ? init.arguments[0] : init)

/** The name of the variable that holds an object of this interface. */
const objectOf = (moduleName, type) =>
  type === "ServiceClass"
    ? "YourService"
    : (type === "Service" ? moduleName : type).replace(/^./, (first) => first.toLowerCase())

const rowsOf = (path, named) => {
  const [moduleName, name, only] = path.split(".")
  const module = moduleOf(moduleName, name)
  const statement = exportOf(module, name)
  const [constant] = statement?.declaration.declarations ?? []
  if (constant !== undefined)
    return [summaryRow(path + signatureOf(module, functionOf(constant)), module.commentOf(statement))]
  const members = membersOf(module, name).filter((member) =>
    only === undefined
      ? !named.has(`${path}.${member.key.name}`) && !module.commentOf(member)?.includes("@hidden")
      : member.key.name === only
  )
  if (members.length === 0) throw new Error(`the Effect API declares no ${path}`)
  return members.map((member) => {
    const signature = signatureOf(module, member.typeAnnotation.typeAnnotation)
    return summaryRow(`${objectOf(moduleName, name)}.${member.key.name}${signature}`, module.commentOf(member))
  })
}

const options = (path) => {
  const [moduleName, name] = path.split(".")
  const module = moduleOf(moduleName, name)
  const rows = membersOf(module, name).map((member) => [code(member.key.name), module.commentOf(member)])
  if (rows.length === 0) throw new Error(`the Effect API declares no ${path}`)
  return table(["Option", "Description"], rows)
}

const properties = (path) => {
  const [moduleName, name] = path.split(".")
  const module = moduleOf(moduleName, name)
  const rows = membersOf(module, name).map((member) => [
    code(member.key.name + signatureOf(module, member.typeAnnotation.typeAnnotation)),
    module.commentOf(member)
  ])
  if (rows.length === 0) throw new Error(`the Effect API declares no ${path}`)
  return table(["Name", "Description"], rows)
}

export const withEffectApi = (page) => {
  const named = new Set(argumentsOf(page, "members").flatMap((paths) => paths.split(" ")))
  const members = (paths) =>
    table(
      ["Name", "Description"],
      paths.split(" ").flatMap((path) => rowsOf(path, named))
    )
  return fill(page, { members, options, properties })
}
