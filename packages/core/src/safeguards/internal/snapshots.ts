/**
 * Gives each reader of a stored value its own copy, so that one reader can't change what the next one gets.
 *
 * A value is stored once and read often. Taking a snapshot therefore does all the inspecting, and leaves a flat list of steps, each
 * of which is a shallow copy. That also copes with cycles and any depth, and runs none of the app's code.
 *
 * Plain objects, arrays and dates are copied. Other instances of classes are shared with all that they contain, because a copy would
 * lose their private state. So is whatever the app has frozen at every depth, which is how it avoids the cost of a large copy.
 */
import { types } from "node:util"

type Fields = Record<PropertyKey, unknown>

/** Makes a shallow copy of one kind of object. */
type Clone = (original: object) => object

const cloneObject: Clone = (original) => ({ ...original })
const cloneBare: Clone = (original) => Object.setPrototypeOf({ ...original }, null) as object
const cloneArray: Clone = (original) => (original as Array<unknown>).slice()
const cloneDate: Clone = (original) => new Date(original as Date)

/** Keeps what the faster copies would lose, such as a getter, or a hidden `toJSON` that leaves out a secret. */
const cloneExactly: Clone = (original) => {
  const copy = Array.isArray(original) ? [] : (Object.create(Reflect.getPrototypeOf(original)) as object)
  for (const key of Reflect.ownKeys(original)) {
    const property = Object.getOwnPropertyDescriptor(original, key) as PropertyDescriptor
    property.configurable = !(Array.isArray(original) && key === "length")
    if ("value" in property) property.writable = true
    Object.defineProperty(copy, key, property)
  }
  return copy
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null

const kindOf = (value: object): "object" | "bare" | "array" | "date" | "instance" => {
  if (types.isProxy(value)) return "instance"
  const prototype = Reflect.getPrototypeOf(value)
  if (prototype === Object.prototype) return "object"
  if (prototype === null) return "bare"
  if (prototype === Array.prototype && Array.isArray(value)) return "array"
  // A database driver may keep further digits in a property of its dates.
  return prototype === Date.prototype && types.isDate(value) && Reflect.ownKeys(value).length === 0
    ? "date"
    : "instance"
}

/** How to copy one object, and what it contains. */
interface Inspection {
  readonly clone: Clone
  readonly size: number
  readonly children: ReadonlyArray<readonly [key: PropertyKey, child: object]>
}

/** Inspects anything but an instance. */
const inspect = (value: object): Inspection => {
  const kind = kindOf(value)
  if (kind === "date") return { clone: cloneDate, size: 1, children: [] }
  const keys = Reflect.ownKeys(value)
  const children: Array<readonly [PropertyKey, object]> = []
  // The keys of an array without holes or further fields are its indices and then `length`.
  if (Array.isArray(value) && keys.length === value.length + 1 && keys.at(-1) === "length") {
    for (const [index, item] of value.entries()) if (isObject(item)) children.push([index, item])
    return { clone: cloneArray, size: keys.length, children }
  }
  let clone = kind === "object" ? cloneObject : kind === "bare" ? cloneBare : cloneExactly
  for (const key of keys) {
    const property = Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor
    if (property.enumerable !== true || !("value" in property)) clone = cloneExactly
    if (isObject(property.value)) children.push([key, property.value])
  }
  return { clone, size: keys.length, children }
}

/** Whether an object is shared instead of copied. `verdicts` keeps the time linear, however the frozen parts are nested. */
const isShared = (value: object, verdicts: Map<object, boolean>): boolean => {
  if (kindOf(value) === "instance") return true
  if (!Object.isFrozen(value)) return false
  const known = verdicts.get(value)
  if (known !== undefined) return known
  const parts = new Set([value])
  let isFrozen = true
  for (const part of parts) {
    isFrozen = verdicts.get(part) ?? Object.isFrozen(part)
    if (!isFrozen) break
    if (verdicts.has(part)) continue
    // Freezing can't protect a date, so the app can't be asked to.
    for (const [, child] of inspect(part).children) if (!["instance", "date"].includes(kindOf(child))) parts.add(child)
  }
  for (const part of parts) if (!verdicts.has(part)) verdicts.set(part, isFrozen)
  return isFrozen
}

/** Puts one object into a field of an earlier one. The root has the number 0, and each step gives its object the next number. */
interface Step {
  readonly parent: number
  readonly key: PropertyKey
  /** The original and its kind of copy, or the number of an object that occurs a second time. */
  readonly source: Source | number
}

interface Source {
  readonly template: object
  readonly clone: Clone
}

const noSteps: ReadonlyArray<Step> = []

class Steps<A> {
  /** The number of fields and items that a copy has. */
  readonly size: number
  readonly #template: object
  readonly #clone: Clone
  readonly #steps: ReadonlyArray<Step>

  constructor(value: object, verdicts: Map<object, boolean>) {
    const root = inspect(value)
    this.#clone = root.clone
    this.#template = root.clone(value)
    this.size = root.size
    const steps: Array<Step> = []
    const templates = [this.#template]
    const numbers = new Map([[value, 0]])
    const found = [[0, root] as [number, Inspection]]
    // The loop also visits the objects that it adds.
    for (const [parent, { children }] of found) {
      for (const [key, child] of children) {
        const earlier = numbers.get(child)
        if (earlier === undefined && isShared(child, verdicts)) continue
        let source: Step["source"] | undefined = earlier
        if (source === undefined) {
          const inspection = inspect(child)
          source = { template: inspection.clone(child), clone: inspection.clone }
          numbers.set(child, templates.length)
          found.push([templates.length, inspection])
          this.size += inspection.size
        }
        const template = typeof source === "number" ? (templates[source] as object) : source.template
        // Without this, the templates would keep the original alive.
        ;(templates[parent] as Fields)[key] = template
        templates.push(template)
        steps.push({ parent, key, source })
      }
    }
    this.#steps = steps.length === 0 ? noSteps : steps
  }

  copy(): A {
    const root = this.#clone(this.#template)
    if (this.#steps === noSteps) return root as A
    const copies = [root]
    for (const { key, parent, source } of this.#steps) {
      const copy = typeof source === "number" ? (copies[source] as object) : source.clone(source.template)
      ;(copies[parent] as Fields)[key] = copy
      copies.push(copy)
    }
    return root as A
  }

  /** Unlike `instanceof`, this runs no trap of a proxy. */
  static is<A>(snapshot: Snapshot<A>): snapshot is Steps<A> {
    return isObject(snapshot) && #steps in snapshot
  }
}

/** A value as it was at one time. A value that is shared is its own snapshot. */
export type Snapshot<A> = A | Steps<A>

export const snapshotOf = <A>(value: A): Snapshot<A> => {
  if (!isObject(value)) return value
  const verdicts = new Map<object, boolean>()
  return isShared(value, verdicts) ? value : new Steps<A>(value, verdicts)
}

/** Returns the value for one reader. */
export const copyOf = <A>(snapshot: Snapshot<A>): A => (Steps.is(snapshot) ? snapshot.copy() : snapshot)

/** The number of fields and items that `copyOf` has to copy. */
export const sizeOfCopy = (snapshot: Snapshot<unknown>): number => (Steps.is(snapshot) ? snapshot.size : 0)
