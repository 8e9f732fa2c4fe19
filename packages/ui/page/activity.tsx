/** The cards of the calls, the sets of topics and the caches, and their details. */
import type { VNode } from "preact"
import type { Breakdown, CallFigures, TopicFigures, Total } from "../src/internal/update.ts"
import { Cell, Clipped, Name, none, Trend, Unanswered } from "./parts.tsx"
import { usePolled } from "./polling.ts"
import { useShown } from "./shown.ts"
import { Card, type Column, type Row, Table } from "./table.tsx"
import { troubleOf } from "./troubles.ts"
import { bytes, count, figure, millis, percent, period, wholePercent, withoutPrefix } from "./words.ts"

const Title = ({ name }: { readonly name: string }): VNode => (
  <td>
    <span class="who">
      <Name kind="activity" name={name} />
      {name.startsWith("rpc.") && <small>rpc</small>}
    </span>
  </td>
)

const failingOf = (figures: CallFigures | undefined): string | undefined =>
  figures && (figures.failing === 0 ? "0" : percent(figures.failing))

const callColumns: ReadonlyArray<Column> = [["Servers"], ["Calls/s", "trend"], ["Mean time"], ["Running"], ["Failing"]]

export const Calls = (): VNode => {
  const { known } = useShown()
  const hasNotHeld = known.figures.calls.some(({ figures }) => (figures?.notHeld ?? 0) > 0)
  const rows = known.figures.calls.map(({ figures, name, nodes }): Row => {
    const isFailing = troubleOf(known.figures, name) !== undefined
    const cells = (
      <>
        <Title name={name} />
        <Cell value={String(nodes)} />
        <Trend name={name} value={figures && figure(figures.rate)} />
        <Cell value={figures && (figures.meanTime === undefined ? none : millis(figures.meanTime))} />
        <Cell value={figures?.running.toLocaleString("en")} />
        <Cell value={failingOf(figures)} alarm={isFailing} />
        {hasNotHeld && <Cell value={figures?.notHeld ? figures.notHeld.toLocaleString("en") : none} />}
      </>
    )
    return { key: name, tone: isFailing ? "soft" : "", title: withoutPrefix(name), load: figures?.rate, cells }
  })
  return <Card title="Calls" columns={hasNotHeld ? [...callColumns, ["Not held"]] : callColumns} rows={rows} />
}

const topicColumns: ReadonlyArray<Column> = [
  ["Nodes"],
  ["Published/s", "trend"],
  ["Received/s"],
  ["Queued"],
  ["Dropped/s"]
]

export const Topics = (): VNode => {
  const { known } = useShown()
  const rows = known.figures.topics.map(({ figures, name, nodes }): Row => {
    const isDropping = troubleOf(known.figures, name) !== undefined
    const cells = (
      <>
        <Title name={name} />
        <Cell value={String(nodes)} />
        <Trend name={name} value={figures && figure(figures.published)} />
        <Cell value={figures && figure(figures.received)} />
        <Cell value={figures && bytes(figures.queuedBytes)} />
        <Cell value={figures && figure(figures.dropped)} alarm={isDropping} />
      </>
    )
    return { key: name, tone: isDropping ? "soft" : "", title: withoutPrefix(name), load: figures?.published, cells }
  })
  return <Card title="Topics" columns={topicColumns} rows={rows} />
}

const cacheColumns: ReadonlyArray<Column> = [
  ["Nodes"],
  ["Reads/s", "trend"],
  ["Hits"],
  ["Failed lookups", "wide"],
  ["Waiting writes", "wide"]
]

export const Caches = (): VNode => {
  const { known } = useShown()
  const rows = known.figures.caches.map(({ figures, name, nodes }): Row => {
    const isFailing = troubleOf(known.figures, name) !== undefined
    const cells = (
      <>
        <td>
          <span class="name">
            <Clipped text={withoutPrefix(name)} />
          </span>
        </td>
        <Cell value={String(nodes)} />
        <Trend name={name} value={figures && figure(figures.rate)} />
        <Cell value={figures && (figures.hitRate === undefined ? none : wholePercent(figures.hitRate))} />
        <Cell value={figures?.failedLookups?.toLocaleString("en")} alarm={isFailing} />
        <Cell value={figures?.waitingWrites?.toLocaleString("en")} />
      </>
    )
    return { key: name, tone: isFailing ? "soft" : "", title: withoutPrefix(name), load: figures?.rate, cells }
  })
  return <Card title="Caches" columns={cacheColumns} rows={rows} />
}

const aboutCalls = ({ answered, cancelled, failed, notHeld = 0, unserved }: CallFigures, span: number): string => {
  const all = answered + cancelled + failed + unserved
  const unheld = "went to a key that nobody held"
  if (all === 0 && notHeld > 0)
    return `In ${period(span)}, ${count(notHeld, "call")} ${unheld}, and there were no others.`
  if (all === 0) return `There were no calls in ${period(span)}.`
  // As in the row and the problem, every call without an answer has failed.
  const causes = [
    [failed, "ended with an error"],
    [cancelled, "timed out or got cancelled"],
    [unserved, "found no server"]
  ] as const
  const why = causes.flatMap(([number, how]) => (number === 0 ? [] : `${number.toLocaleString("en")} ${how}`))
  const outcome =
    all === answered ? "none failed" : `${(all - answered).toLocaleString("en")} failed: ${why.join(", ")}`
  const others = notHeld === 0 ? "" : ` Another ${count(notHeld, "call")} ${unheld}.`
  return `Of ${count(all, "call")} in ${period(span)}, ${outcome}.${others}`
}

const aboutTopics = ({ published, received }: TopicFigures, span: number): string =>
  `In ${period(span)}, the nodes published ${figure(published)} messages per second, and received ${figure(received)}.`

const unreported = "None of its nodes reports its activity."

interface DetailsProps<Figures> {
  readonly total: Total<Figures>
}

/** The servers of a call, and the callers that found none. */
export const CallDetails = ({ total }: DetailsProps<CallFigures>): VNode => {
  const { known, label } = useShown()
  const polled = usePolled<Breakdown>("activity", { name: total.name })
  const { calls = [] } = polled.answer ?? {}
  const trouble = troubleOf(known.figures, total.name)
  const servers = calls
    .filter(({ isServer }) => isServer)
    .map(({ figures, node }): Row => {
      const isFailing =
        trouble !== undefined && (trouble.nodes.length > 0 ? trouble.nodes.includes(node) : (figures?.failing ?? 0) > 0)
      const cells = (
        <>
          <td>
            <Name kind="node" name={node} />
          </td>
          <Cell value={figures && figure(figures.rate)} />
          <Cell value={figures && (figures.meanTime === undefined ? none : millis(figures.meanTime))} />
          <Cell value={failingOf(figures)} alarm={isFailing} />
        </>
      )
      return { key: node, tone: isFailing ? "soft" : "", title: label(node), load: figures?.rate, cells }
    })
  const callersWith = (outcome: "unserved" | "notHeld") =>
    calls.flatMap(({ figures, node }): ReadonlyArray<Row> => {
      const load = figures?.[outcome] ?? 0
      const cells = (
        <>
          <td>
            <Name kind="node" name={node} />
          </td>
          <Cell value={load.toLocaleString("en")} />
        </>
      )
      return load === 0 ? [] : [{ key: node, tone: "", title: label(node), load, cells }]
    })
  const [callers, unheld] = [callersWith("unserved"), callersWith("notHeld")]
  return (
    <>
      <p>{total.figures === undefined ? unreported : aboutCalls(total.figures, known.figures.span)}</p>
      <Unanswered polled={polled} what="The figures of each node" />
      {servers.length > 0 && <Table first="Server" columns={[["Calls/s"], ["Time"], ["Failing"]]} rows={servers} />}
      {callers.length > 0 && <Table first="Caller" columns={[["No server"]]} rows={callers} />}
      {unheld.length > 0 && <Table first="Caller" columns={[["Not held"]]} rows={unheld} />}
    </>
  )
}

/** The nodes that have opened a set of topics. */
export const TopicDetails = ({ total }: DetailsProps<TopicFigures>): VNode => {
  const { known, label } = useShown()
  const polled = usePolled<Breakdown>("activity", { name: total.name })
  const { topics = [] } = polled.answer ?? {}
  const rows = topics.map(({ figures, node }): Row => {
    const isDropping = (figures?.dropped ?? 0) > 0
    const cells = (
      <>
        <td>
          <Name kind="node" name={node} />
        </td>
        <Cell value={figures && figure(figures.published)} />
        <Cell value={figures && figure(figures.received)} />
        <Cell value={figures && figure(figures.dropped)} alarm={isDropping} />
      </>
    )
    return { key: node, tone: isDropping ? "soft" : "", title: label(node), load: figures?.received, cells }
  })
  return (
    <>
      <p>{total.figures === undefined ? unreported : aboutTopics(total.figures, known.figures.span)}</p>
      <Unanswered polled={polled} what="The figures of each node" />
      {rows.length > 0 && <Table first="Per second" columns={[["Out"], ["In"], ["Dropped"]]} rows={rows} />}
    </>
  )
}
