/** Copies the parts of a value that a shape lists, as `JSON.stringify` would read them. `shape.ts` explains the mechanism. */
import * as AppValues from "@gc/core/unstable/AppValues"
import type { StandardSchema } from "../../Cluster.ts"
import { tooLarge } from "../codecs.ts"
import { type Fields, fits, isObject, isScalar, mayAccept, mayFit } from "./fits.ts"
import {
  type ArrayShape,
  fieldOf,
  type Member,
  type ObjectShape,
  open,
  type Shape,
  type UnionShape,
  Unlisted
} from "./shape.ts"

/** Says whether the schema of a union's member accepts a copy, or `undefined` if it throws, as one that refers to its parent does. */
export type Judge = (schema: StandardSchema<unknown>, copy: unknown) => boolean | undefined

/** The depth from which an open part may be circular, and is left to the check of all messages. */
const maxOpenDepth = 200

const { hasOwnProperty } = Object.prototype
const { isRawJSON } = JSON as { readonly isRawJSON?: (value: object) => boolean }

const setField = (copy: Fields, name: string, value: unknown): void => {
  if (name !== "__proto__") copy[name] = value
  else Object.defineProperty(copy, name, { value, enumerable: true, writable: true, configurable: true })
}

/** Combines two copies of a value, without changing them. The combination is added to `marked` if one of them is in it. */
const merge = (one: unknown, other: unknown, marked?: Set<unknown>): unknown => {
  if (one === other || !isObject(one) || !isObject(other)) return one
  const both = (Array.isArray(one) ? [...one] : { ...one }) as Fields
  for (const [name, part] of Object.entries(other))
    setField(both, name, Object.hasOwn(one, name) ? merge(one[name], part, marked) : part)
  if (marked?.has(one) || marked?.has(other)) marked.add(both)
  return both
}

const isBoxed = (value: object): boolean =>
  /^\[object (String|Number|Boolean)\]$/.test(Object.prototype.toString.call(value))

/** Whether JSON writes exactly the own fields or the items of an object. */
const isOrdinary = (value: object): boolean =>
  value.constructor === Object ||
  Array.isArray(value) ||
  (AppValues.lossOf(value, false) === undefined && !isBoxed(value) && isRawJSON?.(value) !== true)

type Items = Pick<ArrayShape, "itemAt">

/** Returns the items that the shape of an object lists, which are usually none. */
const itemsOf = (shape: ObjectShape): Items => ({
  itemAt: (index) => (shape.others.some(({ listsItems }) => listsItems) ? fieldOf(shape, String(index)) : undefined)
})

/** The copy for one member of a union. */
interface Candidate {
  readonly copy: unknown
  readonly bytes: number
  /** Whether the member would have rejected the whole value, because of a field that it doesn't list. */
  readonly wasTooStrict: boolean
}

/**
 * A position in an answer that is copied for several shapes. Each shape is only copied once there, or the work would double with each
 * level of a tree. The value can't serve as the key, because a getter or a `toJSON` returns a new one each time.
 */
class Place {
  readonly candidates = new Map<Shape, Candidate>()
  readonly #parts = new Map<string | number, Place>()

  at(key: string | number): Place {
    return this.#parts.getOrInsertComputed(key, () => new Place())
  }
}

export class ListedCopy {
  /** Whether the copy only consists of JSON values. Any other part is left as it is, for the check of all messages to judge. */
  isJson = true
  /** Whether no member of some union has accepted its value, so that the copy has the fields of a guessed one. It must not be sent. */
  hasGuessed = false
  /** Whether a `toJSON` has returned an object, which may lack a getter that the schema requires. */
  hasUsedToJson = false
  /** The parts of the copy that the schema transforms without listing their fields. */
  freeForm: Set<unknown> | undefined
  /** The instance behind each result of a `toJSON`. It is only set while their getters may be read. */
  #instances: Map<Fields, Fields> | undefined
  /** A lower bound of the size of the JSON, which ends the work on a huge value. */
  #bytes = 0
  #isDeep = false
  /** The number of fields that were left out of strict objects. */
  #strictDrops = 0
  readonly #limit: number
  readonly #judge: Judge
  readonly #mayGuess: boolean

  constructor(limit: number, judge: Judge, mayGuess: boolean, readsGetters: boolean) {
    if (readsGetters) this.#instances = new Map()
    this.#limit = limit
    this.#judge = judge
    this.#mayGuess = mayGuess
  }

  /** Returns the copy of a value, or `undefined` if JSON leaves it out. */
  visit(given: unknown, shape: Shape, key: string | number, depth: number, parent?: Place): unknown {
    if (typeof given === "string") {
      this.#bytes += given.length
      return given
    }
    if (isScalar(given)) return given
    const { toJSON } = given as { readonly toJSON?: unknown }
    const hasToJson = typeof toJSON === "function"
    if (hasToJson && AppValues.lossOf(given, true) !== undefined) return this.#leave(given)
    const value: unknown = hasToJson ? Reflect.apply(toJSON, given, [String(key)]) : given
    if (!isObject(value)) return hasToJson ? this.visit(value, shape, key, depth) : this.#leave(given)
    if (!isOrdinary(value)) return this.#leave(given)
    if (shape.kind === "open" && (this.#isDeep ||= depth > maxOpenDepth)) return this.#leave(given)
    if (hasToJson) {
      this.hasUsedToJson = true
      this.#instances?.set(value, given as Fields)
    }
    return this.#visitParts(value, shape, depth + 1, parent?.at(key))
  }

  #leave(given: unknown): unknown {
    this.isJson = false
    return given
  }

  #count(bytes: number): void {
    if ((this.#bytes += bytes) > this.#limit) throw tooLarge(this.#bytes, this.#limit)
  }

  #visitParts(value: Fields, shape: Shape, depth: number, place?: Place): unknown {
    const copy = this.#visitKind(value, shape, depth, place)
    if (shape.isFreeForm === true) (this.freeForm ??= new Set()).add(copy)
    return copy
  }

  #visitKind(value: Fields, shape: Shape, depth: number, place?: Place): unknown {
    const isArray = Array.isArray(value)
    switch (shape.kind) {
      case "object":
        return isArray
          ? this.#visitItems(value, itemsOf(shape), depth, place)
          : this.#visitFields(value, shape, depth, place)
      case "array":
        return isArray ? this.#visitItems(value, shape, depth, place) : {}
      case "open":
        return isArray
          ? this.#visitItems(value, undefined, depth, place)
          : this.#visitFields(value, undefined, depth, place)
      case "union":
        return this.#visitUnion(value, shape, depth, place)
      case "intersection": {
        const shared = place ?? new Place()
        return this.#merged(shape.parts.map((part) => this.#candidate(value, part, depth, shared)))
      }
      case "lazy":
        return this.#visitParts(value, shape.resolve(value), depth, place)
      default:
        // The schema usually rejects this, but one with a fallback doesn't.
        return isArray ? [] : {}
    }
  }

  #visitItems(items: ReadonlyArray<unknown>, shape: Items | undefined, depth: number, place?: Place): unknown {
    const { length } = items
    const copy: Array<unknown> = []
    for (let index = 0; index < length; index++) {
      const item = shape === undefined ? open : shape.itemAt(index, length)
      if (item === undefined) break
      copy.push(this.visit(items[index], item, index, depth, place) ?? null)
      this.#count(1)
    }
    return copy
  }

  #visitFields(fields: Fields, shape: ObjectShape | undefined, depth: number, place?: Place): unknown {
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
      const part = this.visit(given, field, name, depth, place)
      if (part === undefined) continue
      setField(copy, name, part)
      this.#count(name.length + 3)
    }
    if (shape === undefined) return copy
    if (fields.constructor !== Object) this.#visitGetters(fields, shape.fields, copy, depth, place)
    const instance = this.#instances?.get(fields)
    if (instance !== undefined) {
      const lacking = shape.fields
        .entries()
        .filter(([name]) => !(name in fields) && shape.admits?.(name, undefined) === false)
      this.#visitGetters(instance, lacking, copy, depth, place)
    }
    return copy
  }

  /** Adds the listed fields that an instance inherits, as from the getters of its class. JSON would leave them out. */
  #visitGetters(instance: Fields, listed: Iterable<[string, Shape]>, copy: Fields, depth: number, place?: Place): void {
    for (const [name, field] of listed) {
      if (hasOwnProperty.call(instance, name) || name in Object.prototype) continue
      const given = instance[name]
      const part = typeof given === "function" ? undefined : this.visit(given, field, name, depth, place)
      if (part === undefined) continue
      copy[name] = part
      this.#count(name.length + 3)
    }
  }

  /** Copies a value without counting it yet. */
  #candidate(value: Fields, shape: Shape, depth: number, place: Place): Candidate {
    return place.candidates.getOrInsertComputed(shape, () => {
      const [bytes, drops] = [this.#bytes, this.#strictDrops]
      const copy = this.#visitParts(value, shape, depth, place)
      const candidate = { copy, bytes: this.#bytes - bytes, wasTooStrict: this.#strictDrops > drops }
      this.#bytes = bytes
      this.#strictDrops = drops
      return candidate
    })
  }

  #merged(candidates: ReadonlyArray<Candidate>): unknown {
    this.#count(Math.max(0, ...candidates.map(({ bytes }) => bytes)))
    if (candidates.some(({ wasTooStrict }) => wasTooStrict)) this.#strictDrops++
    return candidates.length === 0
      ? {}
      : candidates.map(({ copy }) => copy).reduce((one, other) => merge(one, other, this.freeForm))
  }

  #visitUnion(value: Fields, union: UnionShape, depth: number, place?: Place): unknown {
    const tagged = union.members.filter(({ shape }) => mayFit(shape, value, union.tags))
    if (tagged.length === 1) return this.#visitParts(value, (tagged[0] as Member).shape, depth, place)
    const possible = tagged.filter(({ shape }) => mayAccept(shape, value))
    const instances = this.#instances
    // A field that a `toJSON` hides must not decide which member applies.
    if (possible.length !== 1) this.#instances = undefined
    const copy = this.#choose(value, union, tagged, possible, depth, place ?? new Place())
    this.#instances = instances
    return copy
  }

  /** Returns the copy for the members that accept a value. Its tags fit the `tagged` ones, and its other scalars the `possible` ones too. */
  #choose(
    value: Fields,
    { isOrdered, members }: UnionShape,
    tagged: ReadonlyArray<Member>,
    possible: ReadonlyArray<Member>,
    depth: number,
    place: Place
  ): unknown {
    const accepted: Array<Candidate> = []
    // A member that has been ruled out can still accept the value, if it has a fallback.
    for (const member of possible.length === 0 ? members : possible) {
      const candidate = this.#candidate(value, member.shape, depth, place)
      const rivals = (): ReadonlyArray<Member> =>
        tagged.filter((other) => other !== member && mayAccept(other.shape, candidate.copy as Fields))
      // If no other member can accept the value or its copy, the whole schema is this member's judge.
      const isAlone = possible.length === 1 && rivals().length === 0
      if (!isAlone && !this.#accepts(member, candidate.copy, rivals)) continue
      if (isOrdered && !candidate.wasTooStrict) return this.#merged([candidate])
      accepted.push(candidate)
    }
    if (accepted.length > 0)
      return this.#merged(isOrdered ? accepted.toSorted((one, other) => other.bytes - one.bytes).slice(0, 1) : accepted)
    const nearest = possible[0] ?? tagged[0] ?? members.find(({ shape }) => shape.kind !== "scalar")
    if (nearest === undefined) return Array.isArray(value) ? [] : {}
    // A value without any content, which no member accepts either, makes the schema fail or use its fallback.
    if (!this.#mayGuess) return [{}, []].find((empty) => !members.some((each) => this.#accepts(each, empty))) ?? [[]]
    this.hasGuessed = true
    return this.#merged([this.#candidate(value, nearest.shape, depth, place)])
  }

  /** A member without a verdict is left to the whole schema, unless that might pass its fields off as those of a rival. */
  #accepts({ schema, shape }: Member, copy: unknown, rivals?: () => ReadonlyArray<Member>): boolean {
    const verdict = schema === undefined ? fits(shape, copy) : this.#judge(schema, copy)
    if (verdict === undefined && rivals?.().some((rival) => rival.shape.kind !== "object" || !rival.shape.isStrict))
      throw new Unlisted("a member of its union throws when it runs on its own; give each member a literal field")
    return verdict ?? true
  }
}
