import {
  type CallOnNode,
  type CallRow,
  describe,
  type Problem,
  type TopicsOnNode,
  type TopicsRow
} from "@gc/ui/unstable/Rates"
import { nameOf, recordOfPeer } from "../print/printPeerStatus.ts"
import { type Listing, tableOf } from "../listings.ts"
import { paint, printable } from "../output.ts"
import { extensionRows } from "./extensions.ts"
import type { Measured } from "./measure.ts"
import type { Survey } from "./survey.ts"

/** The maximum number of nodes whose reason for being left out is printed. */
const maxReasons = 5

/** Shows a decimal only where it matters, and never rounds a small figure down to 0. */
const figure = (value: number | undefined): string => {
  if (value === undefined) return "?"
  if (value > 0 && value < 0.05) return "<0.1"
  return value.toFixed(value > 0 && value < 9.95 ? 1 : 0)
}

/** Shows the figure of an extension, whose unit is unknown. */
const exact = (value: number): string => String(Number(value.toFixed(3)))

const scaled = (value: number | undefined, factor: number | undefined): number | undefined =>
  value === undefined || factor === undefined ? undefined : value * factor

const ageOf = (millis: number): string => {
  const seconds = Math.max(0, Math.floor(millis / 1_000))
  if (seconds < 120) return `${seconds} s`
  if (seconds < 7_200) return `${Math.floor(seconds / 60)} min`
  return seconds < 172_800 ? `${Math.floor(seconds / 3_600)} h` : `${Math.floor(seconds / 86_400)} d`
}

/** In JSON, an unknown figure is `null` rather than missing. */
const recordOf = (
  kind: "node" | "missing" | "call" | "topics" | "cache" | "extension" | "job" | "problem",
  fields: object
): object => ({
  kind,
  ...Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, value ?? null]))
})

const callTitles = ["CALLS/S", "FAILED/S", "CANCELLED/S", "UNSERVED/S", "MEAN MS", "RUNNING", "NOT HELD/S"]

const callCells = (row: CallRow | CallOnNode): ReadonlyArray<string> => [
  ...[row.perSecond, row.failedPerSecond, row.cancelledPerSecond, row.unservedPerSecond].map(figure),
  row.perSecond === 0 ? "-" : figure(row.meanTime),
  String(row.running ?? "?"),
  row.notHeldPerSecond ? figure(row.notHeldPerSecond) : ""
]

const topicsTitles = ["PUBLISHED/S", "RECEIVED/S", "DROPPED/S"]

const topicsCells = (row: TopicsRow | TopicsOnNode): ReadonlyArray<string> =>
  [row.publishedPerSecond, row.receivedPerSecond, row.lostPerSecond].map(figure)

type Table = readonly [titles: ReadonlyArray<string>, rows: ReadonlyArray<ReadonlyArray<string>>]

/** Leaves out an empty table, and a column whose cells are all empty. */
const tableLines = ([titles, rows]: Table): ReadonlyArray<string> => {
  const isShown = titles.map((_, column) => rows.some((row) => row[column] !== ""))
  const shown = (cells: ReadonlyArray<string>): ReadonlyArray<string> => cells.filter((_, column) => isShown[column])
  return rows.length === 0 ? [] : tableOf(shown(titles), rows.map(shown))
}

type Label = (node: string) => string

/** A generated name doesn't tell the operator which process is meant, so its label adds the host name and the pid. */
const labelsOf = ({ figures, members }: Measured): Label => {
  const labels = new Map<string, string>()
  for (const [index, { name, process }] of figures.nodes.entries()) {
    const isGenerated = name.startsWith(`node-${members[index]?.instance.slice(0, 8)}@`)
    if (isGenerated && process?.hostname) labels.set(name, `${process.hostname} (pid ${process.pid}, ${name})`)
  }
  return (node) => labels.get(node) ?? node
}

const recordOfProblem = (problem: Problem, labelOf: Label): object => {
  const { kind, ...fields } = problem
  return recordOf("problem", { problem: kind, ...fields, ...describe(problem, labelOf) })
}

const problemLines = (problem: Problem, labelOf: Label): ReadonlyArray<string> => {
  const { detail, fix, headline } = describe(problem, labelOf)
  return [paint.yellow(printable(headline)), `  ${printable(detail)}`, `  ${fix}`]
}

/** Joins the blocks that have any lines, with an empty line between them. */
const linesOf = (blocks: ReadonlyArray<ReadonlyArray<string>>): ReadonlyArray<string> =>
  blocks.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines])).slice(1)

const hintOf = ({ members, reasons }: Measured): string => {
  if (reasons.size === 0) return ""
  const lines = [...reasons].slice(0, maxReasons).map(([node, reason]) => printable(`  ${node}: ${reason}`))
  const rest = reasons.size > maxReasons ? [`  and ${reasons.size - maxReasons} more`] : []
  return [`the rates leave out ${reasons.size} of ${members.length} nodes:`, ...lines, ...rest].join("\n")
}

/** Lists the nodes, missing peers, calls, topics, caches, extensions and jobs of a cluster, followed by its problems. */
export const listStats = (measured: Measured, { hints, jobs, missing }: Survey, now: number): Listing => {
  const { caches, calls, problems, topics } = measured.figures
  const extensions = extensionRows(measured.extensions)
  const labelOf = labelsOf(measured)
  const nodes = measured.figures.nodes
    .map((row, index) => ({ ...row, startedAt: measured.members[index]?.generation ?? now }))
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
  const nodeRows = nodes.map((row) => [
    row.name,
    row.process === undefined
      ? "?"
      : [row.process.hostname, row.process.script, row.process.pid].filter(Boolean).join(" "),
    row.version ?? "",
    ageOf(now - row.startedAt),
    ...[scaled(row.busy, 100), scaled(row.blocked, 100), scaled(row.memory, 2 ** -20), row.callsPerSecond].map(figure),
    figure(scaled(row.failures, row.period && 1_000 / row.period))
  ])
  const tables: ReadonlyArray<Table> = [
    [["NODE", "PROCESS", "VERSION", "UP", "BUSY %", "BLOCKED %", "MiB", "CALLS/S", "FAILING/S"], nodeRows],
    [
      ["MISSING", "FOR", "REASON"],
      missing.map((peer) => [nameOf(peer), ageOf(now - peer.since), peer.failure?.detail ?? "it went down"])
    ],
    [["CALL", "SERVERS", ...callTitles], calls.map((row) => [row.name, String(row.servers), ...callCells(row)])],
    [["TOPICS", "NODES", ...topicsTitles], topics.map((row) => [row.name, String(row.nodes), ...topicsCells(row)])],
    [
      ["CACHE", "NODES", "READS/S", "HITS %", "FAILED LOOKUPS", "WAITING WRITES"],
      caches.map(({ failedLookups, hitRate, name, nodes: count, readsPerSecond, waitingWrites }) => [
        name,
        String(count),
        figure(readsPerSecond),
        readsPerSecond === 0 ? "-" : figure(scaled(hitRate, 100)),
        String(failedLookups ?? "?"),
        String(waitingWrites ?? "?")
      ])
    ],
    [
      ["EXTENSION", "FIGURE", "NODES", "TOTAL"],
      extensions.map((row) => [row.name, row.figure, String(row.nodes), exact(row.total)])
    ]
  ]
  return {
    records: [
      ...nodes.map((row) => recordOf("node", row)),
      ...missing.map((peer) => recordOf("missing", recordOfPeer(peer, undefined))),
      ...calls.map((row) => recordOf("call", row)),
      ...topics.map((row) => recordOf("topics", row)),
      ...caches.map((row) => recordOf("cache", row)),
      ...extensions.map((row) => recordOf("extension", row)),
      ...jobs.records.map((job) => recordOf("job", job)),
      ...problems.map((problem) => recordOfProblem(problem, labelOf))
    ],
    lines: linesOf([
      ...tables.map(tableLines),
      jobs.records.length > 0 ? jobs.lines : [],
      ...problems.map((problem) => problemLines(problem, labelOf))
    ]),
    hint: [hintOf(measured), ...hints].filter((hint) => hint !== "").join("\n"),
    problems: []
  }
}

/** Lists each node's share of a call, a set of topics or an extension. A name without its prefix, such as `call.`, may match several. */
export const listByNode = (measured: Measured, given: string): Listing => {
  const { callsByNode, problems, topicsByNode } = measured.figures
  const labelOf = labelsOf(measured)
  const matching = <Row extends { readonly node: string }>(
    rows: ReadonlyMap<string, ReadonlyArray<Row>>,
    names: ReadonlyArray<string>
  ): ReadonlyArray<{ readonly name: string } & Row> =>
    [...new Set(names)].flatMap((name) =>
      (rows.get(name) ?? []).map((row) => ({ name, ...row })).toSorted((one, other) => (one.node < other.node ? -1 : 1))
    )
  const calls = matching(callsByNode, [given, `call.${given}`, `rpc.${given}`])
  const topics = matching(topicsByNode, [given, given.replace(/^topics\./, "")])
  const extensions = measured.extensions.filter(({ name }) => name === given)
  const own = problems.filter(
    (problem) =>
      (problem.kind === "failing" || problem.kind === "dropping") &&
      (problem.kind === "failing" ? calls : topics).some(({ name }) => name === problem.name)
  )
  const start = (row: (typeof calls | typeof topics)[number]): Array<string> => [row.name, row.node, row.version ?? ""]
  const tables: ReadonlyArray<Table> = [
    [["CALL", "NODE", "VERSION", ...callTitles], calls.map((row) => [...start(row), ...callCells(row)])],
    [["TOPICS", "NODE", "VERSION", ...topicsTitles], topics.map((row) => [...start(row), ...topicsCells(row)])],
    [
      ["EXTENSION", "NODE", "FIGURE", "VALUE"],
      extensions.map((row) => [row.name, row.node, row.figure, exact(row.value)])
    ]
  ]
  const records = [
    ...calls.map((row) => recordOf("call", row)),
    ...topics.map((row) => recordOf("topics", row)),
    ...extensions.map((row) => recordOf("extension", row))
  ]
  const missing = `no member has a call or a set of topics named ${JSON.stringify(given)}; run "gcluster stats" to list them`
  return {
    records: [...records, ...own.map((problem) => recordOfProblem(problem, labelOf))],
    lines: linesOf([...tables.map(tableLines), ...own.map((problem) => problemLines(problem, labelOf))]),
    hint: hintOf(measured),
    problems: records.length === 0 ? [missing] : []
  }
}
