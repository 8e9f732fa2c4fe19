/** Lets a schema list the getters that a `toJSON` leaves out, such as the virtual fields of an ORM's model. */
import type { Fields } from "./fits.ts"
import type { Shape } from "./shape.ts"

const instanceKey = Symbol("instance")

/** The number of prototypes that gc follows, because a proxy can be its own prototype. */
const maxPrototypes = 100

/** Returns a prototype with the getters of a class that a shape may list, or `undefined`. They read from the instance under `instanceKey`. */
const forwarderOf = (first: object, shape: Shape): object | undefined => {
  const getters: PropertyDescriptorMap = {}
  let prototype: object | null = first
  for (let count = 0; prototype !== null && count < maxPrototypes; count++) {
    for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
      if (member.get === undefined || name in Object.prototype) continue
      if (shape.kind === "object" && !shape.fields.has(name)) continue
      getters[name] = {
        get(this: { readonly [instanceKey]: Fields }): unknown {
          return this[instanceKey][name]
        }
      }
    }
    prototype = Object.getPrototypeOf(prototype) as object | null
  }
  return Object.keys(getters).length === 0 ? undefined : (Object.create(null, getters) as object)
}

const forwarders = new WeakMap<object, WeakMap<Shape, object | undefined>>()

/** Returns the result of a `toJSON` with the getters of its instance as inherited fields. Any other field that it has left out stays hidden. */
export const withGetters = (json: Fields, instance: object, shape: Shape): Fields => {
  const prototype = Object.getPrototypeOf(instance) as object | null
  if (prototype === null || shape.kind === "open" || json.constructor !== Object) return json
  const ofClass = forwarders.getOrInsertComputed(prototype, () => new WeakMap())
  const forwarder = ofClass.getOrInsertComputed(shape, () => forwarderOf(prototype, shape))
  return forwarder === undefined ? json : { __proto__: forwarder, ...json, [instanceKey]: instance }
}
