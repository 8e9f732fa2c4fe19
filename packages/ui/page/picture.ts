import { type Judgement, stateOf } from "./judge.ts"
import { differenceOf, type Known } from "./known.ts"
import { labelOffset, layOut, type Spot } from "./layout.ts"
import { byName, plain } from "./words.ts"

/** A node in the picture, which may still be moving to its spot. */
interface Dot {
  readonly element: Element
  spot: Spot
  x: number
  y: number
  opacity: number
}

/** The state to draw. */
export interface Shown {
  readonly known: Known
  readonly judgement: Judgement
  readonly label: (name: string) => string
  readonly chosen: string | undefined
}

const make = (
  tag: string,
  attributes: Readonly<Record<string, string | number>> = {},
  ...children: ReadonlyArray<Element | string>
): Element => {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value))
  element.append(...children)
  return element
}

/** The maximum number of nodes in a ring with lines for its links. In a larger one, they would fill the ring. */
const maxMeshed = 16

/** The radius of a node, in pixels. */
const size = 9

const shapeOf = (state: string): string => {
  const wide = size * 1.35
  return state === "silent"
    ? `M0 ${-wide}L${wide} 0 0 ${wide} ${-wide} 0Z`
    : `M${-size} 0a${size} ${size} 0 1 0 ${2 * size} 0a${size} ${size} 0 1 0 ${-2 * size} 0`
}

const classOf = ({ known }: Shown, name: string, state: string): string => {
  const node = known.nodes.get(name)
  if (node === undefined) return state === "left" || state === "unknown" ? "absent left" : "absent"
  return state === "silent" ? "silent" : ""
}

const lineBetween = (a: Dot | undefined, b: Dot | undefined): string =>
  a === undefined || b === undefined ? "" : `M${a.x.toFixed(1)} ${a.y.toFixed(1)}L${b.x.toFixed(1)} ${b.y.toFixed(1)}`

const pairsOf = (names: ReadonlyArray<string>): ReadonlyArray<readonly [string, string]> =>
  names.flatMap((a, index) => names.slice(index + 1).map((b) => [a, b] as const))

/** The picture of the cluster: the nodes, which move to their places, and the links between them. */
export class Picture {
  readonly #map: SVGSVGElement
  readonly #isCalm = matchMedia("(prefers-reduced-motion:reduce)")
  readonly #dots = new Map<string, Dot>()
  readonly #mesh = make("path", { class: "mesh" })
  readonly #chosenLinks = make("path", { class: "chosen-links" })
  readonly #broken = make("path", { class: "broken" })
  readonly #rifts = make("g")
  readonly #captions = make("g", { "aria-hidden": "true" })
  readonly #nodes = make("g")
  #shown: Shown | undefined
  /** The node that the Tab key focuses. The arrow keys move on from it. */
  #reachable: string | undefined
  #frame = 0
  #last = 0

  constructor(map: SVGSVGElement, choose: (name: string) => void) {
    this.#map = map
    this.#map.append(this.#mesh, this.#chosenLinks, this.#broken, this.#rifts, this.#captions, this.#nodes)
    this.#map.addEventListener("click", (event) => {
      const name = (event.target as Element).closest<SVGElement>("[data-node]")?.dataset["node"] ?? this.#nearest(event)
      if (name !== undefined) choose(name)
    })
    this.#map.addEventListener("keydown", (event) => this.#key(event, choose))
  }

  /** The node nearest to a click. Nodes are smaller than a finger. */
  #nearest({ clientX, clientY }: MouseEvent): string | undefined {
    const { left, top } = this.#map.getBoundingClientRect()
    const distances = [...this.#dots].map(([name, { x, y }]) => {
      return { name, distance: Math.hypot(x - clientX + left, y - clientY + top) }
    })
    return distances.toSorted((a, b) => a.distance - b.distance).find(({ distance }) => distance < 28)?.name
  }

  #key(event: KeyboardEvent, choose: (name: string) => void): void {
    const name = (event.target as HTMLElement).dataset["node"]
    if (name === undefined) return
    const order = [...this.#dots.keys()].toSorted(byName)
    const at = order.indexOf(name)
    const steps: Readonly<Record<string, number>> = {
      ArrowRight: at + 1,
      ArrowDown: at + 1,
      ArrowLeft: at - 1,
      ArrowUp: at - 1,
      Home: 0,
      End: order.length - 1
    }
    const to = steps[event.key]
    if (to !== undefined) {
      event.preventDefault()
      this.#reach(order.at(to % order.length))
      const dot = this.#dots.get(this.#reachable ?? "")
      if (dot?.element instanceof SVGElement) dot.element.focus()
    } else if (event.key === "Enter" || event.key === " ") {
      event.preventDefault()
      choose(name)
    }
  }

  #reach(name: string | undefined): void {
    this.#reachable = name
    for (const [each, { element }] of this.#dots) element.setAttribute("tabindex", each === name ? "0" : "-1")
  }

  /** Draws the state. With `atOnce`, nodes move without an animation. */
  draw(shown: Shown, atOnce: boolean): void {
    this.#shown = shown
    const { judgement, known, label } = shown
    const width = this.#map.clientWidth
    const { captions, height, rifts, spots } = layOut(known, judgement, label, width)
    this.#map.setAttribute("height", String(height))
    const isFirst = this.#dots.size === 0
    for (const [name, spot] of spots) {
      const dot = this.#dots.get(name) ?? this.#add(name, spot, isFirst)
      dot.spot = spot
      this.#fill(name, dot, shown)
    }
    for (const [name, { element }] of this.#dots) {
      if (spots.has(name)) continue
      element.remove()
      this.#dots.delete(name)
    }
    this.#reach(this.#dots.has(this.#reachable ?? "") ? this.#reachable : [...this.#dots.keys()].toSorted(byName)[0])
    this.#captions.replaceChildren(
      ...captions.map(({ text, y }) =>
        make("text", { class: "caption", x: width / 2, y, "text-anchor": "middle" }, text)
      )
    )
    this.#rifts.replaceChildren(
      ...rifts.map((y) => make("line", { class: "rift", x1: 2, y1: y, x2: width - 2, y2: y }))
    )
    if (this.#isCalm.matches || atOnce) {
      for (const dot of this.#dots.values()) Object.assign(dot, { x: dot.spot.x, y: dot.spot.y, opacity: 1 })
      return this.#move()
    }
    this.#last = 0
    if (this.#frame === 0) this.#frame = requestAnimationFrame(this.#step)
  }

  #add(name: string, spot: Spot, isFirst: boolean): Dot {
    const element = make(
      "g",
      { role: "button", tabindex: "-1", "data-node": name },
      make("circle", { class: "halo" }),
      make("path", { class: "shape" }),
      make("path", { class: "cross" }),
      make("text", { class: "label", y: 4, "aria-hidden": "true" })
    )
    const from = isFirst ? 0 : 60
    const dot = {
      element,
      spot,
      x: spot.x + from * spot.side,
      y: spot.y,
      opacity: isFirst ? 1 : 0
    }
    this.#dots.set(name, dot)
    this.#nodes.append(element)
    return dot
  }

  #fill(name: string, { element, spot }: Dot, shown: Shown): void {
    const { chosen, judgement, known } = shown
    const [halo, shape, cross, label] = element.children
    if (halo === undefined || shape === undefined || cross === undefined || label === undefined) return
    const state = stateOf(known, judgement, name)
    const version = known.nodes.get(name)?.version
    element.setAttribute("class", `node ${classOf(shown, name, state)}${name === chosen ? " chosen" : ""}`)
    element.setAttribute("aria-label", plain(`${name}: ${state}${version === undefined ? "" : `, version ${version}`}`))
    element.setAttribute("aria-pressed", String(name === chosen))
    halo.setAttribute("r", String(size + 5))
    shape.setAttribute("d", shapeOf(state))
    const arm = size * 0.45
    cross.setAttribute("d", `M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`)
    label.textContent = spot.label
    label.setAttribute("text-anchor", spot.side < 0 ? "end" : "start")
    label.setAttribute("x", String(spot.side * labelOffset))
  }

  readonly #step = (time: number): void => {
    const part = 1 - Math.exp(-(this.#last === 0 ? 16 : Math.min(64, time - this.#last)) / 130)
    this.#last = time
    let isMoving = false
    for (const dot of this.#dots.values()) {
      const [dx, dy] = [dot.spot.x - dot.x, dot.spot.y - dot.y]
      const isThere = Math.abs(dx) + Math.abs(dy) < 0.4 && dot.opacity > 0.99
      Object.assign(
        dot,
        isThere
          ? { x: dot.spot.x, y: dot.spot.y, opacity: 1 }
          : { x: dot.x + dx * part, y: dot.y + dy * part, opacity: dot.opacity + (1 - dot.opacity) * part }
      )
      isMoving ||= !isThere
    }
    this.#move()
    this.#frame = isMoving ? requestAnimationFrame(this.#step) : 0
  }

  #move(): void {
    if (this.#shown === undefined) return
    for (const { element, opacity, x, y } of this.#dots.values()) {
      element.setAttribute("transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})`)
      element.setAttribute("opacity", opacity.toFixed(2))
    }
    const { chosen, judgement, known } = this.#shown
    const sees = (a: string, b: string) => differenceOf(known, a, b) === undefined
    const isLinked = ([a, b]: readonly [string, string]) => sees(a, b) && sees(b, a)
    const draw = (pairs: ReadonlyArray<readonly [string, string]>) =>
      pairs.map(([a, b]) => lineBetween(this.#dots.get(a), this.#dots.get(b))).join("")
    const mesh = judgement.groups
      .filter((group) => group.length <= maxMeshed)
      .flatMap(pairsOf)
      .filter(isLinked)
    this.#mesh.setAttribute("d", draw(mesh))
    this.#broken.setAttribute("d", draw(judgement.broken.slice(0, 400).map(({ a, b }) => [a, b])))
    this.#chosenLinks.setAttribute("d", draw(mesh.filter(([a, b]) => a === chosen || b === chosen)))
  }
}
