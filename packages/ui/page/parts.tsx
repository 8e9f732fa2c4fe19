/** The small components that all cards share. A text from a node only reaches the page through `Foreign` or `plain`. */
import type { VNode } from "preact"
import { chartSpan } from "./known.ts"
import type { Polled } from "./polling.ts"
import { type Choice, useShown } from "./shown.ts"
import { cut, type Part, plain, type Quantity, withoutPrefix } from "./words.ts"

/** A text from a node. Its writing direction doesn't affect the text around it. */
export const Foreign = ({ text }: { readonly text: string }): VNode => <bdi>{plain(text)}</bdi>

const ring = "M2 8a6 6 0 1 0 12 0a6 6 0 1 0-12 0"

const shapes = {
  ok: "M1 8a7 7 0 1 0 14 0a7 7 0 1 0-14 0",
  soft: "M8 1 15 8 8 15 1 8Z",
  bad: "M2.5 2.5 13.5 13.5M13.5 2.5 2.5 13.5",
  none: ring,
  left: ring,
  lead: "M1 8h13M8 2l6 6-6 6"
}

export type Sign = keyof typeof shapes

/** An icon with a shape as well as a colour, for readers who can't tell the colours apart. */
export const Glyph = ({ meaning, sign }: { readonly sign: Sign; readonly meaning?: string }): VNode => (
  <svg class={`glyph ${sign}`} viewBox="0 0 16 16" role="img" aria-label={meaning} aria-hidden={meaning === undefined}>
    <path d={shapes[sign]} />
  </svg>
)

/** The number of characters at the end of a name that stay visible. The names of pods differ there. */
const tailLength = 6

/** A name that loses its middle if there isn't enough room for it. */
export const Clipped = ({ text }: { readonly text: string }): VNode => {
  const characters = Array.from(plain(text))
  if (characters.length <= 2 * tailLength) return <Foreign text={text} />
  return (
    <bdi class="clipped">
      <span>{characters.slice(0, -tailLength).join("")}</span>
      <span>{characters.slice(-tailLength).join("")}</span>
    </bdi>
  )
}

/** The longest name that a sentence shows in full. */
export const maxNameLength = 40

/** A button that opens the details of a node, a call, a set of topics or a presence. */
export const Name = ({ inSentence = false, kind, name }: Choice & { readonly inSentence?: boolean }): VNode => {
  const { choose, label } = useShown()
  const text = kind === "node" ? label(name) : kind === "activity" ? withoutPrefix(name) : name
  const shared = { class: "name", title: plain(text), "aria-label": plain(text), onClick: () => choose({ kind, name }) }
  if (!inSentence) {
    return (
      <button type="button" {...shared}>
        <Clipped text={text} />
      </button>
    )
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" && event.key !== " ") return
    event.preventDefault()
    shared.onClick()
  }
  // A real button is a box that can't wrap with the sentence around it.
  return (
    <span role="button" tabIndex={0} onKeyDown={onKeyDown} {...shared}>
      <Foreign text={cut(text, maxNameLength)} />
    </span>
  )
}

/** A sentence in which each name opens its details. */
export const Sentence = ({ parts }: { readonly parts: ReadonlyArray<Part> }): VNode => (
  <>
    {parts.map((part) => {
      if (typeof part === "string") return part
      if ("name" in part) return <Name kind="node" name={part.name} inSentence />
      if ("key" in part) return <Name kind="activity" name={part.key} inSentence />
      return "code" in part ? <code>{part.code}</code> : <Foreign text={part.text} />
    })}
  </>
)

interface ShowAllProps {
  /** What the whole list contains, such as "100" or "6 problems". */
  readonly all: string
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

/** The button below a shortened list. */
export const ShowAll = ({ all, isOn, onChange }: ShowAllProps): VNode => (
  <button type="button" aria-expanded={isOn} onClick={() => onChange(!isOn)}>
    {isOn ? "Show fewer" : `Show all ${all}`}
  </button>
)

/** Says why something that the page has requested is missing or out of date. `what` is a plural, such as "The links". */
export const Unanswered = ({
  polled,
  what
}: {
  readonly polled: Polled<unknown>
  readonly what: string
}): VNode | null => {
  const { answer, failure } = polled
  if (failure === undefined) return answer === undefined ? <p class="rest">{what} are being loaded.</p> : null
  return <p class="rest">{`${what} ${answer === undefined ? "cannot be loaded" : "are out of date"}. ${failure}`}</p>
}

interface CellProps {
  /** The figure, or `undefined` if it is unknown. */
  readonly value: string | Quantity | undefined
  /** Whether this figure is the reason why its row is marked. */
  readonly alarm?: boolean
}

/** Stands for a figure that doesn't apply. */
export const none = "–"

/** A table cell with a figure. */
export const Cell = ({ alarm = false, value = "unknown" }: CellProps): VNode => {
  const [figure, unit] = typeof value === "string" ? [value, ""] : value
  const tone = alarm ? "alarm" : ["0", "unknown"].includes(figure) ? "dim" : ""
  return (
    <td class={figure === none ? "dim none" : tone}>
      {figure}
      {unit !== "" && <small> {unit}</small>}
    </td>
  )
}

const [chartWidth, chartHeight] = [96, 22]

/** A chart is interrupted where it has no point for this many milliseconds. */
const maxGap = 7_000

interface TrendProps {
  /** The node, call or set of topics that the chart belongs to. */
  readonly name: string
  readonly value: string | undefined
  /** The value at the top of the chart. Default: its highest point. */
  readonly top?: number
  readonly alarm?: boolean
}

/** A table cell with a figure and the chart of its last two minutes. */
export const Trend = ({ alarm = false, name, top, value }: TrendProps): VNode => {
  const { charts, figures } = useShown().known
  if (value === undefined) return <Cell value={undefined} />
  const points = charts.get(name) ?? []
  const highest = top ?? Math.max(Number.MIN_VALUE, ...points.map((point) => point.value))
  const runs: Array<Array<readonly [x: string, y: string]>> = []
  points.forEach((point, index) => {
    if (point.at - (points[index - 1]?.at ?? -Infinity) > maxGap) runs.push([])
    const x = chartWidth * (1 - (figures.at - point.at) / chartSpan)
    const y = chartHeight - 1 - (chartHeight - 3) * Math.min(1, point.value / highest)
    runs.at(-1)?.push([x.toFixed(1), y.toFixed(1)])
  })
  const curves = runs.map((run) => `M${run.join("L")}`)
  const areas = runs.map((run, index) => `${curves[index]}V${chartHeight}H${run[0]?.[0]}Z`)
  return (
    <td class={alarm ? "trend alarm" : "trend"}>
      <svg class="chart" viewBox={`0 0 ${chartWidth} ${chartHeight}`} aria-hidden="true">
        <path class="area" d={areas.join("")} />
        <path class="curve" d={curves.join("")} />
      </svg>
      <span>{value}</span>
    </td>
  )
}
