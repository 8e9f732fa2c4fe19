import { make, refresh, sentence } from "./elements.ts"
import { isBlind, type Judgement } from "./judge.ts"
import type { Known } from "./known.ts"
import { list, plain } from "./words.ts"

interface Shown {
  readonly known: Known
  readonly judgement: Judgement
  readonly shorten: (name: string) => string
  readonly chosen: string | undefined
}

/** The maximum number of sentences. Nodes that do not see the same others share one. */
const maxSentences = 6

const sentencesOf = ({ judgement, known, shorten }: Shown): ReadonlyArray<Element> => {
  const missed = judgement.names.flatMap((from) => {
    const differs = known.views.get(from)?.differs ?? {}
    const names = judgement.names.filter((to) => isBlind(differs[to]))
    return names.length === 0 ? [] : [{ from, names }]
  })
  const same = [...Map.groupBy(missed, ({ names }) => names.join("\n")).values()]
  const sentences = same.slice(0, maxSentences).map((group) => {
    const verb = group.length === 1 ? " does not see " : " do not see "
    const parts = [...list(group.map(({ from }) => from)), verb, ...list(group[0]?.names ?? [])]
    return make("li", {}, ...sentence(parts, shorten))
  })
  const rest = same.length - maxSentences
  return rest > 0 ? [...sentences, make("li", { class: "why" }, `and ${rest} more, which are marked below`)] : sentences
}

const matrix = ({ chosen, judgement, known, shorten }: Shown, width: number): Element => {
  const order = judgement.groups.flat()
  const cellBeside = (label: number) => Math.min(22, Math.floor((width - label) / order.length))
  const wanted = Math.min(110, Math.max(...order.map((name) => shorten(name).length)) * 7 + 10)
  const isLabelled = cellBeside(wanted) >= 12
  const label = isLabelled ? wanted : 0
  const cell = Math.max(2, cellBeside(label))
  const size = cell * order.length
  const marks = { self: "", unseen: "", doubted: "", unknown: "" }
  order.forEach((from, y) => {
    const view = known.views.get(from)
    order.forEach((to, x) => {
      const how = view?.differs[to]
      const square = `M${x * cell} ${y * cell}h${cell}v${cell}h${-cell}z`
      if (from === to) marks.self += square
      else if (view === undefined || view.error !== undefined) marks.unknown += square
      else if (isBlind(how)) marks.unseen += square
      else if (how === "suspect") marks.doubted += `M${x * cell} ${y * cell}h${cell}l${-cell} ${cell}z`
    })
  })
  const lines = cell < 6 ? "" : order.map((_, i) => `M${i * cell} 0V${size}M0 ${i * cell}H${size}`).join("")
  const texts = isLabelled
    ? order.flatMap((name, index) => {
        const middle = index * cell + cell / 2 + 4
        return [
          make("text", { x: -7, y: middle, "text-anchor": "end" }, plain(shorten(name))),
          make("text", { transform: `translate(${middle} -7) rotate(-90)` }, plain(shorten(name)))
        ]
      })
    : []
  const hot = order.indexOf(chosen ?? "")
  const cross = `M0 ${hot * cell}H${size}v${cell}H0zM${hot * cell} 0V${size}h${cell}V0z`
  const whole = size + label + 1
  return make(
    "svg",
    {
      id: "matrix",
      width: whole,
      height: whole,
      viewBox: `${-label} ${-label} ${whole} ${whole}`,
      role: "img",
      "aria-label": "Each row shows how one node sees the others. The list contains the same information."
    },
    make("rect", { class: "seen", width: size, height: size }),
    ...Object.entries(marks).map(([kind, d]) => make("path", { class: kind, d })),
    make("path", { class: "grid-lines", d: lines }),
    ...texts,
    ...(hot < 0 ? [] : [make("path", { class: "hot", d: cross })])
  )
}

const contentOf = (shown: Shown, width: number): ReadonlyArray<Element> => {
  const { blind, broken, groups, names, silent } = shown.judgement
  if (names.length < 2)
    return [make("p", {}, names.length === 0 ? "No nodes are responding." : "There is only one node.")]
  const answered = names.filter((name) => shown.known.views.get(name)?.error === undefined).length
  if (blind.length === 0 && silent.size === 0) {
    const each =
      answered === names.length ? `Each of the ${names.length} nodes` : `Each of the ${answered} nodes that responded`
    return [make("p", {}, `${each} sees all the others.`)]
  }
  const isFew = blind.length <= 3 && silent.size === 0
  // If whole parts do not see each other, the picture and the verdict show it already.
  const isSaid = broken.length === 0 && groups.length > 1 && !isFew
  const sentences = isSaid ? [] : [make("ul", {}, ...sentencesOf(shown))]
  if (isFew) return [...sentences, make("p", { class: "why" }, "All other pairs see each other.")]
  return [
    ...sentences,
    matrix(shown, width),
    make("p", { class: "legend" }, "Each row shows how one node sees the others.")
  ]
}

/** Shows which nodes see each other: in sentences if these are enough, otherwise as a matrix. */
export const showViews = (body: Element, shown: Shown, width: number): void => {
  const { blind, groups, names, silent } = shown.judgement
  const errors = [...shown.known.views].filter(([, { error }]) => error !== undefined).map(([name]) => name)
  refresh(body, [groups, names, blind, [...silent], errors, shown.chosen, width], () => contentOf(shown, width))
}
