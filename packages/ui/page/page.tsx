/** The layout of the page, with the state that belongs to the reader: the filter and the chosen details. */
import type { VNode } from "preact"
import { useMemo, useRef, useState } from "preact/hooks"
import { Caches, Calls, Topics } from "./activity.tsx"
import { useChoice } from "./choice.ts"
import { Details } from "./details.tsx"
import { Events } from "./events.tsx"
import { Heading, Headline } from "./headline.tsx"
import { Jobs } from "./jobs.tsx"
import { Nodes, Versions } from "./nodes.tsx"
import { Foreign } from "./parts.tsx"
import { FilteredKey, Presence } from "./presences.tsx"
import { type Shown, ShownContext } from "./shown.ts"
import { Views } from "./views.tsx"
import { count, period } from "./words.ts"

interface PageProps extends Pick<Shown, "judgement" | "known" | "label"> {
  /** Why no updates are arriving, or an empty string while they are. */
  readonly outage: string
}

/** Stands in for the page until the first update arrives, because nothing can be said about the cluster yet. */
export const NoData = ({ why }: { readonly why: string }): VNode => (
  <main id="no-data">
    <Heading sign="none">{why === "" ? "Connecting" : "The cluster cannot be shown"}</Heading>
    <p id="summary" role="alert">
      {why}
    </p>
  </main>
)

const { timeZone } = Intl.DateTimeFormat().resolvedOptions()

export const Page = ({ judgement, known, label, outage }: PageProps): VNode => {
  const { choose, chosen } = useChoice()
  const [filter, setFilter] = useState("")
  const matches = (texts: ReadonlyArray<string>) =>
    texts.some((text) => text.toLowerCase().includes(filter.toLowerCase()))
  const answered = [...known.views.values()].filter(({ error }) => error === undefined).length
  const columns = useRef<HTMLDivElement>(null)
  const isOpen = chosen !== undefined
  // The details limit the height of their column, and a page that became shorter would scroll.
  const height = useMemo(() => `${columns.current?.offsetHeight ?? 0}px`, [isOpen])
  const { span } = known.figures
  return (
    <ShownContext.Provider value={{ known, judgement, label, chosen, choose, matches }}>
      <div id="lost" role="alert" hidden={outage === ""}>
        {outage}
      </div>
      <header>
        <b>
          <Foreign text={known.cluster} />
        </b>
        <span id="asked">
          {answered > 0 && `${outage === "" ? "live, " : ""}as seen by ${count(answered, "node")}`}
        </span>
        <input
          type="search"
          aria-label="Filter"
          placeholder="Filter"
          spellcheck={false}
          onInput={(event) => setFilter(event.currentTarget.value.trim())}
        />
      </header>
      <main class={outage === "" ? undefined : "stale"}>
        <Headline />
        {filter !== "" && <FilteredKey text={filter} />}
        <div class="columns" ref={columns} style={{ "--height": height }}>
          <div class="column" id="tables">
            <Views />
            <Versions />
            <Nodes />
            <Calls />
            <Topics />
            <Caches />
            <Jobs />
          </div>
          <div class="column" id="side">
            {chosen !== undefined && <Details key={`${chosen.kind} ${chosen.name}`} choice={chosen} />}
            <Events />
            <Presence />
          </div>
        </div>
      </main>
      <footer>
        {span > 0 && `Figures cover ${period(span)}, and charts the last 2 minutes. `}
        Times are in {timeZone}. This page is read-only and never changes the cluster.
      </footer>
    </ShownContext.Provider>
  )
}
