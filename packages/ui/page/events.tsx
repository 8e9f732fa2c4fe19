import type { ComponentChildren, VNode } from "preact"
import { useState } from "preact/hooks"
import type { Gap, Happening, Kind } from "../src/internal/update.ts"
import { Foreign, Glyph, Sentence, ShowAll, type Sign } from "./parts.tsx"
import { useShown } from "./shown.ts"
import { byName, list, when } from "./words.ts"

/** The number of events that are shown until the reader asks for all. */
const fewEvents = 14

const texts: Readonly<
  Record<Exclude<Kind, "leader" | "failing">, readonly [one: string, several: string, sign: Sign]>
> = {
  up: ["joined", "joined", "ok"],
  restarted: ["restarted", "restarted", "ok"],
  updated: ["changed its metadata", "changed their metadata", "none"],
  suspected: ["is silent", "are silent", "soft"],
  recovered: ["is responding again", "are responding again", "ok"],
  unreachable: ["can only be reached by some nodes", "can only be reached by some nodes", "soft"],
  reachable: ["is reachable again", "are reachable again", "ok"],
  dropped: ["was dropped by some nodes", "were dropped by some nodes", "soft"],
  lost: ["stopped responding to this page", "stopped responding to this page", "none"],
  regained: ["is known to be up again", "are known to be up again", "none"],
  down: ["is down", "are down", "bad"],
  stopping: ["is stopping", "are stopping", "none"],
  left: ["left", "left", "left"],
  name_conflict: ["shares its name with another node", "share their names with other nodes", "bad"]
}

/** Events that nodes can report differently, so the number of reporters is shown. */
const disputable: ReadonlySet<Kind> = new Set(["dropped", "down", "suspected", "recovered", "unreachable", "reachable"])

interface LineProps {
  readonly at: number
  readonly sign: Sign
  readonly nodes: ReadonlyArray<string>
  readonly children: ComponentChildren
}

const Line = ({ at, children, nodes, sign }: LineProps): VNode => {
  const { known, label } = useShown()
  return (
    <li>
      <time dateTime={new Date(at).toJSON()}>{when(at, known.at)}</time>
      <Glyph sign={sign} />
      <span>
        <Sentence parts={list(nodes.toSorted((a, b) => byName(label(a), label(b))))} />
        {nodes.length > 0 && " "}
        {children}
      </span>
    </li>
  )
}

const Event = ({ among, at, by, from, job = "", kind, nodes, why }: Happening): VNode => {
  if (kind === "leader") {
    return (
      <Line at={at} sign="lead" nodes={nodes}>
        {from === undefined ? "is the leader of " : "took over "}
        <b>
          <Foreign text={job} />
        </b>
        {from !== undefined && <Sentence parts={[" from ", { name: from }]} />}
      </Line>
    )
  }
  if (kind === "failing") {
    return (
      <Line at={at} sign="soft" nodes={[]}>
        {"The job "}
        <b>
          <Foreign text={job} />
        </b>
        {" began to fail"}
      </Line>
    )
  }
  const [one, several, sign] = texts[kind]
  return (
    <Line at={at} sign={sign} nodes={nodes}>
      {nodes.length === 1 ? one : several}
      {why !== undefined && <Sentence parts={[": ", { text: why.replace(/\.$/, "") }]} />}
      {disputable.has(kind) && by > 0 && by < among - nodes.length && <small>{`reported by ${by} of ${among}`}</small>}
    </Line>
  )
}

const Unwatched = ({ from, to }: Gap): VNode => (
  <Line at={from} sign="left" nodes={[]}>
    This page wasn't watching until {when(to, useShown().known.at)}, so events may be missing
  </Line>
)

/** Lists the latest events, the newest first. */
export const Events = (): VNode | null => {
  const { gaps, happened, starts } = useShown().known
  const [showsAll, setShowsAll] = useState(false)
  // The server learns of some events long after they have happened.
  const lines = [
    ...starts.map(({ at, nodes }) => ({
      at,
      line: (
        <Line key={`start ${at}`} at={at} sign="none" nodes={nodes}>
          started
        </Line>
      )
    })),
    ...happened.map((each) => ({ at: each.at, line: <Event key={each.id} {...each} /> })),
    ...gaps.map((each) => ({ at: each.from, line: <Unwatched key={`gap ${each.to}`} {...each} /> }))
  ]
  const all = lines.toSorted((a, b) => a.at - b.at).toReversed()
  if (all.length === 0) return null
  return (
    <section id="events" aria-label="Events">
      <h2>Events</h2>
      <ol>{(showsAll ? all : all.slice(0, fewEvents)).map(({ line }) => line)}</ol>
      {all.length > fewEvents && (
        <p class="rest">
          <ShowAll all={`${all.length} events`} isOn={showsAll} onChange={setShowsAll} />
        </p>
      )}
    </section>
  )
}
