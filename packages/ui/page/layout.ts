/**
 * Places the nodes on the map. Each part of the cluster is a ring, and the rings are stacked, so the map grows in height
 * instead of getting crowded. The nodes on each side of a ring have a line each, so their labels can't overlap.
 */
import type { Judgement } from "./judge.ts"
import type { Known } from "./known.ts"
import { abbreviate, byName, count } from "./words.ts"

/** The place and label of a node in the picture. */
export interface Spot {
  readonly x: number
  readonly y: number
  readonly label: string
  /** The side of the node on which its label is: -1 for the left, and 1 for the right. */
  readonly side: -1 | 1
}

export interface Layout {
  readonly height: number
  readonly spots: ReadonlyMap<string, Spot>
  readonly captions: ReadonlyArray<{ readonly y: number; readonly text: string }>
  /** The heights of the lines between the parts of a cluster. */
  readonly rifts: ReadonlyArray<number>
}

interface Ring {
  readonly names: ReadonlyArray<string>
  readonly caption: string
}

/** The maximum number of parts, and of absent nodes of each kind. The table has the others. */
const maxParts = 6
const maxAbsent = 12

/** The distance between the centre of a node and its label. Like the following lengths, it is in pixels. */
export const labelOffset = 17

const characterWidth = 7.3
const captionHeight = 30
const riftHeight = 14

const captionOf = (living: number, { broken, groups, silent }: Judgement): string => {
  if (groups.length > 1 || living < 3) return count(living, "node")
  if (silent.size > 0) return `${living} nodes, ${silent.size} silent`
  return `${living} nodes, ${count(broken.length, "link")} missing`
}

/** A node that is down keeps its place in the largest ring, so that a restart doesn't move the others. */
const ringsOf = (known: Known, judgement: Judgement): ReadonlyArray<Ring> => {
  const away = [...known.absent.keys()].filter((name) => !known.nodes.has(name)).toSorted(byName)
  const { kept = [], outside = [] } = Object.groupBy(away, (name) =>
    known.absent.get(name)?.was === "never" ? "outside" : "kept"
  )
  const rings = judgement.groups.slice(0, maxParts).map((group, index): Ring => {
    const names = index === 0 ? [...group, ...kept.slice(0, maxAbsent)].toSorted(byName) : group
    return { names, caption: captionOf(group.length, judgement) }
  })
  const rest = judgement.groups.length - rings.length
  if (rest > 0) rings.push({ names: [], caption: `and ${count(rest, "more part")}` })
  if (outside.length > 0) rings.push({ names: outside.slice(0, maxAbsent), caption: `${outside.length} cannot join` })
  return rings
}

/** Returns the places on a ring of radius 1, clockwise from the top. */
const placesOn = (size: number): ReadonlyArray<Omit<Spot, "label">> => {
  if (size === 1) return [{ x: 0, y: 0, side: 1 }]
  const half = (length: number, side: Spot["side"]) =>
    Array.from({ length }, (_, line) => {
      const y = side * ((2 * line + 1) / length - 1)
      return { x: side * Math.sqrt(1 - y * y), y, side }
    })
  return [...half(Math.ceil(size / 2), 1), ...half(Math.floor(size / 2), -1)]
}

export const layOut = (known: Known, judgement: Judgement, label: (name: string) => string, width: number): Layout => {
  const rings = ringsOf(known, judgement)
  const names = rings.flatMap((ring) => ring.names)
  // The labels may take the outer 30% of each side.
  const labels = abbreviate(names.map(label), Math.floor((width * 0.3 - labelOffset) / characterWidth))
  const labelOf = new Map(names.map((name, index) => [name, labels[index] ?? ""]))
  const maxRadius = width / 2 - labelOffset - characterWidth * Math.max(0, ...labels.map(({ length }) => length))
  const spots = new Map<string, Spot>()
  const captions: Array<Layout["captions"][number]> = []
  const rifts: Array<number> = []
  let top = 0
  for (const ring of rings) {
    if (top > 0) {
      rifts.push(top)
      top += riftHeight
    }
    const lines = Math.ceil(ring.names.length / 2)
    const radiusY = lines * (lines > 8 ? 14 : 20)
    const radiusX = Math.min(radiusY * 1.1, maxRadius)
    placesOn(ring.names.length).forEach(({ side, x, y }, index) => {
      const name = ring.names[index] ?? ""
      spots.set(name, { x: width / 2 + x * radiusX, y: top + (1 + y) * radiusY, side, label: labelOf.get(name) ?? "" })
    })
    top += 2 * radiusY + captionHeight
    captions.push({ y: top - captionHeight / 2, text: ring.caption })
  }
  return { height: top, spots, captions, rifts }
}
