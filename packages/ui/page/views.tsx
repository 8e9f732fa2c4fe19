/** The card that shows which nodes see each other, as a map and in sentences or a matrix. */
import type { VNode } from "preact"
import { useLayoutEffect, useRef, useState } from "preact/hooks"
import { isBlind } from "./judge.ts"
import { differenceOf } from "./known.ts"
import { Sentence } from "./parts.tsx"
import { Picture } from "./picture.ts"
import { type Shown, useShown } from "./shown.ts"
import { abbreviate, list } from "./words.ts"

/** The maximum number of sentences about missing links. Nodes that miss the same peers share a sentence. */
const maxSentences = 6

/** The maximum number of nodes on the map. With more, it would have no room for their names. */
const maxMapped = 40

/** The width that the matrix is drawn for, in pixels. It shrinks on a narrower screen. */
const matrixWidth = 360

/** The maximum number of characters in a label of the matrix. */
const maxMatrixLabel = 14

const chosenNode = ({ chosen }: Shown): string | undefined => (chosen?.kind === "node" ? chosen.name : undefined)

/** The map moves its nodes in each animation frame, so `Picture` draws it without Preact. */
const NodeMap = (): VNode => {
  const shown = useShown()
  const map = useRef<SVGSVGElement>(null)
  const picture = useRef<Picture | undefined>(undefined)
  const [width, setWidth] = useState(0)
  const drawnWidth = useRef(-1)
  useLayoutEffect(() => {
    const element = map.current as SVGSVGElement
    picture.current = new Picture(element, (name) => shown.choose({ kind: "node", name }))
    const observer = new ResizeObserver(() => setWidth(element.clientWidth))
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  useLayoutEffect(() => {
    picture.current?.draw({ ...shown, chosen: chosenNode(shown) }, width !== drawnWidth.current)
    drawnWidth.current = width
  })
  return (
    <svg
      id="map"
      ref={map}
      role="group"
      aria-label="Members. Use the arrow keys to move between them, and press Enter for details."
    />
  )
}

const Sentences = (): VNode => {
  const { judgement, known } = useShown()
  const missed = judgement.names.flatMap((from) => {
    const differs = known.views.get(from)?.differs ?? {}
    const names = judgement.names.filter((to) => isBlind(differs[to]))
    return names.length === 0 ? [] : [{ from, names }]
  })
  const same = [...Map.groupBy(missed, ({ names }) => names.join("\n"))]
  return (
    <ul>
      {same.slice(0, maxSentences).map(([key, group]) => {
        const verb = group.length === 1 ? " does not see " : " do not see "
        return (
          <li key={key}>
            <Sentence parts={[...list(group.map(({ from }) => from)), verb, ...list(group[0]?.names ?? []), "."]} />
          </li>
        )
      })}
      {same.length > maxSentences && <li class="dim">The matrix marks {same.length - maxSentences} more.</li>}
    </ul>
  )
}

const Matrix = (): VNode => {
  const shown = useShown()
  const order = shown.judgement.groups.flat()
  const labels = abbreviate(order.map(shown.label), maxMatrixLabel)
  const cellBeside = (margin: number) => Math.min(22, Math.floor((matrixWidth - margin) / order.length))
  const wanted = Math.max(...labels.map(({ length }) => length)) * 7 + 10
  const margin = cellBeside(wanted) >= 12 ? wanted : 0
  const cell = Math.max(2, cellBeside(margin))
  const size = cell * order.length
  const marks = { self: "", unseen: "", doubted: "", unknown: "" }
  order.forEach((from, y) => {
    order.forEach((to, x) => {
      const how = differenceOf(shown.known, from, to)
      const square = `M${x * cell} ${y * cell}h${cell}v${cell}h${-cell}z`
      if (from === to) marks.self += square
      else if (how === "unknown") marks.unknown += square
      else if (isBlind(how)) marks.unseen += square
      else if (how === "suspect") marks.doubted += `M${x * cell} ${y * cell}h${cell}l${-cell} ${cell}z`
    })
  })
  const lines = cell < 6 ? "" : order.map((_, i) => `M${i * cell} 0V${size}M0 ${i * cell}H${size}`).join("")
  const hot = order.indexOf(chosenNode(shown) ?? "")
  const whole = size + margin + 1
  return (
    <svg
      id="matrix"
      width={whole}
      height={whole}
      viewBox={`${-margin} ${-margin} ${whole} ${whole}`}
      role="img"
      aria-label="A matrix of the nodes that see each other. The problems above contain the same information."
    >
      <rect class="seen" width={size} height={size} />
      {Object.entries(marks).map(([kind, d]) => (
        <path key={kind} class={kind} d={d} />
      ))}
      <path class="grid-lines" d={lines} />
      {margin > 0 &&
        labels.map((label, index) => (
          <g key={order[index]}>
            <text x={-7} y={(index + 0.5) * cell + 4} text-anchor="end">
              {label}
            </text>
            <text transform={`translate(${(index + 0.5) * cell + 4} -7) rotate(-90)`}>{label}</text>
          </g>
        ))}
      {hot >= 0 && <path class="hot" d={`M0 ${hot * cell}H${size}v${cell}H0zM${hot * cell} 0V${size}h${cell}V0z`} />}
    </svg>
  )
}

/** The card that shows which nodes see each other. It only appears while some pair of nodes doesn't. */
export const Views = (): VNode | null => {
  const { blind, broken, groups, isComplete, names, silent } = useShown().judgement
  if (blind.length === 0) return null
  const hasMap = names.length <= maxMapped
  const isFew = blind.length <= 3 && silent.size === 0 && isComplete
  // If whole parts don't see each other, the map and the headline already say so.
  const isSaid = broken.length === 0 && groups.length > 1 && !isFew
  return (
    <section id="views" aria-label="Which nodes see each other">
      <h2>Which nodes see each other</h2>
      <div>
        {hasMap ? <NodeMap /> : <Sentences />}
        <div>
          {hasMap && !isSaid && <Sentences />}
          {!isFew && <Matrix />}
          <p class="dim">
            {isFew
              ? "All other pairs see each other."
              : "Each row shows how one node sees the others. A red square is a node that it doesn't see, a triangle " +
                "is a silent one, and an empty square is unknown."}
          </p>
        </div>
      </div>
    </section>
  )
}
