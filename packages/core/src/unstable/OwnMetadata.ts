/**
 * Tells the entries that gc puts into a node's metadata from those of the app. Only gc's own packages may use this
 * module.
 *
 * @since 0.1.0
 */
import { listName } from "../protocol/calls/channels.ts"
import { jobPrefix, markPrefix } from "../protocol/wire/jobMetadata.ts"

const kinds = [
  { prefixes: ["call.", "rpc."], one: "name", many: "names" },
  { prefixes: ["presence."], one: "presence", many: "presences" },
  { prefixes: ["topics."], one: "set of topics", many: "sets of topics" },
  { prefixes: [jobPrefix], one: "leader or schedule", many: "leaders or schedules" },
  // Its schedule has been counted already.
  { prefixes: [markPrefix], one: "schedule", many: undefined }
]

/** All of gc's values begin with a digit, which leaves an entry such as `call.centre=north` to the app. */
const kindOf = (key: string, value: string) =>
  /^\d/.test(value) ? kinds.find(({ prefixes }) => prefixes.some((prefix) => key.startsWith(prefix))) : undefined

/** Names what an entry of gc announces, such as `the presence "online"`. @category conversions @since 0.1.0 */
export const describe = (key: string, value: string): string | undefined => {
  const kind = kindOf(key, value)
  return kind && `the ${kind.one} "${key.slice(key.indexOf(".") + 1)}"`
}

/**
 * Splits metadata into the entries of the app, and counts such as `"2 presences"` for those of gc.
 *
 * @category conversions
 * @since 0.1.0
 */
export const summarise = (
  metadata: Readonly<Record<string, string>>
): { readonly entries: ReadonlyArray<readonly [string, string]>; readonly counts: ReadonlyArray<string> } => {
  const all = Object.entries(metadata).filter(([key]) => key !== listName)
  const counts = kinds.flatMap((kind) => {
    const { length } = all.filter(([key, value]) => kindOf(key, value) === kind)
    const count = `${length} ${length === 1 ? kind.one : kind.many}`
    if (kind === kinds[0] && Object.hasOwn(metadata, listName)) return [`more than ${count}`]
    return length === 0 || kind.many === undefined ? [] : [count]
  })
  return { entries: all.filter(([key, value]) => kindOf(key, value) === undefined), counts }
}
