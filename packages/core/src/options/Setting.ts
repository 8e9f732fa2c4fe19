/**
 * Schemas for the options of plugins. This module is deprecated in favour of `Field`, which validates options in code
 * as well as in configuration files. Existing plugins that have a `schema` keep working.
 *
 * @deprecated Use `Field`.
 * @since 0.1.0
 */
import type * as Duration from "effect/Duration"
import * as Schema from "effect/Schema"
import { trimText } from "./internal/freeText.ts"
import * as schemas from "./internal/optionSchemas.ts"

/**
 * Describes an option.
 *
 * @deprecated Use `Field.About`.
 * @category models
 * @since 0.1.0
 */
export interface About {
  /** One or two sentences that say what the option is for, what it affects and what its unit is. */
  readonly description: string
  /** The default value as you would write it in the file, or a phrase that describes it, such as `"the bound host"`. */
  readonly default?: unknown
  /**
   * Describes the valid values, phrased so that it can follow the word "expected" in an error. Every constructor
   * provides a default.
   */
  readonly expected?: string
}

/**
 * The key of the annotation that describes the valid values.
 *
 * @deprecated Use `Field`.
 * @category annotations
 * @since 0.1.0
 */
export const expectedAnnotation = schemas.expectedAnnotation

/**
 * The key of the annotation that stops a value from being shown in messages.
 *
 * @deprecated Use `Field.secret`.
 * @category annotations
 * @since 0.1.0
 */
export const secretAnnotation = schemas.secretAnnotation

/**
 * The key of the annotation that documents a default, for decoders that don't apply one themselves.
 *
 * @deprecated Use `Field`.
 * @category annotations
 * @since 0.1.0
 */
export const defaultAnnotation = schemas.defaultAnnotation

/**
 * Adds the description of an option to any schema.
 *
 * @deprecated Use `Field.record`, or `Field.text` with `read`.
 * @category constructors
 * @since 0.1.0
 */
export const of: <S extends Schema.Top>(schema: S, about: About & { readonly expected: string }) => S["Rebuild"] =
  schemas.annotated

/**
 * The schema of a string that is trimmed with `Field.trimText` when it is decoded.
 *
 * @deprecated Use `Field.text`.
 * @category models
 * @since 0.1.0
 */
export type Text = Schema.decodeTo<Schema.String, Schema.String>

/**
 * Creates the schema of a non-empty string.
 *
 * @deprecated Use `Field.text`.
 * @category constructors
 * @since 0.1.0
 */
export const text: (about: About) => Text = schemas.text

/**
 * Creates the schema of a string that you validate yourself. Return `undefined` from `check` to accept the string. To
 * reject it, return either the reason, or a phrase that starts with "expected" and replaces the whole `expected` text.
 *
 * @deprecated Use `Field.text` with `read`.
 * @category constructors
 * @since 0.1.0
 */
export const textThat = (
  check: (text: string) => string | undefined,
  about: About & { readonly expected: string }
): Text =>
  schemas.trimmed(
    schemas.annotated(Schema.String.check(Schema.makeFilter((given: string) => check(trimText(given)) ?? true)), about)
  )

/**
 * Creates the schema of a secret string, which never appears in messages, logs or inspected objects.
 *
 * @deprecated Use `Field.secret`.
 * @category constructors
 * @since 0.1.0
 */
export const secret: (about: About) => Schema.RedactedFromValue<Text> = schemas.secret

/**
 * Creates the schema of an option that is either `true` or `false`.
 *
 * @deprecated Use `Field.flag`.
 * @category constructors
 * @since 0.1.0
 */
export const flag: (about: About) => Schema.Boolean = schemas.flag

/**
 * Creates the schema of an integer between `minimum` and `maximum` inclusive.
 *
 * @deprecated Use `Field.integer`.
 * @category constructors
 * @since 0.1.0
 */
export const integer: (about: About & { readonly minimum: number; readonly maximum: number }) => Schema.Int =
  schemas.integer

/**
 * Creates the schema of a port to connect to, from 1 to 65535.
 *
 * @deprecated Use `Field.port`.
 * @category constructors
 * @since 0.1.0
 */
export const port = (about: About): Schema.Int => schemas.integer({ minimum: 1, maximum: 65_535, ...about })

/**
 * Creates the schema of a port to listen on, where 0 picks a free port.
 *
 * @deprecated Use `Field.bindPort`.
 * @category constructors
 * @since 0.1.0
 */
export const bindPort = (about: About): Schema.Int => schemas.integer({ minimum: 0, maximum: 65_535, ...about })

/**
 * Creates the schema of an option that accepts one of a fixed list of strings.
 *
 * @deprecated Use `Field.oneOf`.
 * @category constructors
 * @since 0.1.0
 */
export const oneOf: <const Words extends ReadonlyArray<string>>(words: Words, about: About) => Schema.Literals<Words> =
  schemas.oneOf

/**
 * Creates the schema of a list. In an environment variable, the items are separated by commas.
 *
 * @deprecated Use `Field.list`.
 * @category constructors
 * @since 0.1.0
 */
export const list: <Item extends Schema.Top>(item: Item, about: About) => Schema.$Array<Item> = schemas.list

/**
 * Creates the schema of an option that accepts either a single value or a list.
 *
 * @deprecated Use `Field.oneOrMore`.
 * @category constructors
 * @since 0.1.0
 */
export const oneOrMore: <Item extends Schema.Top>(
  item: Item,
  about: About & { readonly expected: string }
) => Schema.Union<readonly [Item, Schema.$Array<Item>]> = schemas.oneOrMore

/**
 * Creates the schema of a duration. It accepts a string such as `"5 seconds"`, `"250 millis"` or `"infinity"`, or a
 * number of milliseconds.
 *
 * @deprecated Use `Field.duration`.
 * @category constructors
 * @since 0.1.0
 */
export const duration: (
  about: About
) => Schema.decodeTo<Schema.Duration, Schema.Union<readonly [Schema.String, Schema.Finite]>> = schemas.duration

/**
 * Creates the schema of a duration that is only valid if `accepts` returns `true` for it.
 *
 * @deprecated Use `Field.duration` with `read`.
 * @category constructors
 * @since 0.1.0
 */
export const durationThat = (
  accepts: (length: Duration.Duration) => boolean,
  about: About & { readonly expected: string }
): Schema.decodeTo<Schema.Duration, Schema.Union<readonly [Schema.String, Schema.Finite]>> =>
  schemas
    .duration(about)
    .check(Schema.makeFilter((length: Duration.Duration) => accepts(length), { expected: about.expected }))
