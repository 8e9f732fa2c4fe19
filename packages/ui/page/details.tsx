/** The details of whatever the reader has chosen: a card beside the tables, or a sheet on a narrow screen. */
import type { ComponentChildren, VNode } from "preact"
import { useLayoutEffect, useRef } from "preact/hooks"
import type { Absent, Breakdown, Difference, Links, Node } from "../src/internal/update.ts"
import { CallDetails, TopicDetails } from "./activity.tsx"
import { differenceOf, hasView } from "./known.ts"
import { Cell, Foreign, Name, Sentence, Unanswered } from "./parts.tsx"
import { usePolled } from "./polling.ts"
import { PresenceDetails } from "./presences.tsx"
import { Problems } from "./problems.tsx"
import { type Choice, type Shown, useShown } from "./shown.ts"
import { type Row, Table } from "./table.tsx"
import {
  asSentence,
  bytes,
  count,
  figure,
  hostOf,
  list,
  millis,
  type Part,
  when,
  wholePercent,
  withoutPrefix
} from "./words.ts"

/** The maximum number of calls, sets of topics or jobs that the details of a node name. */
const maxNamed = 20

interface FactProps {
  readonly term: string
  readonly parts: ReadonlyArray<Part>
  readonly isCode?: boolean
}

const Fact = ({ isCode = false, parts, term }: FactProps): VNode | null =>
  parts.length === 0 ? null : (
    <>
      <dt>{term}</dt>
      <dd class={isCode ? "code" : undefined}>
        <Sentence parts={parts} />
      </dd>
    </>
  )

const lines = (texts: ReadonlyArray<string | undefined>): ReadonlyArray<Part> =>
  texts.flatMap((text, index) => (text === undefined ? [] : [...(index === 0 ? [] : ["\n"]), { text }]))

const processOf = ({ known }: Shown, name: string): ReadonlyArray<Part> => {
  const process = known.processes.get(name)
  if (process === undefined) return ["on ", { text: hostOf(name) }, ", with an unknown pid"]
  const { hostname, pid, runtime, script } = process
  return [
    ...(script === "" ? [] : [{ text: script }, ", "]),
    `pid ${pid} on `,
    { text: hostname },
    ", ",
    { text: runtime }
  ]
}

const viewOf = ({ judgement, known }: Shown, name: string): string => {
  const others = judgement.names.filter((each) => each !== name)
  if (others.length === 0) return "No other node is known to be up."
  const tally = (differences: ReadonlyArray<Difference | undefined>, noun: string): string => {
    const seen = differences.filter((how) => how === undefined).length
    const unknown = differences.filter((how) => how === "unknown").length
    return `${seen} of ${count(others.length, noun)}${unknown === 0 ? "" : ` (${unknown} unknown)`}`
  }
  const seenBy = tally(
    others.map((each) => differenceOf(known, each, name)),
    "other node"
  )
  const sees = tally(
    others.map((each) => differenceOf(known, name, each)),
    "node"
  )
  return hasView(known, name) ? `Seen by ${seenBy}, and sees ${sees}.` : `Seen by ${seenBy}. What it sees is unknown.`
}

const SlowestLinks = ({ name }: { readonly name: string }): VNode | null => {
  const { answer, failure } = usePolled<Links>("links", { node: name })
  if (answer === undefined || failure !== undefined)
    return <Unanswered polled={{ answer: undefined, failure }} what="Its links" />
  if (answer.slowest.length === 0) return null
  const rows = answer.slowest.map((link, place): Row => {
    const cells = (
      <>
        <td>
          <Name kind="node" name={link.name} />
        </td>
        <Cell value={link.rtt === undefined ? undefined : millis(link.rtt)} />
        <Cell value={bytes(link.waiting)} />
      </>
    )
    return { key: link.name, tone: "", title: link.name, place, cells }
  })
  return (
    <Table
      first={answer.total > rows.length ? "Slowest links" : "Links"}
      columns={[["Round trip"], ["Waiting"]]}
      rows={rows}
    />
  )
}

const LoadFacts = ({ name }: { readonly name: string }): VNode => {
  const { busy, calls, memory } = useShown().known.figures.loads.find((each) => each.name === name) ?? {}
  return (
    <>
      <Fact term="Event loop" parts={[busy === undefined ? "unknown" : `${wholePercent(busy)} busy`]} />
      <Fact term="Memory" parts={[memory === undefined ? "unknown" : bytes(memory).join(" ")]} />
      <Fact term="Calls/s" parts={[calls === undefined ? "unknown" : figure(calls)]} />
    </>
  )
}

/** The problems of a node, apart from its absence, which its details describe themselves. */
const OwnProblems = ({ name }: { readonly name: string }): VNode => (
  <Problems
    problems={useShown().judgement.problems.filter(({ absent, nodes }) => absent === undefined && nodes.includes(name))}
  />
)

const MemberDetails = ({ name, node }: { readonly name: string; readonly node: Node }): VNode => {
  const shown = useShown()
  const { known } = shown
  const polled = usePolled<Breakdown>("activity", { name })
  const { names = [] } = polled.answer ?? {}
  const keysOf = (areTopics: boolean) =>
    list(
      names.filter((key) => key.startsWith("topics.") === areTopics),
      maxNamed,
      (key) => ({ key })
    )
  const jobsOf = (role: "leaders" | "candidates") =>
    list(
      [...known.jobs].flatMap(([job, each]) => (each[role].includes(name) ? [job] : [])),
      maxNamed,
      (text) => ({ text })
    )
  return (
    <>
      <p>{viewOf(shown, name)}</p>
      <dl>
        <Fact term="Version" parts={lines([node.version])} />
        <LoadFacts name={name} />
      </dl>
      <SlowestLinks name={name} />
      <OwnProblems name={name} />
      <dl>
        <Fact term="Process" parts={processOf(shown, name)} />
        <Fact term="Node" parts={lines([name])} isCode />
        <Fact term="Address" parts={lines(node.addresses)} isCode />
        <Fact term="Started" parts={[when(node.startedAt, known.at)]} />
        <Fact term="Serves" parts={keysOf(false)} />
        <Fact term="Topics" parts={keysOf(true)} />
        <Fact term="Leads" parts={jobsOf("leaders")} />
        <Fact term="Candidate" parts={jobsOf("candidates")} />
        <Fact term="Metadata" parts={lines(node.appKeys.map((key) => `${key}=${node.metadata[key]}`))} isCode />
        <Fact term="Instance" parts={lines([node.instance])} isCode />
      </dl>
      <Unanswered polled={polled} what="Its calls and topics" />
    </>
  )
}

const AbsentDetails = ({ absent, name }: { readonly name: string; readonly absent: Absent }): VNode => {
  const shown = useShown()
  const { addresses, detail, mayBeOlder, remedy, since, sources, version, was, why } = absent
  return (
    <>
      <p>
        <Foreign text={asSentence(why)} />
      </p>
      <OwnProblems name={name} />
      <dl>
        <Fact term="Fix" parts={lines([remedy && asSentence(remedy)])} />
        <Fact term="What failed" parts={lines([detail && asSentence(detail)])} />
        <Fact term="Since" parts={[when(since, shown.known.at), ...(mayBeOlder ? [" or earlier"] : [])]} />
        {was !== "never" && <Fact term="Process" parts={processOf(shown, name)} />}
        <Fact term="Node" parts={lines([name])} isCode />
        <Fact term="Address" parts={lines(addresses)} isCode />
        <Fact term="Version" parts={lines([version])} />
        <Fact term="Found by" parts={lines(sources)} />
      </dl>
    </>
  )
}

const contentOf = (shown: Shown, { kind, name }: Choice): ComponentChildren => {
  const { known } = shown
  // After a reload, the details can be open before the server has heard of their subject.
  const waiting = known.isSettled ? undefined : <p>Waiting for the nodes to report.</p>
  if (kind === "presence") return <PresenceDetails name={name} />
  if (kind === "activity") {
    const call = known.figures.calls.find((each) => each.name === name)
    if (call !== undefined) return <CallDetails total={call} />
    const topics = known.figures.topics.find((each) => each.name === name)
    return topics === undefined ? (waiting ?? <p>No node uses this name any more.</p>) : <TopicDetails total={topics} />
  }
  const [node, absent] = [known.nodes.get(name), known.absent.get(name)]
  if (node !== undefined) return <MemberDetails name={name} node={node} />
  if (absent !== undefined) return <AbsentDetails name={name} absent={absent} />
  return (
    waiting ?? (
      <>
        <p>This node is no longer a member.</p>
        <dl>
          <Fact term="Process" parts={processOf(shown, name)} />
          <Fact term="Node" parts={lines([name])} isCode />
        </dl>
      </>
    )
  )
}

export const Details = ({ choice }: { readonly choice: Choice }): VNode => {
  const shown = useShown()
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => heading.current?.focus(), [choice])
  const { kind, name } = choice
  return (
    <section id="detail" aria-label="Details">
      <div class="top">
        <h2 ref={heading} tabIndex={-1}>
          <Foreign text={kind === "node" ? shown.label(name) : kind === "activity" ? withoutPrefix(name) : name} />
        </h2>
        <button id="close" type="button" onClick={() => shown.choose(undefined)}>
          Close
        </button>
      </div>
      {contentOf(shown, choice)}
    </section>
  )
}
