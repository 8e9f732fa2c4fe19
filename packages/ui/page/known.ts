import type {
  Absent,
  Difference,
  FailingSource,
  Figures,
  Gap,
  Happening,
  Job,
  Node,
  Process,
  Start,
  Update,
  View
} from "../src/internal/update.ts"

/** A value in a chart. */
interface Point {
  readonly at: number
  readonly value: number
}

/** The milliseconds that a chart covers. */
export const chartSpan = 120_000

/** The state of the cluster, as received from the server. */
export interface Known {
  cluster: string
  /** The time of the last update, or 0 if there has been none. */
  at: number
  watchedSince: number
  isSettled: boolean
  isSearching: boolean
  failingSources: ReadonlyArray<FailingSource>
  readonly nodes: Map<string, Node>
  readonly views: Map<string, View>
  readonly absent: Map<string, Absent>
  checking: ReadonlyArray<string>
  readonly jobs: Map<string, Job>
  readonly processes: Map<string, Process>
  happened: ReadonlyArray<Happening>
  starts: ReadonlyArray<Start>
  gaps: ReadonlyArray<Gap>
  figures: Figures
  /** The points of each chart, by the name of its node, call or set of topics. Only a node's name contains an `@`. */
  readonly charts: Map<string, ReadonlyArray<Point>>
}

export const unknown = (): Known => ({
  cluster: "",
  at: 0,
  watchedSince: 0,
  isSettled: false,
  isSearching: false,
  failingSources: [],
  nodes: new Map(),
  views: new Map(),
  absent: new Map(),
  checking: [],
  jobs: new Map(),
  processes: new Map(),
  happened: [],
  starts: [],
  gaps: [],
  figures: { at: 0, span: 0, isFlawless: false, loads: [], calls: [], topics: [], caches: [], troubles: [] },
  charts: new Map()
})

/** Whether it is known how a member sees the others. */
export const hasView = ({ views }: Known, name: string): boolean => {
  const view = views.get(name)
  return view !== undefined && view.error === undefined
}

/** How one member sees another, or `undefined` if it considers it alive. */
export const differenceOf = (known: Known, from: string, to: string): Difference | undefined =>
  hasView(known, from) ? known.views.get(from)?.differs[to] : "unknown"

const change = <A>(map: Map<string, A>, changes: Readonly<Record<string, A | null>> = {}): void => {
  for (const [name, value] of Object.entries(changes)) {
    if (value === null) map.delete(name)
    else map.set(name, value)
  }
}

const extendCharts = (charts: Known["charts"], { at, caches, calls, loads, topics }: Figures): void => {
  const totals = [...calls, ...topics, ...caches].map(({ figures, name }) => ({ name, latest: figures?.latest }))
  for (const { latest, name } of [...loads, ...totals]) {
    if (latest !== undefined) charts.set(name, [...(charts.get(name) ?? []), { at, value: latest }])
  }
  for (const [name, points] of charts) {
    const recent = points.filter((point) => point.at >= at - chartSpan)
    if (recent.length === 0) charts.delete(name)
    else charts.set(name, recent)
  }
}

/** Applies an update to the state. */
export const apply = (known: Known, update: Update): void => {
  if (update.reset) {
    for (const map of [known.nodes, known.views, known.absent, known.jobs, known.processes]) map.clear()
    known.happened = []
    known.figures = unknown().figures
  }
  known.cluster = update.cluster ?? known.cluster
  known.at = update.at
  known.watchedSince = update.watchedSince ?? known.watchedSince
  known.isSettled = update.isSettled ?? known.isSettled
  known.isSearching = update.isSearching ?? known.isSearching
  known.failingSources = update.failingSources ?? known.failingSources
  change(known.nodes, update.nodes)
  change(known.views, update.views)
  change(known.absent, update.absent)
  change(known.jobs, update.jobs)
  change(known.processes, update.processes)
  known.checking = update.checking ?? known.checking
  known.gaps = update.gaps ?? known.gaps
  known.starts = update.starts ?? known.starts
  if (update.figures !== undefined) {
    if (update.figures.at !== known.figures.at) extendCharts(known.charts, update.figures)
    known.figures = update.figures
  }
  const happened = new Map(known.happened.map((each) => [each.id, each]))
  for (const each of update.happened ?? []) happened.set(each.id, each)
  known.happened = [...happened.values()].filter(({ nodes }) => nodes.length > 0).slice(-200)
}
