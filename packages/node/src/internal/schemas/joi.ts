/** Reads the schemas of Joi through its interface for extensions. The JSON Schema of Joi would hide `rename()`, `strip()` and `unknown()`. */
import type { StandardSchema } from "../../Cluster.ts"
import { admitsBySchemas } from "./fits.ts"
import {
  array,
  intersection,
  lazy,
  object,
  open,
  type Others,
  reader,
  scalar,
  type Shape,
  union,
  unknownLayout,
  Unlisted
} from "./shape.ts"

interface Condition {
  readonly then?: Joi
  readonly otherwise?: Joi
  readonly switch?: ReadonlyArray<Condition>
}

interface Reference {
  readonly type: string
  readonly ancestor: number | "root"
  readonly path: ReadonlyArray<string>
  readonly display: string
}

type Terms<Term> = ReadonlyArray<Term> | null | undefined

export interface Joi extends StandardSchema<unknown> {
  readonly type: string
  readonly $_terms: {
    readonly keys?: Terms<{ readonly key: string; readonly schema: Joi }>
    readonly patterns: Terms<{ readonly regex?: RegExp; readonly schema?: Joi; readonly rule: Joi }>
    readonly renames: Terms<{ readonly from: unknown; readonly to: unknown }>
    readonly items?: Terms<Joi>
    readonly ordered: Terms<Joi>
    readonly matches?: Terms<Condition & { readonly schema?: Joi }>
    readonly whens: Terms<Condition>
    readonly link: Terms<{ readonly ref: Reference }>
    readonly shared: Terms<Joi>
  }
  readonly _preferences?: { readonly allowUnknown?: boolean; readonly stripUnknown?: unknown } | null
  readonly _refs: { readonly refs: ReadonlyArray<unknown> }
  $_reach(path: ReadonlyArray<string>): Joi
  $_getFlag(name: string): unknown
  validate(value: unknown): { readonly error?: unknown }
}

type Read = (schema: Joi) => Shape

const branchesOf = (condition: Condition): ReadonlyArray<Joi> => [
  ...[condition.then, condition.otherwise].filter((branch) => branch !== undefined),
  ...(condition.switch ?? []).flatMap(branchesOf)
]

/** The caller's schema needs a required field, even if it then strips it. */
const isStripped = (schema: Joi): boolean =>
  schema.$_getFlag("result") === "strip" && schema.$_getFlag("presence") !== "required"

const readObject = (schema: Joi, read: Read, isLenient: boolean): Shape => {
  const { keys, patterns, renames } = schema.$_terms
  const fields = new Map(keys?.filter((each) => !isStripped(each.schema)).map((each) => [each.key, read(each.schema)]))
  const isOther = (name: string): boolean => !keys?.some(({ key }) => key === name)
  const others: Array<Others> = (patterns ?? []).map(({ regex, rule, schema: key }) => ({
    shape: read(rule),
    matches: (name) => isOther(name) && (regex ? regex.test(name) : key?.validate(name).error === undefined)
  }))
  const isLoose = schema.$_getFlag("unknown") === true || (!keys && !patterns)
  if (isLoose) others.push({ shape: open, matches: isOther })
  for (const { from, to } of renames?.toReversed() ?? []) {
    if (typeof from !== "string" || typeof to !== "string")
      throw new Unlisted("it renames the fields that match a pattern; pass each name to rename()")
    const shape = fields.get(to)
    if (shape !== undefined) fields.set(from, shape)
  }
  // A field can't be judged on its own if it refers to another one, or may get its value from one.
  const independent = renames?.length ? [] : (keys ?? []).filter((each) => each.schema._refs.refs.length === 0)
  const admits = admitsBySchemas(Object.fromEntries(independent.map((each) => [each.key, each.schema])))
  return object(fields, others, !isLoose && !isLenient, admits)
}

const unionOf = (schemas: ReadonlyArray<Joi>, read: Read): Shape =>
  union(schemas.map((schema) => ({ schema, shape: read(schema) })))

const readArray = (schema: Joi, read: Read): Shape => {
  const { items, ordered } = schema.$_terms
  const [first, rest] = [(ordered ?? []).map(read), items?.length ? unionOf(items, read) : open]
  const list = array(first, rest)
  // With `single()`, a value that isn't an array counts as the only item.
  return schema.$_getFlag("single") === true
    ? lazy((value) => (Array.isArray(value) ? list : (first[0] ?? rest)))
    : list
}

/** Goes by the terms of a schema, which an extension inherits from its base, whatever it calls its type. */
const readType = (schema: Joi, read: Read, isLenient: boolean): Shape => {
  const { $_terms: terms, type } = schema
  if ("keys" in terms) return readObject(schema, read, isLenient)
  if ("items" in terms) return readArray(schema, read)
  if (!("matches" in terms)) {
    if (/^(object|array|alternatives)$/.test(type)) throw unknownLayout("Joi")
    return /^(string|number|boolean|date|binary|symbol)$/.test(type) ? scalar : open
  }
  const members = (terms.matches ?? []).flatMap((match) => match.schema ?? branchesOf(match))
  const isPlain = terms.matches?.every((match) => match.schema) && schema.$_getFlag("match") !== "all"
  return isPlain ? unionOf(members, read) : intersection(members.map(read))
}

/** Whether a schema says nothing about fields, like the `Joi.required()` in a condition. */
const isBare = ({ $_terms: { items, keys, patterns }, type }: Joi): boolean =>
  /^(any|object|array)$/.test(type) && !keys && !patterns && !items?.length

/** Whether a branch strips its value or one of its fields. */
const strips = (branch: Joi): boolean =>
  isStripped(branch) || branch.$_terms.keys?.some(({ schema }) => strips(schema)) === true

/** Every branch of a condition counts as listed. That is only safe if Joi rejects the fields of a branch that doesn't apply. */
const expectRejecting = ({ $_terms: { matches, whens } }: Joi, isLenient: boolean): void => {
  const branches = [...(matches ?? []), ...(whens ?? [])].flatMap(branchesOf)
  if (branches.some((branch) => strips(branch) || (isLenient && branch.$_terms.keys)))
    throw new Unlisted(
      "a condition decides which fields it drops; remove strip(), stripUnknown and allowUnknown, or list each case in alternatives()"
    )
}

/** A shape can only leave out a field that has a name. */
const expectNamedStrips = ({ $_terms: { items, matches, ordered, patterns } }: Joi): void => {
  const members = (matches ?? []).flatMap(({ schema }) => schema ?? [])
  const rules = (patterns ?? []).map(({ rule }) => rule)
  if ([...(items ?? []), ...(ordered ?? []), ...members, ...rules].some(isStripped))
    throw new Unlisted("it strips an item, an alternative or a pattern; only call strip() on a field that has a name")
}

/** A schema, followed by those that contain it. */
type Lineage = ReadonlyArray<Joi>

/** Finds the schema with an ID, which defaults to the name of its field. */
const withId = (id: unknown, lineage: Lineage): Joi | undefined =>
  lineage
    .flatMap((schema, at) => {
      const key = lineage[at + 1]?.$_terms.keys?.find((each) => each.schema === schema)?.key
      if ((schema.$_getFlag("id") ?? key) === id) return schema
      return schema.$_terms.shared?.filter((each) => each.$_getFlag("id") === id) ?? []
    })
    .at(0)

const targetOf = ({ ancestor, display, path, type }: Reference, lineage: Lineage): Joi => {
  const [start, rest] =
    type === "local"
      ? [withId(path[0], lineage), path.slice(1)]
      : [lineage.at(ancestor === "root" ? -1 : ancestor), path]
  if (start === undefined) throw new Unlisted(`it links to ${display}, which it doesn't contain; correct that link`)
  return rest.length === 0 ? start : start.$_reach(rest)
}

export const readJoi = (root: Joi): Shape => {
  const lineages = new Map<Joi, Lineage>()
  let isLenient = false
  return reader<Joi>((schema, readAny) => {
    const { link, whens } = schema.$_terms
    isLenient ||= Boolean(schema._preferences?.allowUnknown) || Boolean(schema._preferences?.stripUnknown)
    expectRejecting(schema, isLenient)
    expectNamedStrips(schema)
    const lineage = lineages.getOrInsert(schema, [schema])
    const read: Read = (part) => {
      lineages.getOrInsert(part, [part, ...lineage])
      return readAny(part)
    }
    const reference = link?.[0]?.ref
    if (reference !== undefined) {
      const target = targetOf(reference, lineage)
      return lazy(() => read(target))
    }
    const branches = (whens ?? []).flatMap(branchesOf).filter((branch) => !isBare(branch) || branch.$_terms.whens)
    if (branches.length === 0) return readType(schema, read, isLenient)
    // Joi merges a branch into its schema, so the two have the same ancestors.
    for (const branch of branches) lineages.getOrInsert(branch, lineage)
    return intersection([...(isBare(schema) ? [] : [readType(schema, read, isLenient)]), ...branches.map(readAny)])
  })(root)
}
