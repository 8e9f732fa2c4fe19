/**
 * Lets you describe your package's options in one place. gc uses that description to validate the options that an app
 * passes or a configuration file sets (see `Plugin`), and to generate documentation.
 *
 * **Example** (The options of a discovery)
 *
 * ```ts
 * const options = Field.struct({
 *   url: Field.text({ description: "The URL of the list.", expected: "a URL" }),
 *   port: Field.port({ description: "The port of the server.", default: 8500 }),
 *   interval: Field.duration({ description: "The interval between lookups.", otherwise: "the cluster's `refreshInterval`" })
 * })
 *
 * options.read({ url: "http://web-1" }) // a Result with { url: "http://web-1", port: 8500, interval: undefined }
 * ```
 *
 * @since 0.1.0
 */
import * as Duration from "effect/Duration"
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import { isSchedule } from "effect/Schedule"
import {
  aDuration,
  asFlag,
  asNumber,
  durationOf,
  holdsSecret,
  isRecord,
  kindOf,
  revealed,
  show,
  type Untyped
} from "./internal/optionValues.ts"
import { trimText } from "./internal/freeText.ts"
import { optionSentence, withReason } from "./internal/optionSentence.ts"
import * as OptionKeys from "./internal/optionKeys.ts"

export {
  /**
   * Strips the characters that an editor, a shell, Docker or Windows may add around a string: a byte-order mark,
   * whitespace, line endings and a pair of quotes. `text` and `secret` apply it for you.
   *
   * @category conversions
   * @since 0.1.0
   */
  trimText
} from "./internal/freeText.ts"

/**
 * Describes an option. The option is required unless you set `default` or `otherwise`.
 *
 * @category models
 * @since 0.1.0
 */
export interface About<out Given = unknown> {
  /**
   * One or two sentences of Markdown. Say what the option is for, what its unit is, and what happens if you raise or
   * lower it.
   */
  readonly description: string
  /** The value to use if the option is left out. */
  readonly default?: Given
  /**
   * Documents a default that isn't a constant, either as a phrase or as the value that you would write in a file. If
   * the option is left out, it is read as `undefined`.
   */
  readonly otherwise?: unknown
  /**
   * Describes the valid values, phrased so that it can follow the word "expected" in an error. Every constructor
   * provides a default.
   */
  readonly expected?: string
  /**
   * Replaces `expected` for options that are passed in code, if they accept different values from a file. On a list, it
   * also applies to the items.
   */
  readonly inPrograms?: string
  /** The name of the TypeScript type to show in the documentation. */
  readonly type?: string
}

/**
 * Says what was expected instead of an invalid value.
 *
 * @category models
 * @since 0.1.0
 */
export interface Instead {
  /** Names the part of the value that is invalid or, in a rule about several options, the option to blame. */
  readonly key?: string
  /** How to show the value in the error. Default: the value that was passed. */
  readonly value?: string
  readonly expected: string
}

/**
 * The reason for rejecting a value. A string is appended to the option's `expected` text, and `""` appends nothing. An
 * `Instead` replaces that text.
 *
 * @category models
 * @since 0.1.0
 */
export type Refusal = string | Instead

/**
 * A function that converts or rejects a value. It is only called with values that have the right type.
 *
 * @category models
 * @since 0.1.0
 */
export type Read<in Given, out Value> = (given: Given) => Result.Result<Value, Refusal>

/**
 * Describes an invalid option. Pass it to `sentence` to get an error message.
 *
 * @category models
 * @since 0.1.0
 */
export interface Wrong {
  /** The name of the option, such as `reconnect.initial`. It is `options` if the whole object is invalid. */
  readonly key: string
  /** The invalid value, formatted for display. For a secret, only the type is shown. */
  readonly value: string
  readonly expected: string
  /** Why the value was rejected, or `""` if `expected` says it all. */
  readonly why: string
}

/**
 * The inclusive limits for a number, or for the length of a list.
 *
 * @category models
 * @since 0.1.0
 */
export interface Bounds {
  readonly minimum: number
  readonly maximum: number
}

/**
 * Says what kind of value an option holds, including any limits and nested options.
 *
 * @category models
 * @since 0.1.0
 */
export type Kind =
  | { readonly _tag: "Text"; readonly read: Read<string, unknown> | undefined }
  | { readonly _tag: "Secret"; readonly read: Read<Redacted.Redacted, unknown> | undefined }
  | { readonly _tag: "Duration"; readonly read: Read<Duration.Duration, unknown> | undefined }
  | { readonly _tag: "Flag" }
  | ({ readonly _tag: "Number" | "Integer" } & Bounds)
  | { readonly _tag: "Words"; readonly words: ReadonlyArray<string> }
  | ({ readonly _tag: "List" | "OneOrMore"; readonly item: Field } & Bounds)
  | { readonly _tag: "Record"; readonly item: Field }
  | { readonly _tag: "Struct"; readonly words: ReadonlyArray<string | boolean>; readonly struct: Struct }
  | { readonly _tag: "Value"; readonly read: Read<unknown, unknown> }

/**
 * A single option. An app passes a value of type `Given`, which `read` turns into a `Value`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Field<out Given = unknown, out Value = unknown> {
  readonly about: About
  readonly kind: Kind
  /** Describes the values that are valid in a configuration file. */
  readonly expected: string
  /**
   * Validates a value that an app has passed, treating `undefined` as a missing option. `key` is the name to use for
   * the option in errors.
   */
  readonly read: (given: unknown, key: string) => Result.Result<Value, Wrong>
  /** Only exists to carry the type. There is no such property at runtime. */
  readonly Given?: Given
}

/**
 * A set of options, keyed by name.
 *
 * @category models
 * @since 0.1.0
 */
export type Fields = Readonly<Record<string, Field>>

type GivenOf<F> = F extends Field<infer Given> ? Given : never

type Optional<F extends Fields> = { [K in keyof F]: undefined extends GivenOf<F[K]> ? K : never }[keyof F]

/**
 * The type of the options object that an app passes.
 *
 * @category models
 * @since 0.1.0
 */
export type Given<F extends Fields> = { readonly [K in Exclude<keyof F, Optional<F>>]: GivenOf<F[K]> } & {
  readonly [K in Optional<F>]?: GivenOf<F[K]>
}

/**
 * The type of the options after they have been validated and their defaults have been applied.
 *
 * @category models
 * @since 0.1.0
 */
export type Values<F extends Fields> = {
  readonly [K in keyof F]: F[K] extends Field<unknown, infer Value> ? Value : never
}

/**
 * Describes an object of options. Create one with `struct`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Struct<F extends Fields = Fields> {
  readonly fields: F
  /** Checks that involve several options. They only apply once each option is valid on its own. */
  readonly rules: ReadonlyArray<(given: object) => ReadonlyArray<Instead>>
  /**
   * Validates the options that an app has passed, and fails with the first invalid one. `prefix`, such as `"tls."`, is
   * put in front of the option's name in the error.
   */
  readonly read: (given: unknown, prefix?: string) => Result.Result<Values<F>, Wrong>
  /** Only exists to carry the type. There is no such property at runtime. */
  readonly Given?: Given<F>
}

/**
 * A `Struct` that describes options of type `Given`.
 *
 * @category models
 * @since 0.1.0
 */
export type StructOf<Given> = Struct & { readonly Given?: Given }

type MayLack<A> = A extends { readonly default: unknown } | { readonly otherwise: unknown } ? undefined : never

type MayBeUnset<A> = A extends { readonly default: unknown } ? never : MayLack<A>

/**
 * The type of the `Field` that a constructor returns for the description `A`.
 *
 * @category models
 * @since 0.1.0
 */
export type Of<A, Given, Value = Given> = Field<Given | MayLack<A>, Value | MayBeUnset<A>>

/**
 * The type that the `read` function in `A` produces, or `Right` if `A` has no such function.
 *
 * @category models
 * @since 0.1.0
 */
export type ReadBy<A, Right> = A extends { readonly read: (given: never) => Result.Result<infer Value, unknown> }
  ? Value
  : Right

/**
 * The union of the `words` in `A`.
 *
 * @category models
 * @since 0.1.0
 */
export type WordOf<A> = A extends { readonly words: ReadonlyArray<infer Word> } ? Word : never

type Refuse = (refusal: Refusal) => Result.Result<never, Wrong>

type Reader = (given: unknown, refuse: Refuse, key: string) => Result.Result<unknown, Wrong>

/**
 * Formats a value for an error message. It only shows the type if the value may hold a secret, or is one of the app's
 * objects.
 */
const shown = (kind: Kind, given: unknown): string => {
  if (kind._tag === "Secret") return "wrong"
  const isHidden = kind._tag === "Value" ? typeof given === "object" : holdsSecret(kind)
  return isHidden ? kindOf(given) : show(given)
}

/** Creates a field. The constructors declare the types that `reader` accepts and returns. */
const field = (about: About, kind: Kind, defaultExpected: string, reader: Reader): Field<never, never> => {
  const expected = about.expected ?? defaultExpected
  const read = (given: unknown, key: string): Result.Result<unknown, Wrong> => {
    if (given === undefined && "otherwise" in about) return Result.succeed(undefined)
    const value = given === undefined ? about.default : given
    const refuse: Refuse = (refusal) => {
      if (typeof refusal === "string") {
        return Result.fail({ key, value: shown(kind, value), expected: about.inPrograms ?? expected, why: refusal })
      }
      const { expected: instead, key: part, value: text = shown(kind, value) } = refusal
      return Result.fail({ key: part === undefined ? key : `${key}.${part}`, value: text, expected: instead, why: "" })
    }
    return reader(value, refuse, key)
  }
  return { about, kind, expected, read: read as Field<never, never>["read"] }
}

const readRight = <Right>(right: Right, read: Read<Right, unknown> | undefined, refuse: Refuse) =>
  read === undefined
    ? Result.succeed(right)
    : Result.match(read(right), { onFailure: refuse, onSuccess: Result.succeed })

/**
 * Describes a string option. The value is trimmed with `trimText`. An empty string is rejected, unless you pass a
 * `read` function to decide for yourself.
 *
 * @category constructors
 * @since 0.1.0
 */
export const text = <A extends About<string> & { readonly read?: Read<string, unknown> }>(
  about: A
): Of<A, string, ReadBy<A, string>> => {
  const { read } = about
  return field(about, { _tag: "Text", read }, "a string", (given, refuse) => {
    if (typeof given !== "string") return refuse("")
    const trimmed = trimText(given)
    return trimmed === "" && read === undefined ? refuse("") : readRight(trimmed, read, refuse)
  })
}

/** Trims a secret. Returns `undefined` if it is empty or not redacted. */
const trimSecret = (given: unknown): Redacted.Redacted | undefined => {
  const text = Redacted.isRedacted(given) ? revealed(given) : undefined
  const trimmed = typeof text === "string" ? trimText(text) : ""
  if (!Redacted.isRedacted(given) || trimmed === "") return undefined
  return trimmed === text ? (given as Redacted.Redacted) : Redacted.make(trimmed, { label: given.label })
}

/**
 * Describes a secret string, which never appears in errors, logs or inspected objects. In code, it has to be passed as
 * a `Redacted`. The value is trimmed in the same way as for `text`.
 *
 * @category constructors
 * @since 0.1.0
 */
export const secret = <A extends About<Redacted.Redacted> & { readonly read?: Read<Redacted.Redacted, unknown> }>(
  about: A
): Of<A, Redacted.Redacted, ReadBy<A, Redacted.Redacted>> => {
  const { read } = about
  const inPrograms = about.inPrograms ?? "a non-empty Redacted string"
  return field({ ...about, inPrograms }, { _tag: "Secret", read }, "a string", (given, refuse) => {
    const secret = trimSecret(given)
    // Drop the check's message, because it may quote the secret.
    return secret === undefined
      ? refuse("")
      : readRight(secret, read, (why) => refuse(typeof why === "string" ? "" : why))
  })
}

/**
 * Describes a duration option. It accepts a string such as `"5 seconds"` or `"5s"`, a `Duration`, or a number of
 * milliseconds.
 *
 * @category constructors
 * @since 0.1.0
 */
export const duration = <A extends About<Duration.Input> & { readonly read?: Read<Duration.Duration, unknown> }>(
  about: A
): Of<A, Duration.Input, ReadBy<A, Duration.Duration>> => {
  const { read } = about
  return field(about, { _tag: "Duration", read }, aDuration, (given, refuse) => {
    const length = durationOf(given)
    if (length === undefined) return refuse("")
    // Explain that zero isn't allowed. The default text would only tell the user to pass a number, which they have
    // done.
    const isUnexplained = about.expected === undefined && Duration.isZero(length)
    return readRight(length, read, (why) => refuse(why === "" && isUnexplained ? "it must be longer than 0" : why))
  })
}

/**
 * Describes a duration that must be greater than zero, and between `minimum` and `maximum` inclusive. If you don't set
 * a `maximum`, `Infinity` is accepted too.
 *
 * @category constructors
 * @since 0.1.0
 */
export const positiveDuration = <
  A extends About<Duration.Input> & { readonly minimum?: Duration.Input; readonly maximum?: Duration.Input }
>(
  about: A
): Of<A, Duration.Input, Duration.Duration> => {
  const { maximum = Infinity, minimum = 0 } = about
  const isWithinBounds = (length: Duration.Duration): boolean =>
    Duration.isPositive(length) &&
    Duration.isGreaterThanOrEqualTo(length, Duration.fromInputUnsafe(minimum)) &&
    Duration.isLessThanOrEqualTo(length, Duration.fromInputUnsafe(maximum))
  const read = Result.liftPredicate(isWithinBounds, () => "")
  return duration({ expected: 'a positive duration such as "5 seconds"', ...about, read })
}

/**
 * Describes an option that is either `true` or `false`.
 *
 * @category constructors
 * @since 0.1.0
 */
export const flag = <A extends About<boolean>>(about: A): Of<A, boolean> =>
  field(about, { _tag: "Flag" }, "true or false", (given, refuse) => {
    if (typeof given === "boolean") return Result.succeed(given)
    return refuse(Object.is(asFlag(given), given) ? "" : "this is a string; convert it to a boolean")
  })

/**
 * Returns a hint for a number that was passed as a string, such as "4371", where the allowed range would explain
 * nothing.
 */
const whyNoNumber = (given: unknown): string =>
  Object.is(asNumber(given), given) ? "" : "this is a string; convert it with Number()"

/**
 * Describes a number between `minimum` and `maximum` inclusive.
 *
 * @category constructors
 * @since 0.1.0
 */
export const number = <A extends About<number> & Bounds>(about: A): Of<A, number> => {
  const { maximum, minimum } = about
  return field(about, { _tag: "Number", maximum, minimum }, `a number from ${minimum} to ${maximum}`, (given, refuse) =>
    typeof given === "number" && given >= minimum && given <= maximum
      ? Result.succeed(given)
      : refuse(whyNoNumber(given))
  )
}

/**
 * Describes an integer between `minimum` and `maximum` inclusive.
 *
 * @category constructors
 * @since 0.1.0
 */
export const integer = <A extends About<number> & { readonly minimum: number; readonly maximum?: number }>(
  about: A
): Of<A, number> => {
  const { maximum = Number.MAX_SAFE_INTEGER, minimum } = about
  const expected =
    about.maximum === undefined ? `an integer of at least ${minimum}` : `an integer from ${minimum} to ${maximum}`
  return field(about, { _tag: "Integer", maximum, minimum }, expected, (given, refuse) =>
    Number.isSafeInteger(given) && Number(given) >= minimum && Number(given) <= maximum
      ? Result.succeed(given)
      : refuse(whyNoNumber(given))
  )
}

/**
 * Describes a port to connect to, from 1 to 65535.
 *
 * @category constructors
 * @since 0.1.0
 */
export const port = <A extends About<number>>(about: A): Of<A, number> =>
  integer({ minimum: 1, maximum: 65_535, ...about })

/**
 * Describes a port to listen on, from 0 to 65535. Mention in your description that 0 picks a free port.
 *
 * @category constructors
 * @since 0.1.0
 */
export const bindPort = <A extends About<number>>(about: A): Of<A, number> =>
  integer({ minimum: 0, maximum: 65_535, ...about })

/**
 * Describes an option that accepts one of a fixed list of strings.
 *
 * @category constructors
 * @since 0.1.0
 */
export const oneOf = <const Word extends string, A extends About<Word>>(
  words: ReadonlyArray<Word>,
  about: A
): Of<A, Word> =>
  field(about, { _tag: "Words", words }, words.map((word) => JSON.stringify(word)).join(" or "), (given, refuse) => {
    const word = words.find((each) => each === given)
    return word === undefined ? refuse("") : Result.succeed(word)
  })

const readItems = (
  given: ReadonlyArray<unknown>,
  { inPrograms }: About,
  { item, maximum, minimum }: Bounds & { readonly item: Field },
  refuse: Refuse,
  key: string
): Result.Result<unknown, Wrong> => {
  if (given.length < minimum || given.length > maximum) return refuse("")
  const read = Result.all(given.map((each) => item.read(each, key)))
  return Result.isFailure(read) && inPrograms !== undefined ? refuse("") : read
}

/**
 * Describes a list. In an environment variable, the items are separated by commas.
 *
 * @category constructors
 * @since 0.1.0
 */
export const list = <Given, Value, A extends About<ReadonlyArray<Given>> & Partial<Bounds>>(
  item: Field<Given, Value>,
  about: A
): Of<A, ReadonlyArray<Given>, ReadonlyArray<Value>> => {
  const items = { item, minimum: about.minimum ?? 0, maximum: about.maximum ?? Infinity }
  return field(about, { _tag: "List", ...items }, "a list", (given, refuse, key) =>
    Array.isArray(given) ? readItems(given, about, items, refuse, key) : refuse("")
  )
}

/**
 * Describes an option that accepts either a single value or a non-empty list. You always get a list back.
 *
 * @category constructors
 * @since 0.1.0
 */
export const oneOrMore = <Given, Value, A extends About<Given | ReadonlyArray<Given>> & { readonly maximum?: number }>(
  item: Field<Given, Value>,
  about: A & { readonly expected: string }
): Of<A, Given | ReadonlyArray<Given>, ReadonlyArray<Value>> => {
  const items = { item, minimum: 1, maximum: about.maximum ?? Infinity }
  return field(about, { _tag: "OneOrMore", ...items }, "a list", (given, refuse, key) =>
    given === undefined ? refuse("") : readItems(Array.isArray(given) ? given : [given], about, items, refuse, key)
  )
}

/**
 * Describes an object whose keys are up to the user, such as HTTP headers. It is written as an object in a
 * configuration file, and as JSON in an environment variable.
 *
 * @category constructors
 * @since 0.1.0
 */
export const record = <Given, Value, A extends About<Readonly<Record<string, Given>>>>(
  item: Field<Given, Value>,
  about: A
): Of<A, Readonly<Record<string, Given>>, Readonly<Record<string, Value>>> =>
  field(about, { _tag: "Record", item }, "an object", (given, refuse, key) => {
    if (!isRecord(given)) return refuse("")
    const wrapper = OptionKeys.wrapped(given, key)
    if (wrapper !== undefined) return Result.fail({ ...wrapper, why: "" })
    const entries = Object.entries(given).map(([name, value]) =>
      Result.map(item.read(value, `${key}.${name}`), (read) => [name, read] as const)
    )
    return Result.map(Result.all(entries), Object.fromEntries)
  })

/**
 * Describes an option that holds a nested object of options. If you pass `words`, any of those values is accepted in
 * place of the object.
 *
 * @category constructors
 * @since 0.1.0
 */
export const object = <
  F extends Fields,
  const A extends About & { readonly expected: string; readonly words?: ReadonlyArray<string | boolean> }
>(
  struct: Struct<F>,
  about: A
): Of<A, Given<F> | WordOf<A>, Values<F> | WordOf<A>> => {
  const words = about.words ?? []
  return field(about, { _tag: "Struct", words, struct }, "an object", (given, refuse, key) => {
    const word = words.find((each) => each === given)
    if (word !== undefined) return Result.succeed(word)
    if (isSchedule(given)) return Result.fail({ key, value: "a Schedule", expected: about.expected, why: "" })
    return isRecord(given) ? struct.read(given, `${key}.`) : refuse("")
  })
}

/**
 * Describes an option that can only be set in code, such as a function. It isn't available in the configuration file.
 *
 * @category constructors
 * @since 0.1.0
 */
export const value =
  <Given>() =>
  <
    A extends About<Given> & {
      readonly expected: string
      readonly type: string
      readonly read: Read<unknown, unknown>
    }
  >(
    about: A
  ): Of<A, Given, ReadBy<A, Given>> =>
    field(about, { _tag: "Value", read: about.read }, "another value", (given, refuse) =>
      readRight(given, about.read, refuse)
    )

/**
 * Lets an app pass `null` for an option, with the same effect as leaving it out. Never use this for an option that
 * protects the cluster, because a secret that is missing by mistake has to cause an error.
 *
 * @category combinators
 * @since 0.1.0
 */
export const nullAsAbsent = <F extends Field>(self: F): F => ({
  ...self,
  read: (given, key) => self.read(given ?? undefined, key)
})

/** Reads each option on access, so that a rule still applies while options that it does not use are wrong. */
const lazily = <F extends Fields>(fields: F, given: object): Values<F> =>
  Object.defineProperties(
    {},
    Object.fromEntries(
      Object.entries(fields).map(([key, { read }]) => [
        key,
        { enumerable: true, get: () => Result.getOrThrow(read(Reflect.get(given, key), key)) }
      ])
    )
  ) as Values<F>

/**
 * Describes an object of options. To check several options against each other, add rules. A rule receives the values
 * and returns a list of the problems that it finds.
 *
 * **Example** (A rule that compares two options)
 *
 * ```ts
 * Field.struct(
 *   { low: Field.port({ description: "The first port." }), high: Field.port({ description: "The last port." }) },
 *   ({ high, low }) => (low > high ? [{ key: "high", expected: "a port that is not below low" }] : [])
 * )
 * ```
 *
 * @category constructors
 * @since 0.1.0
 */
export const struct = <F extends Fields>(
  fields: F,
  ...rules: ReadonlyArray<(values: Values<F>) => ReadonlyArray<Instead>>
): Struct<F> => ({
  fields,
  rules: rules.map((rule) => (given) => rule(lazily(fields, given))),
  read: (given, prefix = "") => {
    if (!isRecord(given)) {
      return Result.fail({ key: "options", value: show(given), expected: "an object of options", why: "" })
    }
    const ignored = OptionKeys.ignored(given, Object.keys(fields), prefix)
    if (ignored !== undefined) return Result.fail({ ...ignored, why: "" })
    const values: Record<string, unknown> = {}
    for (const [key, { read }] of Object.entries(fields)) {
      const value = read(given[key], `${prefix}${key}`)
      if (Result.isFailure(value)) return Result.fail(value.failure)
      values[key] = value.success
    }
    for (const rule of rules) {
      const [broken] = rule(values as Values<F>)
      if (broken !== undefined) return Result.fail(brokenRule(broken, fields, given, prefix))
    }
    return Result.succeed(values as Values<F>)
  }
})

const brokenRule = ({ expected, key, value }: Instead, fields: Fields, given: Untyped, prefix: string): Wrong => {
  if (key === undefined) return { key: prefix.slice(0, -1), value: value ?? show(given), expected, why: "" }
  const path = key.split(".")
  const kind = fields[path[0] ?? key]?.kind
  const part = path.reduce<unknown>((at, name) => (Object(at) as Untyped)[name], given)
  return {
    key: `${prefix}${key}`,
    value: value ?? (kind === undefined ? show(part) : shown(kind, part)),
    expected,
    why: ""
  }
}

/**
 * Formats an invalid option in the same way as every other error in gc, for example
 * `option "port" is 0: expected an integer from 1 to 65535`.
 *
 * @category conversions
 * @since 0.1.0
 */
export const sentence = ({ expected, key, value, why }: Wrong): string =>
  optionSentence({ key, value, expected: withReason(expected, why) })
