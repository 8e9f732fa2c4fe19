import type { Judgement } from "./judge.ts"
import type { Known } from "./known.ts"
import { byName, count } from "./words.ts"

/** The place and form of a node in the picture. */
export interface Spot {
  readonly x: number
  readonly y: number
  readonly size: number
  /** The direction of its label, in radians. */
  readonly angle: number
  /** Whether the label is written along the radius. */
  readonly isRadial: boolean
  readonly hasLabel: boolean
}

export interface Layout {
  readonly spots: ReadonlyMap<string, Spot>
  readonly captions: ReadonlyArray<{ readonly x: number; readonly y: number; readonly text: string }>
  /** Lines between the parts of a cluster: x1, y1, x2, y2. */
  readonly rifts: ReadonlyArray<readonly [number, number, number, number]>
}

interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** The maximum number of nodes in a ring with horizontal labels. Larger rings have them along the radius. */
const maxHorizontal = 14

/** The height of the row of nodes that cannot join, below the rings. */
const shelfHeight = 64

const captionOf = (living: number, isPart: boolean, { broken, silent }: Judgement): string => {
  if (isPart || living < 3) return count(living, "node")
  if (silent.size > 0) return `${living} nodes, ${silent.size} silent`
  return broken.length > 0
    ? `${living} nodes, ${count(broken.length, "link")} missing`
    : `${living} nodes, all linked to each other`
}

/** Divides the picture into a box for each part of the cluster, side by side or one below another, with lines between them. */
const divide = (sizes: ReadonlyArray<number>, width: number, height: number) => {
  const isStacked = sizes.length > 1 && width < height * 1.15
  const weights = sizes.map((size) => Math.sqrt(size) + 1.2)
  const sum = weights.reduce((a, b) => a + b, 0)
  const rifts: Array<Layout["rifts"][number]> = []
  let offset = 0
  const boxes = weights.map((weight, index): Box => {
    const length = ((isStacked ? height : width) * weight) / sum
    const start = offset
    if (index > 0) rifts.push(isStacked ? [20, start, width - 20, start] : [start, 16, start, height - 16])
    offset += length
    return isStacked ? { x: 0, y: start, width, height: length } : { x: start, y: 0, width: length, height }
  })
  return { boxes, rifts }
}

/**
 * Places nodes that see each other on a ring, ordered by name. A node that is down keeps its place, so that a restart does not move the
 * others. Nodes that cannot join are placed below.
 */
export const layOut = (
  known: Known,
  judgement: Judgement,
  shorten: (name: string) => string,
  width: number,
  height: number
): Layout => {
  const { groups, names, silent } = judgement
  const away = [...known.absent].filter(([name]) => !known.nodes.has(name))
  const outside = away
    .filter(([, { was }]) => was === "never")
    .map(([name]) => name)
    .toSorted(byName)
  const kept = away.filter(([, { was }]) => was !== "never").map(([name]) => name)
  const isNarrow = width < 560
  const area = height - (outside.length > 0 ? shelfHeight : 0)
  const [largest = [], ...others] = groups.slice(0, 6)
  const rings = [[...largest, ...kept].toSorted(byName), ...others]
  const longest = Math.min(120, Math.max(0, ...rings.flat().map((name) => shorten(name).length)) * 6.7 + 18)
  const { boxes, rifts } = divide(
    rings.map((ring) => ring.length),
    width,
    area
  )
  const spots = new Map<string, Spot>()
  const captions: Array<Layout["captions"][number]> = []
  rings.forEach((ring, index) => {
    const box = boxes[index]
    if (box === undefined || ring.length === 0) return
    const isRadial = ring.length > maxHorizontal
    const radiusWithin = (side: number, above: number) =>
      Math.min(box.width / 2 - side - 6, (box.height - 26) / 2 - above)
    const gapOf = (radius: number) => (2 * Math.PI * radius) / ring.length
    // If the ring is too small for both, drop the labels so that the nodes stay distinguishable. The table has the
    // names too.
    const isMute = ring.length > 1 && gapOf(radiusWithin(longest, isRadial ? longest : 46)) < 9
    const [side, above] = isMute ? [14, 14] : [longest, isRadial ? longest : 46]
    const radius = ring.length === 1 ? 0 : Math.max(18, radiusWithin(side, above))
    const [cx, cy] = [box.x + box.width / 2, box.y + (box.height - 26) / 2]
    const size = ring.length === 1 ? 11 : Math.max(3, Math.min(11, gapOf(radius) * 0.34))
    ring.forEach((name, at) => {
      const angle = -Math.PI / 2 + (2 * Math.PI * at) / ring.length
      const isMarked = silent.has(name) || !known.nodes.has(name)
      const distance = silent.has(name) ? radius + Math.min(14, size * 2) : radius
      spots.set(name, {
        x: cx + distance * Math.cos(angle),
        y: cy + distance * Math.sin(angle),
        size: isMarked ? Math.max(7, size) : size,
        angle: ring.length === 1 ? 0 : angle,
        isRadial,
        hasLabel: !isMute
      })
    })
    const living = groups[index]?.length ?? 0
    const y = Math.min(box.y + box.height - 4, cy + radius + above + 16)
    captions.push({ x: cx, y, text: captionOf(living, groups.length > 1, judgement) })
  })
  const room = Math.max(1, Math.floor(width / (isNarrow ? 84 : 120)))
  const shown = outside.length > room ? outside.slice(0, room - 1) : outside
  const places = shown.length + (shown.length < outside.length ? 1 : 0)
  const middle = (at: number) => (width / places) * (at + 0.5)
  shown.forEach((name, at) => {
    const spot = { x: middle(at), y: height - 36, size: 9, angle: Math.PI / 2, isRadial: false, hasLabel: true }
    spots.set(name, spot)
  })
  const more = outside.length - shown.length
  if (more > 0) captions.push({ x: middle(shown.length), y: height - 30, text: `and ${more} more` })
  return { spots, captions: names.length + away.length > 0 ? captions : [], rifts }
}
