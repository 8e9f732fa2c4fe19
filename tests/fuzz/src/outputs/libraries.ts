/** Builds the schema of a model with each library. */
import type { StandardSchema } from "@gc/node"
import { scope, type, type Type } from "arktype"
import * as Effect40 from "effect-4.0/Effect"
import * as Schema40 from "effect-4.0/Schema"
import * as Effect41 from "effect-4.1/Effect"
import * as Schema41 from "effect-4.1/Schema"
import * as CurrentEffect from "effect/Effect"
import * as CurrentSchema from "effect/Schema"
import Joi from "joi"
import * as v from "valibot"
import * as yup from "yup"
import * as z from "zod"
import * as z3 from "zod/v3"
import type { Difference, Fields, Model } from "./models.ts"

/** What a library calls each kind of model. `S` is the type of its schemas. */
interface Library<S> {
  readonly leaves: Readonly<Record<"text" | "number" | "unknown" | "default" | "parsed", S>>
  readonly wrappers: Readonly<Record<"array" | "record" | "optional" | "nullable", (of: S) => S>>
  readonly object: (fields: Record<string, S>) => S
  readonly renamed: (fields: Record<string, S>) => S
  /** An object whose result lacks the field `gone`. */
  readonly removing: (fields: Record<string, S>, gone: S) => S
  readonly union: (first: S, second: S) => S
  /** A union by the field `tag`, if the library has a special one. */
  readonly variant?: (first: S, second: S) => S
  readonly recursive: (define: (self: S) => S) => S
  /** A string that calls `onCheck` whenever it is checked. */
  readonly counted: (onCheck: () => true) => S
  readonly choice: (one: string, other: string) => S
  readonly literal: (text: string) => S
  readonly positive: S
  readonly negative: S
}

export interface Builder<S> {
  readonly build: (model: Model) => S
  readonly tree: (difference: Difference, onCheck: () => true) => S
}

const builder = <S>(library: Library<S>): Builder<S> => {
  const all = (fields: Fields): Record<string, S> =>
    Object.fromEntries(Object.entries(fields).map(([name, model]) => [name, build(model)]))
  const build = (model: Model): S => {
    if ("of" in model) return library.wrappers[model.kind](build(model.of))
    if (model.kind === "removing") {
      const { text } = library.leaves
      return library.removing(all(model.fields), model.isOptional ? library.wrappers.optional(text) : text)
    }
    if ("fields" in model) return library[model.kind](all(model.fields))
    if (!("first" in model)) return library.leaves[model.kind]
    const [one, other] =
      model.kind === "tagged"
        ? [{ tag: library.literal("first") }, { tag: library.literal("second") }]
        : [{ rank: library.positive }, { rank: library.negative }]
    return library.union(
      library.object({ ...all(model.first), ...one }),
      library.object({ ...all(model.second), ...other })
    )
  }
  const tree: Builder<S>["tree"] = (difference, onCheck) =>
    library.recursive((self) => {
      const { choice, leaves, literal, negative, positive, union, variant = union } = library
      const [one, other] = {
        literal: [{ tag: literal("first") }, { tag: literal("second") }],
        enum: [{ tag: choice("first", "third") }, { tag: choice("second", "fourth") }],
        check: [{ rank: positive }, { rank: negative }],
        presence: [{ tag: literal("first") }, { rank: negative }]
      }[difference]
      const shared = { text: library.counted(onCheck), children: library.wrappers.array(self) }
      return (difference === "literal" || difference === "enum" ? variant : union)(
        library.object({ ...one, ...shared, private: leaves.text } as Record<string, S>),
        library.object({ ...other, ...shared } as Record<string, S>)
      )
    })
  return { build, tree }
}

const mapped = <S, T>({ build, tree }: Builder<S>, map: (schema: S) => T): Builder<T> => ({
  build: (model) => map(build(model)),
  tree: (difference, onCheck) => map(tree(difference, onCheck))
})

const withoutGone = (fields: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => name !== "gone"))

const shout = (fields: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name.toUpperCase(), value]))

/** Both versions of zod have the same names for all this. `positive` is passed in, so that it can be asynchronous. */
const withZod = (zod: typeof z, positive: z.ZodType): Builder<z.ZodType> =>
  builder<z.ZodType>({
    leaves: {
      text: zod.string(),
      number: zod.number(),
      unknown: zod.unknown(),
      default: zod.string().default("none"),
      parsed: zod.string().transform(Number)
    },
    wrappers: {
      array: (of) => zod.array(of),
      record: (of) => zod.record(zod.string(), of),
      optional: (of) => of.optional(),
      nullable: (of) => of.nullable()
    },
    object: (fields) => zod.object(fields),
    renamed: (fields) => zod.object(fields).transform(shout),
    removing: (fields, gone) => zod.object({ ...fields, gone }).transform(withoutGone),
    union: (first, second) => zod.union([first, second]),
    variant: (first, second) => zod.discriminatedUnion("tag", [first, second] as never),
    recursive: (define) => {
      const self: z.ZodType = define(zod.lazy(() => self))
      return self
    },
    counted: (onCheck) => zod.string().refine(onCheck),
    choice: (one, other) => zod.enum([one, other]),
    literal: (text) => zod.literal(text),
    positive,
    negative: zod.number().negative()
  })

const withValibot = builder<v.GenericSchema>({
  leaves: {
    text: v.string(),
    number: v.number(),
    unknown: v.unknown(),
    default: v.optional(v.string(), "none"),
    parsed: v.pipe(v.string(), v.transform(Number))
  },
  wrappers: {
    array: (of) => v.array(of),
    record: (of) => v.record(v.string(), of),
    optional: (of) => v.optional(of),
    nullable: (of) => v.nullable(of)
  },
  object: (fields) => v.object(fields),
  renamed: (fields) =>
    v.pipe(
      v.object(fields),
      v.transform((each) => shout(each))
    ),
  removing: (fields, gone) =>
    v.pipe(
      v.object({ ...fields, gone }),
      v.transform((each) => withoutGone(each))
    ),
  union: (first, second) => v.union([first, second]),
  variant: (first, second) => v.variant("tag", [first, second] as never),
  recursive: (define) => {
    const self: v.GenericSchema = define(v.lazy(() => self))
    return self
  },
  counted: (onCheck) => v.pipe(v.string(), v.check<string>(onCheck)),
  choice: (one, other) => v.picklist([one, other]),
  literal: (text) => (text === "first" ? v.literal(text) : v.pipe(v.literal(text), v.description("with a pipe"))),
  positive: v.pipe(v.number(), v.minValue(1)),
  negative: v.pipe(v.number(), v.maxValue(-1))
})

/** ArkType's definitions are plain values, whose types are too exact for generated ones. */
const ark = (definition: unknown): Type => type.raw(definition) as Type

const withArkType = builder<unknown>({
  leaves: {
    text: "string",
    number: "number",
    unknown: "unknown",
    default: "string = 'none'",
    parsed: "string.numeric.parse"
  },
  wrappers: {
    array: (of) => [of, "[]"],
    record: (of) => ({ "[string]": of }),
    optional: (of) => [of, "?"],
    nullable: (of) => [of, "|", "null"]
  },
  object: (fields) => fields,
  renamed: (fields) => [fields, "=>", shout],
  removing: (fields, gone) => [{ ...fields, gone }, "=>", withoutGone],
  union: (first, second) => [first, "|", second],
  recursive: (define) =>
    (scope({ self: define("self") } as never).export() as object as Record<string, unknown>)["self"],
  counted: (onCheck) => ["string", ":", onCheck],
  choice: (one, other) => `'${one}' | '${other}'`,
  literal: (text) => `'${text}'`,
  positive: "number > 0",
  negative: "number < 0"
})

/** Hides a schema's library, so that only its Standard JSON Schema describes it. */
const described = ({ "~standard": { jsonSchema, validate } }: Type): StandardSchema<unknown> => {
  const libraryOptions = { fallback: ({ base }: { readonly base: unknown }): unknown => base }
  const input = (): unknown => jsonSchema.input({ target: "draft-2020-12", libraryOptions } as never)
  const standard = { version: 1, vendor: "other", validate, jsonSchema: { input } } as const
  return { "~standard": standard }
}

/** An app's copy of Effect needn't have the version that is built into `@gc/node`. */
const withEffect = (Schema: typeof CurrentSchema, Effect: typeof CurrentEffect): Builder<StandardSchema<unknown>> =>
  mapped(
    builder<CurrentSchema.Top>({
      leaves: {
        text: Schema.String,
        number: Schema.Finite,
        unknown: Schema.Unknown,
        default: Schema.String.pipe(Schema.withDecodingDefault(Effect.succeed("none"))),
        parsed: Schema.FiniteFromString
      },
      wrappers: {
        array: (of) => Schema.Array(of),
        record: (of) => Schema.Record(Schema.String, of),
        optional: (of) => Schema.optional(of),
        nullable: (of) => Schema.NullOr(of)
      },
      object: (fields) => Schema.Struct(fields),
      renamed: (fields) =>
        Schema.Struct(shout(fields) as typeof fields).pipe(
          Schema.encodeKeys(Object.fromEntries(Object.keys(fields).map((name) => [name.toUpperCase(), name])))
        ),
      removing: (fields, gone) =>
        Schema.Struct({ ...fields, gone }).pipe(Schema.decodeTo(Schema.toType(Schema.Struct(fields)) as never)),
      union: (first, second) => Schema.Union([first, second]),
      recursive: (define) => {
        const self: CurrentSchema.Top = define(Schema.suspend(() => self))
        return self
      },
      counted: (onCheck) => Schema.String.check(Schema.makeFilter(onCheck)),
      choice: (one, other) => Schema.Literals([one, other]),
      literal: (text) => Schema.Literal(text),
      positive: Schema.Finite.check(Schema.isGreaterThan(0)),
      negative: Schema.Finite.check(Schema.isLessThan(0))
    }),
    (schema) => Schema.toStandardSchemaV1(schema as CurrentSchema.Codec<unknown>)
  )

type Yup = yup.Schema<unknown, yup.AnyObject, unknown, yup.Flags> | yup.Lazy<unknown>

const yupObject = (fields: Record<string, Yup>): Yup => yup.object(fields).default(undefined)

/** yup writes records and unions with `lazy`. It can only rename before it has listed the fields, which `serve` rejects. */
const withYup = builder<Yup>({
  leaves: {
    text: yup.string(),
    number: yup.number(),
    unknown: yup.mixed(),
    default: yup.string().default("none"),
    parsed: yup.number()
  },
  wrappers: {
    array: (of) => yup.array(of),
    record: (of) =>
      yup.lazy((value) => yupObject(Object.fromEntries(Object.keys(value ?? {}).map((name) => [name, of])))),
    optional: (of) => of,
    nullable: (of) => yup.lazy((value) => (value === null ? yup.mixed().nullable() : of))
  },
  object: yupObject,
  renamed: yupObject,
  removing: (fields) => yupObject({ ...fields, gone: yup.string().transform(() => undefined) }),
  recursive: (define) => {
    const self: Yup = define(yup.lazy(() => self))
    return self
  },
  counted: (onCheck) => yup.string().test(onCheck),
  choice: (one, other) => yup.string().oneOf([one, other]),
  union: (first, second) => yup.lazy((value) => (value?.tag === "first" || value?.rank > 0 ? first : second)),
  literal: (text) => yup.string().oneOf([text]),
  positive: yup.number().positive(),
  negative: yup.number().negative()
})

const withJoi = builder<Joi.Schema>({
  leaves: {
    text: Joi.string(),
    number: Joi.number(),
    unknown: Joi.any(),
    default: Joi.string().default("none"),
    parsed: Joi.number()
  },
  wrappers: {
    array: (of) => Joi.array().items(of),
    record: (of) => Joi.object().pattern(/./, of),
    optional: (of) => of,
    nullable: (of) => of.allow(null)
  },
  object: (fields) => Joi.object(fields),
  renamed: (fields) =>
    Object.keys(fields).reduce(
      (schema, name) => schema.rename(name, name.toUpperCase()),
      Joi.object(shout(fields) as typeof fields)
    ),
  removing: (fields, gone) => Joi.object({ ...fields, gone: gone.required().strip() }),
  union: (first, second) => Joi.alternatives(first, second),
  recursive: (define) => define(Joi.link("#self")).id("self"),
  counted: (onCheck) => Joi.string().custom((text: string) => onCheck() && text),
  choice: (one, other) => Joi.valid(one, other),
  literal: (text) => Joi.valid(text).required(),
  positive: Joi.number().positive(),
  negative: Joi.number().negative().required()
})

export const libraries: Readonly<Record<string, Builder<StandardSchema<unknown>>>> = {
  zod: withZod(z, z.number().positive()),
  "zod with an asynchronous check": withZod(
    z,
    z.number().refine(async (number) => number > 0)
  ),
  "zod 3": withZod(z3 as never, z3.number().positive() as never),
  valibot: withValibot,
  ArkType: mapped(withArkType, ark),
  "another library": mapped(withArkType, (definition) => described(ark(definition))),
  Effect: withEffect(CurrentSchema, CurrentEffect),
  "Effect 4.0": withEffect(Schema40 as never, Effect40 as never),
  "Effect 4.1": withEffect(Schema41 as never, Effect41 as never),
  yup: withYup,
  Joi: withJoi
}
