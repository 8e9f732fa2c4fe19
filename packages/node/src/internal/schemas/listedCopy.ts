/** Copies the parts of a value that a shape lists, as `JSON.stringify` would read them. `shape.ts` explains the mechanism. */
import { lossOf } from "@gc/core/unstable/Safeguards"
import type { StandardSchema } from "../../Cluster.ts"
import { tooLarge } from "../codecs.ts"
import { type Fields, fits, isObject, mayFit } from "./fits.ts"
import {
  array,
  type ArrayShape,
  fieldOf,
  type ObjectShape,
  open,
  type Shape,
  type UnionShape,
  unlistedInput
} from "./shape.ts"

/** Says whether the schema of a union's member accepts a copy. */
export type Judge = (schema: StandardSchema<unknown>, copy: unknown) => boolean

/** The depth from which an open part may be circular, and is left to the check of all messages. */
const maxOpenDepth = 200

const { hasOwnProperty } = Object.prototype
const { isRawJSON } = JSON as { readonly isRawJSON?: (value: object) => boolean }

const setField = (copy: Fields, name: string, value: unknown): void => {
  if (name !== "__proto__") copy[name] = value
  else Object.defineProperty(copy, name, { value, enumerable: true, writable: true, configurable: true })
}

/** Adds the parts of one copy of a value to another. */
const merge = (one: unknown, other: unknown): unknown => {
  if (one === other || !isObject(one) || !isObject(other)) return one
  for (const [name, part] of Object.entries(other))
    setField(one, name, Object.hasOwn(one, name) ? merge(one[name], part) : part)
  return one
}

const isBoxed = (value: object): boolean =>
  /^\[object (String|Number|Boolean)\]$/.test(Object.prototype.toString.call(value))

/** Whether JSON writes exactly the own fields or the items of an object. */
const isOrdinary = (value: object): boolean =>
  value.constructor === Object ||
  Array.isArray(value) ||
  (lossOf(value, false) === undefined && !isBoxed(value) && isRawJSON?.(value) !== true)

/** The copy for one member of a union. */
interface Candidate {
  readonly copy: unknown
  readonly bytes: number
  /** Whether the member would have rejected the whole value, because of a field that it doesn't list. */
  readonly wasTooStrict: boolean
}

export class ListedCopy {
  /** Whether the copy only consists of JSON values. Any other part is left as it is, for the check of all messages to judge. */
  isJson = true
  /** A lower bound of the size of the JSON, which ends the work on a huge value. */
  #bytes = 0
  #isDeep = false
  /** The number of fields that were left out of strict objects. */
  #strictDrops = 0
  readonly #limit: number
  readonly #judge: Judge

  constructor(limit: number, judge: Judge) {
    this.#limit = limit
    this.#judge = judge
  }

  /** Returns the copy of a value, or `undefined` if JSON leaves it out. */
  visit(given: unknown, shape: Shape, key: string | number, depth: number): unknown {
    if (typeof given === "string") {
      this.#bytes += given.length
      return given
    }
    if (typeof given === "boolean" || Number.isFinite(given) || given === null || given === undefined) return given
    const { toJSON } = given as { readonly toJSON?: unknown }
    const hasToJson = typeof toJSON === "function"
    if (hasToJson && lossOf(given, true) !== undefined) return this.#leave(given)
    const value: unknown = hasToJson ? Reflect.apply(toJSON, given, [String(key)]) : given
    if (!isObject(value)) return hasToJson ? this.visit(value, shape, key, depth) : this.#leave(given)
    if (!isOrdinary(value)) return this.#leave(given)
    if (shape.kind === "open" && (this.#isDeep ||= depth > maxOpenDepth)) return this.#leave(given)
    return this.#visitParts(value, shape, depth + 1)
  }

  #leave(given: unknown): unknown {
    this.isJson = false
    return given
  }

  #count(bytes: number): void {
    if ((this.#bytes += bytes) > this.#limit) throw tooLarge(this.#bytes, this.#limit)
  }

  #visitParts(value: Fields, shape: Shape, depth: number): unknown {
    const isArray = Array.isArray(value)
    switch (shape.kind) {
      case "object":
        return isArray ? [] : this.#visitFields(value, shape, depth)
      case "array":
        return isArray ? this.#visitItems(value, shape, depth) : {}
      case "open":
        return isArray ? this.#visitItems(value, undefined, depth) : this.#visitFields(value, undefined, depth)
      case "union":
        return this.#visitUnion(value, shape, depth)
      case "intersection":
        return this.#merged(shape.parts.map((part) => this.#candidate(value, part, depth)))
      case "lazy":
        return this.#visitParts(value, shape.resolve(value), depth)
      case "opaque":
        if (!isArray) throw unlistedInput()
        return this.#visitItems(value, array([], shape), depth)
      default:
        // The schema usually rejects this, but one with a fallback doesn't.
        return isArray ? [] : {}
    }
  }

  #visitItems(items: ReadonlyArray<unknown>, shape: ArrayShape | undefined, depth: number): unknown {
    const { length } = items
    const copy: Array<unknown> = []
    for (let index = 0; index < length; index++) {
      const item = shape === undefined ? open : shape.itemAt(index, length)
      if (item === undefined) break
      copy.push(this.visit(items[index], item, index, depth) ?? null)
      this.#count(1)
    }
    return copy
  }

  #visitFields(fields: Fields, shape: ObjectShape | undefined, depth: number): unknown {
    const copy: Fields = {}
    for (const name in fields) {
      if (!hasOwnProperty.call(fields, name)) continue
      const field = shape === undefined ? open : fieldOf(shape, name)
      if (field === undefined) {
        if (shape?.isStrict === true) this.#strictDrops++
        continue
      }
      const given = fields[name]
      // The result of a `toJSON` often still has that method, which isn't content.
      if (typeof given === "function" && name === "toJSON") continue
      const part = this.visit(given, field, name, depth)
      if (part === undefined) continue
      setField(copy, name, part)
      this.#count(name.length + 3)
    }
    if (shape !== undefined && fields.constructor !== Object) this.#visitGetters(fields, shape, copy, depth)
    return copy
  }

  /** Adds the listed fields that an instance inherits, as from the getters of its class. JSON would leave them out. */
  #visitGetters(instance: Fields, shape: ObjectShape, copy: Fields, depth: number): void {
    for (const [name, field] of shape.fields) {
      if (hasOwnProperty.call(instance, name) || name in Object.prototype) continue
      const given = instance[name]
      const part = typeof given === "function" ? undefined : this.visit(given, field, name, depth)
      if (part === undefined) continue
      copy[name] = part
      this.#count(name.length + 3)
    }
  }

  /** Copies a value without counting it yet. */
  #candidate(value: Fields, shape: Shape, depth: number): Candidate {
    const [bytes, drops] = [this.#bytes, this.#strictDrops]
    const copy = this.#visitParts(value, shape, depth)
    const candidate = { copy, bytes: this.#bytes - bytes, wasTooStrict: this.#strictDrops > drops }
    this.#bytes = bytes
    this.#strictDrops = drops
    return candidate
  }

  #merged(candidates: ReadonlyArray<Candidate>): unknown {
    this.#count(Math.max(0, ...candidates.map(({ bytes }) => bytes)))
    if (candidates.some(({ wasTooStrict }) => wasTooStrict)) this.#strictDrops++
    return candidates.length === 0 ? {} : candidates.map(({ copy }) => copy).reduce(merge)
  }

  #visitUnion(value: Fields, { isOrdered, members }: UnionShape, depth: number): unknown {
    const possible = members.filter(({ shape }) => mayFit(shape, value))
    // If no member accepts the value, the schema reports that. A fallback in the member can still accept it.
    const first = possible[0] ?? members.find(({ shape }) => shape.kind !== "scalar")
    if (first === undefined) return Array.isArray(value) ? [] : {}
    if (possible.length === 1) return this.#visitParts(value, first.shape, depth)
    const accepted: Array<Candidate> = []
    for (const { schema, shape } of possible.length === 0 ? members : possible) {
      const candidate = this.#candidate(value, shape, depth)
      if (!(schema === undefined ? fits(shape, candidate.copy) : this.#judge(schema, candidate.copy))) continue
      if (isOrdered && !candidate.wasTooStrict) return this.#merged([candidate])
      accepted.push(candidate)
    }
    if (accepted.length === 0) return this.#visitParts(value, first.shape, depth)
    return this.#merged(isOrdered ? accepted.toSorted((one, other) => other.bytes - one.bytes).slice(0, 1) : accepted)
  }
}
