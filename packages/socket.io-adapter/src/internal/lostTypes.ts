/**
 * Restores what JSON changes in an acknowledgement, or in the broadcast that asks for it, because a parser such as msgpack keeps those values
 * on a single server. Their places travel beside the JSON.
 */

/** The name of a value that JSON changes, or the fields or items that contain such values. */
type Types = string | { readonly [key: string]: Types }

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null

/** Returns the places in a value that JSON changes. The value must have passed `takeBytes`, which limits its depth and size. */
export const lostTypesOf = (value: unknown): Types | undefined => {
  if (value instanceof Date) return "Date"
  if (value === undefined || (typeof value === "number" && !Number.isFinite(value))) return String(value)
  if (!isObject(value) || ArrayBuffer.isView(value) || typeof value["toJSON"] === "function") return undefined
  const places: Array<readonly [string, Types]> = []
  for (const key of Object.keys(value)) {
    const types = lostTypesOf(value[key])
    if (types !== undefined) places.push([key, types])
  }
  return places.length > 0 ? Object.fromEntries(places) : undefined
}

/** Returns a received value with its lost types. It changes objects and arrays in place. */
export const withLostTypes = (value: unknown, types: unknown): unknown => {
  if (types === "Date") return new Date(typeof value === "string" ? value : Number.NaN)
  if (typeof types === "string") return types === "undefined" ? undefined : Number(types)
  if (!isObject(value) || !isObject(types)) return value
  // A field that is `undefined` stays out, as JSON has left it.
  for (const key of Object.keys(value))
    if (Object.hasOwn(types, key)) value[key] = withLostTypes(value[key], types[key])
  return value
}
