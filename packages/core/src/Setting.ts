/**
 * Schemas for the options of plugins. Deprecated: `Field` describes options for programs, too, and checks them in both. Plugins with
 * a `schema` keep working.
 *
 * @deprecated Use `Field`.
 * @since 0.1.0
 */
import type * as Duration from "effect/Duration"
import * as Schema from "effect/Schema"
import { trimText } from "./internal/options/freeText.ts"
import * as schemas from "./internal/options/optionSchemas.ts"

/** The description of an option. @deprecated Use `Field.About`. @category models @since 0.1.0 */
export interface About {
  /** A sentence or two: what the option is, its effect and its unit. */
  readonly description: string
  /** The default as the file would have it, or a string that describes it: `"the bound host"`. */
  readonly default?: unknown
  /** The expected value, as it follows the word "expected". Each constructor has a default. */
  readonly expected?: string
}

/** The annotation with the expected value. @deprecated Use `Field`. @category annotations @since 0.1.0 */
export const expectedAnnotation = schemas.expectedAnnotation

/** The annotation of a value that messages never show. @deprecated Use `Field.secret`. @category annotations @since 0.1.0 */
export const secretAnnotation = schemas.secretAnnotation

/** The annotation with the default, for decoders that set none. @deprecated Use `Field`. @category annotations @since 0.1.0 */
export const defaultAnnotation = schemas.defaultAnnotation

/** Annotates any schema. @deprecated Use `Field.record`, or `Field.text` with `read`. @category constructors @since 0.1.0 */
export const of: <S extends Schema.Top>(schema: S, about: About & { readonly expected: string }) => S["Rebuild"] =
  schemas.annotated

/** A string that is decoded by `Field.trimText`. @deprecated Use `Field.text`. @category models @since 0.1.0 */
export type Text = Schema.decodeTo<Schema.String, Schema.String>

/** A string that is not empty. @deprecated Use `Field.text`. @category constructors @since 0.1.0 */
export const text: (about: About) => Text = schemas.text

/**
 * A string for which `check` returns `undefined`. Otherwise it returns the reason, or a phrase that begins with "expected" and replaces
 * the whole expectation.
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

/** A string that messages, logs and inspections never show. @deprecated Use `Field.secret`. @category constructors @since 0.1.0 */
export const secret: (about: About) => Schema.RedactedFromValue<Text> = schemas.secret

/** `true` or `false`. @deprecated Use `Field.flag`. @category constructors @since 0.1.0 */
export const flag: (about: About) => Schema.Boolean = schemas.flag

/** An integer within bounds. @deprecated Use `Field.integer`. @category constructors @since 0.1.0 */
export const integer: (about: About & { readonly minimum: number; readonly maximum: number }) => Schema.Int =
  schemas.integer

/** A port to connect to, from 1 to 65535. @deprecated Use `Field.port`. @category constructors @since 0.1.0 */
export const port = (about: About): Schema.Int => schemas.integer({ minimum: 1, maximum: 65_535, ...about })

/** A port to listen on. 0 picks a free one. @deprecated Use `Field.bindPort`. @category constructors @since 0.1.0 */
export const bindPort = (about: About): Schema.Int => schemas.integer({ minimum: 0, maximum: 65_535, ...about })

/** A word from a fixed list. @deprecated Use `Field.oneOf`. @category constructors @since 0.1.0 */
export const oneOf: <const Words extends ReadonlyArray<string>>(words: Words, about: About) => Schema.Literals<Words> =
  schemas.oneOf

/** A list. An environment variable has its items, separated by commas. @deprecated Use `Field.list`. @category constructors @since 0.1.0 */
export const list: <Item extends Schema.Top>(item: Item, about: About) => Schema.$Array<Item> = schemas.list

/** One value or a list of values. @deprecated Use `Field.oneOrMore`. @category constructors @since 0.1.0 */
export const oneOrMore: <Item extends Schema.Top>(
  item: Item,
  about: About & { readonly expected: string }
) => Schema.Union<readonly [Item, Schema.$Array<Item>]> = schemas.oneOrMore

/**
 * `"5 seconds"`, `"250 millis"`, `"infinity"`, or a number of milliseconds.
 *
 * @deprecated Use `Field.duration`.
 * @category constructors
 * @since 0.1.0
 */
export const duration: (
  about: About
) => Schema.decodeTo<Schema.Duration, Schema.Union<readonly [Schema.String, Schema.Finite]>> = schemas.duration

/** A duration for which `accepts` holds. @deprecated Use `Field.duration` with `read`. @category constructors @since 0.1.0 */
export const durationThat = (
  accepts: (length: Duration.Duration) => boolean,
  about: About & { readonly expected: string }
): Schema.decodeTo<Schema.Duration, Schema.Union<readonly [Schema.String, Schema.Finite]>> =>
  schemas
    .duration(about)
    .check(Schema.makeFilter((length: Duration.Duration) => accepts(length), { expected: about.expected }))
