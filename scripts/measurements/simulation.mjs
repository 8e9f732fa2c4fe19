/** The region `<!-- sim: cost -->`, which shows the traffic of an idle node from `npm run sim -- --scenario cost --json`. */
import { markdown, rounded, tablesIn } from "./tables.mjs"

const figures = { "Messages per second": "messages/s", "Bytes per second": "bytes/s" }

/** The page chooses the sizes of the cluster, with the titles of its columns. */
export const simulationRegions = (runs) => (name, before) => {
  const [[titles]] = tablesIn(before)
  const sizes = titles.slice(1)
  const runOf = (nodes) => runs.find(({ scenario, size }) => scenario === name && size === Number(nodes))
  const missing = sizes.filter((nodes) => runOf(nodes) === undefined).map((nodes) => `${nodes} nodes`)
  if (missing.length > 0) return { missing }
  const rows = Object.entries(figures).map(([title, wanted]) => [
    title,
    ...sizes.map((nodes) => rounded(`${runOf(nodes).figures.find(({ figure }) => figure === wanted).p50}`))
  ])
  return { text: markdown([titles, ...rows]) }
}
