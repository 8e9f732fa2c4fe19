/**
 * Finds what JSON would lose, so that a value either arrives as it was sent, or its sender gets an error.
 *
 * `lossOf` judges one part of a value, and the walk that measures the JSON asks it about every part that isn't plain data. These changes
 * are accepted, because every app that uses JSON expects them:
 *
 * - A value with a `toJSON` method, such as a valid `Date`, arrives as what that method returns.
 * - A field that is `undefined` is left out, and such an item of an array becomes `null`. `-0` becomes `0`.
 * - An object arrives as its own enumerable fields with string keys, without its class, and an array as its items.
 */
import { clip, isError, isNodeStream, measure, muteStreams, Oversize, peek } from "./foreign.ts"

/** The number of prototypes that gc follows, because a proxy can be its own prototype. */
const maxPrototypes = 100

/** JSON of more parts than this wouldn't fit into a string. */
const maxParts = 2 ** 28

const { hasOwnProperty } = Object.prototype
const { toJSON: bufferToJson } = Buffer.prototype as { readonly toJSON: unknown }

/** The built-in classes whose content JSON keeps. Names also identify those of another realm, as in Jest. */
const openClasses: ReadonlySet<string> = new Set(["Object", "Array", "Number", "String", "Boolean"])

/** Matches the source of a built-in function, and the use of a private field, but not the call of a private method. */
const hidingSource = /\{\s*\[native code\]\s*\}$|\bthis\.#[\p{ID_Continue}$]+(?![\p{ID_Continue}$(])/u

/** What a class and its ancestors reveal about their instances. */
interface Traits {
  /** Whether instances have content outside their fields, as a `Map` and a class with private fields do. */
  readonly hidesContent: boolean
  /** Whether the class has a getter, which an instance without fields can only answer from somewhere else. */
  readonly hasGetter: boolean
  readonly isStream: boolean
}

const knownTraits = new WeakMap<object, Traits>()

const readTraits = (first: object): Traits => {
  let [hidesContent, hasGetter] = [false, false]
  let prototype: object | null = first
  for (let count = 0; prototype !== null && count < maxPrototypes; count++) {
    const members = Object.getOwnPropertyDescriptors<object>(prototype) as Record<string, PropertyDescriptor>
    const owner: unknown = Object.getOwnPropertyDescriptor(prototype, "constructor")?.value
    const isClass = typeof owner === "function"
    if (isClass && openClasses.has(owner.name)) break
    hidesContent ||= isClass && (owner === Blob || hidingSource.test(Function.prototype.toString.call(owner)))
    // Effect marks its classes with getters whose names begin with a tilde.
    hasGetter ||= Object.entries(members).some(([name, member]) => "get" in member && !name.startsWith("~"))
    prototype = Object.getPrototypeOf(prototype) as object | null
  }
  const traits = { hidesContent, hasGetter, isStream: isNodeStream(first) }
  knownTraits.set(first, traits)
  return traits
}

/** Returns an object's built-in tag, such as `Map` for `[object Map]`. */
const tagOf = (value: object): string => Object.prototype.toString.call(value).slice("[object ".length, -1)

const nameOf = (instance: object): string => {
  const { constructor } = instance as { readonly constructor?: unknown }
  return `this ${typeof constructor === "function" && constructor.name !== "" ? constructor.name : tagOf(instance)}`
}

/** Judges an instance that has a `toJSON`. Those of `Date` and `Buffer` aren't the app's own choice. */
const lossDespiteToJson = (instance: object): string | undefined => {
  if (instance instanceof Date || tagOf(instance) === "Date")
    return Number.isNaN((instance as Date).getTime()) ? "would turn this invalid Date into null" : undefined
  return peek(instance, "toJSON") === bufferToJson ? `would turn ${nameOf(instance)} into a plain object` : undefined
}

/** Unlike `Object.keys`, this allocates nothing. */
const hasFields = (instance: object): boolean => {
  for (const name in instance) if (hasOwnProperty.call(instance, name)) return true
  return false
}

const lossOfInstance = (instance: object, prototype: object): string | undefined => {
  if (ArrayBuffer.isView(instance)) return `would turn ${nameOf(instance)} into a plain object`
  const { hasGetter, hidesContent, isStream } = knownTraits.get(prototype) ?? readTraits(prototype)
  if (isStream) return `would drop the content of ${nameOf(instance)}`
  const isEmpty = !hasFields(instance)
  // The class of `process.env` is built in, but all its content is in fields.
  if ((!hidesContent && !isEmpty) || instance === process.env) return undefined
  if (isError(instance)) return `would drop the message of ${nameOf(instance)}`
  if (!isEmpty) return `would drop the private content of ${nameOf(instance)}`
  const tag = tagOf(instance)
  if (tag === "Number") return lossOf(Number(instance), false)
  if (!hidesContent && !hasGetter && openClasses.has(tag)) return undefined
  const hint = tag === "Response" ? ", so read its body first, as in await response.json()" : ""
  return `would turn ${nameOf(instance)} into {}${hint}`
}

/**
 * Says what JSON would lose from a value, as in "would turn NaN into null", without looking at its fields or items. `hasToJson` says whether
 * JSON will call the value's `toJSON`, which it doesn't do for the result of another `toJSON`. It throws what the value's getters throw.
 */
export const lossOf = (value: unknown, hasToJson: boolean): string | undefined => {
  if (typeof value === "number") return Number.isFinite(value) ? undefined : `would turn ${value} into null`
  if (typeof value === "symbol" || (typeof value === "function" && !hasToJson)) return `would drop a ${typeof value}`
  if (typeof value !== "object" || value === null || Array.isArray(value)) return undefined
  if (hasToJson) return lossDespiteToJson(value)
  const prototype = Object.getPrototypeOf(value) as object | null
  return prototype === null || prototype === Object.prototype ? undefined : lossOfInstance(value, prototype)
}

const sentenceOf = (why: string, path: ReadonlyArray<string | number>): string =>
  clip(`JSON ${why}${path.length === 0 ? "" : ` (at ${path.join(".")})`}`)

/** The error for a value that JSON would change. */
export class JsonLoss extends TypeError {
  /** Unlike `instanceof`, this doesn't throw for whatever a `toJSON` has thrown, such as a revoked proxy. */
  static is(thrown: unknown): thrown is JsonLoss {
    return peek(thrown, "constructor") === JsonLoss
  }
}

/** Works like `JSON.stringify`, but gives up at the limit. It throws what that throws, and a `JsonLoss` instead of losing something. */
export const jsonWithin = (given: unknown, limit: number): string | Oversize | undefined => {
  const { json, obstacle } = measure(given, limit, lossOf)
  if (obstacle === undefined) return json()
  muteStreams(given)
  if (obstacle.kind === "objection") throw new JsonLoss(sentenceOf(obstacle.why, obstacle.path))
  return obstacle.kind === "large" ? new Oversize(obstacle.bytes, limit) : json()
}

/** Whether a value is a primitive that needs no closer look. */
const isKept = (value: unknown): boolean =>
  typeof value === "string" ||
  typeof value === "boolean" ||
  Number.isFinite(value) ||
  value === null ||
  value === undefined

/** Asks `lossOf` about every part of a value, without writing its JSON. */
class Search {
  /** The keys that lead to the loss, once one has been found. */
  readonly path: Array<string | number> = []
  #room = maxParts

  visit(given: unknown, key: string | number): string | undefined {
    const { toJSON } = given as { readonly toJSON?: unknown }
    if (typeof toJSON !== "function") return this.#visitWritten(given)
    return lossOf(given, true) ?? this.#visitWritten(Reflect.apply(toJSON, given, [String(key)]))
  }

  #visitWritten(value: unknown): string | undefined {
    if (typeof value !== "object" || value === null) return lossOf(value, false)
    if (Array.isArray(value)) return this.#visitItems(value)
    return (value.constructor === Object ? undefined : lossOf(value, false)) ?? this.#visitFields(value)
  }

  #visitItems(items: ReadonlyArray<unknown>): string | undefined {
    this.#count(items.length)
    for (let index = 0; index < items.length; index++) {
      const item = items[index]
      const why = isKept(item) ? undefined : this.visit(item, index)
      if (why !== undefined) return this.#foundAt(index, why)
    }
    return undefined
  }

  #visitFields(fields: object): string | undefined {
    this.#count(1)
    for (const name in fields) {
      if (!hasOwnProperty.call(fields, name)) continue
      const part: unknown = fields[name as never]
      const why = isKept(part) || name === "toJSON" ? undefined : this.visit(part, name)
      if (why !== undefined) return this.#foundAt(name, why)
    }
    return undefined
  }

  #count(parts: number): void {
    if ((this.#room -= parts) < 0) throw new RangeError("the value is too large")
  }

  #foundAt(key: string | number, why: string): string {
    this.path.unshift(key)
    return why
  }
}

/**
 * Says what JSON would lose from a value or any of its parts, for a value that other code converts. It leaves it to that code to
 * report a value for which `JSON.stringify` throws.
 */
export const findLoss = (value: unknown): string | undefined => {
  if (isKept(value)) return undefined
  const search = new Search()
  try {
    const why = search.visit(value, "")
    return why === undefined ? undefined : sentenceOf(why, search.path)
  } catch {
    return undefined
  }
}
