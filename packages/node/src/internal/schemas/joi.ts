/** Reads the schemas of Joi through its interface for extensions. The JSON Schema of Joi would hide `rename()`, `strip()` and `unknown()`. */
import type { StandardSchema } from "../../Cluster.ts"
import {
  array,
  intersection,
  lazy,
  object,
  opaque,
  open,
  type Others,
  reader,
  scalar,
  type Shape,
  union,
  Unlisted
} from "./shape.ts"

interface Condition {
  readonly then?: Joi
  readonly otherwise?: Joi
  readonly switch?: ReadonlyArray<Condition>
}

type Terms<Term> = ReadonlyArray<Term> | null | undefined

export interface Joi extends StandardSchema<unknown> {
  readonly type: string
  readonly $_terms: {
    readonly keys: Terms<{ readonly key: string; readonly schema: Joi }>
    readonly patterns: Terms<{ readonly regex?: RegExp; readonly schema?: Joi; readonly rule: Joi }>
    readonly renames: Terms<{ readonly from: unknown; readonly to: unknown }>
    readonly items: Terms<Joi>
    readonly ordered: Terms<Joi>
    readonly matches: Terms<Condition & { readonly schema?: Joi }>
    readonly whens: Terms<Condition>
    readonly link: Terms<{ readonly ref: { readonly key: string } }>
    readonly shared: Terms<Joi>
  }
  readonly _preferences?: { readonly allowUnknown?: boolean; readonly stripUnknown?: unknown } | null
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

const readObject = (schema: Joi, read: Read): Shape => {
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
  return object(fields, others, !isLoose)
}

const unionOf = (schemas: ReadonlyArray<Joi>, read: Read): Shape =>
  union(schemas.map((schema) => ({ schema, shape: read(schema) })))

const readType = (schema: Joi, read: Read): Shape => {
  const { items, matches, ordered } = schema.$_terms
  switch (schema.type) {
    case "any":
      return open
    case "object":
      return readObject(schema, read)
    case "array":
      return array((ordered ?? []).map(read), items?.length ? unionOf(items, read) : open)
    case "alternatives": {
      const members = (matches ?? []).flatMap((match) => match.schema ?? branchesOf(match))
      const isPlain = matches?.every((match) => match.schema) && schema.$_getFlag("match") !== "all"
      return isPlain ? unionOf(members, read) : intersection(members.map(read))
    }
    default:
      return /^(string|number|boolean|date|binary|symbol)$/.test(schema.type) ? scalar : opaque
  }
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

export const readJoi = (root: Joi): Shape => {
  const byId = new Map<unknown, Joi>()
  let isLenient = false
  return reader<Joi>((schema, read) => {
    const { link, shared, whens } = schema.$_terms
    isLenient ||= Boolean(schema._preferences?.allowUnknown) || Boolean(schema._preferences?.stripUnknown)
    expectRejecting(schema, isLenient)
    expectNamedStrips(schema)
    for (const each of [schema, ...(shared ?? [])]) byId.set(each.$_getFlag("id"), each)
    const id = link?.[0]?.ref.key
    if (id !== undefined)
      return lazy(() => {
        const target = byId.get(id)
        return target === undefined ? opaque : read(target)
      })
    const branches = (whens ?? []).flatMap(branchesOf).filter((branch) => !isBare(branch) || branch.$_terms.whens)
    if (branches.length === 0) return readType(schema, read)
    return intersection([...(isBare(schema) ? [] : [readType(schema, read)]), ...branches.map(read)])
  })(root)
}
