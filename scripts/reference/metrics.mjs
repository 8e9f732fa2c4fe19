/** Fills `<!-- metrics -->` with the metrics that the packages define through `NodeMetric`. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../shared/bootstrap.mjs"
import { packages, sourceFiles } from "../shared/sources.mjs"
import { argumentsOf, asSentence, code, fill, table } from "./regions.mjs"
import { parse } from "./syntax.mjs"

const kinds = ["counter", "gauge"]

/** The values of a string literal. A template stands for a name of each transport over sockets. */
const stringsOf = (node) => {
  if (node.type === "Literal") return [node.value]
  if (node.type !== "TemplateLiteral" || node.expressions.some(({ name }) => name !== "transport"))
    throw new Error("the name and the description of a metric must be literals")
  return ["tcp", "ws"].map((transport) => node.quasis.map(({ value }) => value.cooked).join(transport))
}

const metricsIn = (file) =>
  parse(file).nodes.flatMap(({ arguments: [row] = [], callee, type }) => {
    const kind = callee?.name ?? callee?.property?.name
    if (type !== "CallExpression" || !kinds.includes(kind) || row?.type !== "ObjectExpression") return []
    const { description, name } = Object.fromEntries(row.properties.map(({ key, value }) => [key.name, value]))
    return { kind, names: stringsOf(name), description: stringsOf(description)[0] }
  })

/** All metrics, starting with those of the node itself. */
export const readMetrics = () =>
  packages()
    .flatMap(({ folder }) => sourceFiles(`${folder}/src`))
    .filter((file) => readFileSync(join(root, file), "utf8").includes("NodeMetric"))
    .toSorted((a, b) => Number(b.includes("/node/")) - Number(a.includes("/node/")) || (a < b ? -1 : 1))
    .flatMap(metricsIn)

/**
 * Clearer descriptions for the manual. Those in the sources can't change once they are released, because `Metric.value`
 * finds a series by its description too.
 */
const reworded = {
  gc_members: "Live members, including this node",
  gc_members_expected: "Nodes that discovery lists, including this node. `gc_members` is lower while one is missing",
  gc_messages_waiting: "Messages that are waiting to be sent, because the receiver hasn't read the earlier ones",
  gc_stalled_seconds_total:
    "Seconds for which the event loop was paused. Pauses of less than a second only count in part",
  gc_gossip_peers: "Nodes whose beacons this node receives"
}

export const withMetrics = (page) => {
  if (argumentsOf(page, "metrics").length === 0) throw new Error("add <!-- metrics -->")
  const rows = readMetrics().map(({ description, kind, names }) => [
    names.map(code).join(", "),
    kind,
    asSentence(reworded[names[0]] ?? description)
  ])
  return fill(page, { metrics: () => table(["Metric", "Type", "Description"], rows) })
}
