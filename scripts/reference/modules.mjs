/** Fills `<!-- modules: MODULE -->` with the modules of core's index, from this one up to the one that starts the next region. */
import { code, fillRanges, table } from "./regions.mjs"
import { parse } from "./syntax.mjs"

export const withModules = (page) => {
  const { commentOf, nodes } = parse("packages/core/src/index.ts")
  const descriptions = new Map(
    nodes
      .filter(({ type }) => type === "ExportAllDeclaration")
      .map((node) => [node.exported.name, commentOf(node).replace(/ @(?:category|deprecated|since)\b.*/, "")])
  )
  return fillRanges(page, "modules", [...descriptions.keys()], (names) =>
    table(
      ["Module", "Description"],
      names.map((name) => [code(name), descriptions.get(name)])
    )
  )
}
