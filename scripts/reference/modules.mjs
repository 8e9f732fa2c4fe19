/** Fills `<!-- modules -->` with the modules for apps, which come before `Discovery` in core's index. */
import { code, fill, table } from "./regions.mjs"
import { parse } from "./syntax.mjs"

export const withModules = (page) => {
  const { commentOf, nodes } = parse("packages/core/src/index.ts")
  const modules = nodes.filter(({ type }) => type === "ExportAllDeclaration")
  const rows = modules
    .slice(
      0,
      modules.findIndex(({ exported }) => exported.name === "Discovery")
    )
    .filter((node) => !commentOf(node).includes("@deprecated"))
    .map((node) => [code(node.exported.name), commentOf(node)])
  return fill(page, { modules: () => table(["Module", "Description"], rows) })
}
