import type { Absent, Links, Node as Member } from "../src/internal/update.ts"
import { byId, foreign, make, nameButton, refresh } from "./elements.ts"
import { isBlind, type Judgement, stateOf } from "./judge.ts"
import type { Known } from "./known.ts"
import { asSentence, bytes, millis, when } from "./words.ts"

type Row = readonly [term: string, text: string | undefined, isCode?: boolean]

const rowsOf = (rows: ReadonlyArray<Row>): Element =>
  make(
    "dl",
    {},
    ...rows.flatMap(([term, text, isCode]) => {
      if (text === undefined || text === "") return []
      // A text that scrolls must be reachable by keyboard.
      const attributes = isCode ? { class: "code", tabindex: text.length > 300 ? 0 : undefined } : {}
      return [make("dt", {}, foreign(term)), make("dd", attributes, foreign(text))]
    })
  )

const factsOf = ({ addresses, instance, startedAt, version }: Member, now: number): ReadonlyArray<Row> => [
  ["Version", version],
  ["Started", when(startedAt, now)],
  ["Instance", instance, true],
  ["Addresses", addresses.join("\n"), true]
]

const reasonsOf = ({ addresses, detail, remedy, since, sources }: Absent, now: number): ReadonlyArray<Row> => [
  ["How to fix it", remedy && asSentence(remedy)],
  ["What failed", detail && asSentence(detail)],
  ["Since", when(since, now)],
  ["Found by", sources.join(", ")],
  ["Addresses", addresses.join("\n"), true]
]

const summaryOf = (known: Known, { names }: Judgement, name: string): string => {
  const others = names.filter((each) => each !== name)
  const seenBy = others.filter((each) => !isBlind(known.views.get(each)?.differs[name])).length
  const view = known.views.get(name)
  const blind = Object.values(view?.differs ?? {}).filter(isBlind).length
  const sees =
    view === undefined || view.error !== undefined ? "" : `, and sees ${others.length - blind} of ${others.length}`
  return `Seen by ${seenBy} of ${others.length} other nodes${sees}.`
}

/** The chosen node and its links; `undefined` if there is none, or they are not known yet. */
interface Chosen {
  readonly name: string | undefined
  readonly links: Links | undefined
  readonly shorten: (name: string) => string
}

const linksOf = ({ slowest, total }: Links, shorten: (name: string) => string): ReadonlyArray<Element> => {
  if (slowest.length === 0) return []
  const heads = [
    make("th", { scope: "col" }, "To"),
    make("th", { scope: "col", class: "number" }, "Round trip"),
    make("th", { scope: "col", class: "number" }, "Waiting")
  ]
  const rows = slowest.map(({ name, rtt, waiting }) =>
    make(
      "tr",
      {},
      make("td", {}, nameButton(name, shorten(name))),
      make("td", { class: "number" }, rtt === undefined ? "" : millis(rtt)),
      make("td", { class: "number" }, bytes(waiting))
    )
  )
  return [
    make("h3", { id: "links-title" }, total > slowest.length ? `The slowest of ${total} links` : "Links"),
    make(
      "table",
      { "aria-labelledby": "links-title" },
      make("thead", {}, make("tr", {}, ...heads)),
      make("tbody", {}, ...rows)
    )
  ]
}

/** Shows the details of the chosen node. */
export const showDetail = (
  box: HTMLElement,
  known: Known,
  judgement: Judgement,
  { links, name, shorten }: Chosen
): void => {
  const node = known.nodes.get(name ?? "")
  const absent = known.absent.get(name ?? "")
  box.hidden = name === undefined || (node === undefined && absent === undefined)
  if (box.hidden || name === undefined) return
  const summary = node === undefined ? asSentence(absent?.why ?? "") : summaryOf(known, judgement, name)
  refresh(box, [name, node, absent, summary, stateOf(known, judgement, name)], () => {
    const rows = node !== undefined ? factsOf(node, known.at) : absent === undefined ? [] : reasonsOf(absent, known.at)
    const metadata = Object.entries(node?.metadata ?? {}).map(([key, value]): Row => [key, value, true])
    return [
      make(
        "div",
        { class: "top" },
        make("h2", { id: "detail-name", tabindex: -1 }, foreign(name)),
        make("button", { id: "close", type: "button" }, "Close")
      ),
      make("p", {}, summary),
      rowsOf(rows),
      ...(metadata.length > 0 ? [make("h3", {}, "Metadata"), rowsOf(metadata)] : []),
      make("div", { id: "links" })
    ]
  })
  // The links change every other second. They are refreshed apart, so that a selection in the other details is kept.
  const shown = node === undefined ? undefined : links
  refresh(byId("links"), shown, () => (shown === undefined ? [] : linksOf(shown, shorten)))
}
