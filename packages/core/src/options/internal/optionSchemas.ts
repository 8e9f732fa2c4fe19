import * as Duration from "effect/Duration"
import * as Schema from "effect/Schema"
import * as SchemaTransformation from "effect/SchemaTransformation"
import { trimText } from "./freeText.ts"
import { aDuration, millisOf } from "./optionValues.ts"

/** The description of an option in a configuration file. */
export interface About {
  readonly description: string
  readonly default?: unknown
  readonly expected?: string
}

/** The annotation with the expected value, in one phrase. */
export const expectedAnnotation = "gcExpected"

/** The annotation of a value that messages never show. */
export const secretAnnotation = "gcSecret"

/** The annotation with the default. */
export const defaultAnnotation = "gcDefault"

const annotations = (about: About, expected: string, extra?: Record<string, unknown>): Record<string, unknown> => ({
  description: about.description,
  [expectedAnnotation]: about.expected ?? expected,
  ...(about.default !== undefined && { [defaultAnnotation]: about.default }),
  ...extra
})

/** Annotates a schema with the description of an option. */
export const annotated = <S extends Schema.Top>(
  schema: S,
  about: About & { readonly expected: string }
): S["Rebuild"] => schema.annotate(annotations(about, about.expected))

const trimming = SchemaTransformation.transform({ decode: trimText, encode: (text: string) => text })

/** A string that is decoded by `trimText`. Its own checks see the string as it was written. */
export const trimmed = (written: Schema.String): Schema.decodeTo<Schema.String, Schema.String> =>
  written.pipe(Schema.decodeTo(Schema.String, trimming))

/** A string that is not empty after `trimText`. */
export const nonEmptyText = Schema.String.check(
  Schema.isNonEmpty(),
  Schema.makeFilter((given: string) => trimText(given) !== "")
)

export const text = (about: About): Schema.decodeTo<Schema.String, Schema.String> =>
  trimmed(nonEmptyText.annotate(annotations(about, "a string")))

export const flag = (about: About): Schema.Boolean => Schema.Boolean.annotate(annotations(about, "true or false"))

export const integer = (about: About & { readonly minimum: number; readonly maximum: number }): Schema.Int =>
  Schema.Int.check(Schema.isBetween(about)).annotate(
    annotations(about, `an integer from ${about.minimum} to ${about.maximum}`)
  )

export const oneOf = <const Words extends ReadonlyArray<string>>(words: Words, about: About): Schema.Literals<Words> =>
  Schema.Literals(words).annotate(annotations(about, words.map((word) => JSON.stringify(word)).join(" or ")))

export const list = <Item extends Schema.Top>(item: Item, about: About): Schema.$Array<Item> =>
  Schema.Array(item).annotate(annotations(about, "a list"))

export const oneOrMore = <Item extends Schema.Top>(
  item: Item,
  about: About & { readonly expected: string }
): Schema.Union<readonly [Item, Schema.$Array<Item>]> =>
  Schema.Union([item, Schema.Array(item)]).annotate(annotations(about, about.expected))

const millisOfDuration = (given: string | number): number | undefined =>
  given === "infinity" ? Infinity : millisOf(given)

export const duration = (
  about: About
): Schema.decodeTo<Schema.Duration, Schema.Union<readonly [Schema.String, Schema.Finite]>> =>
  Schema.Union([Schema.String, Schema.Finite])
    .annotate(annotations(about, aDuration))
    .check(
      Schema.makeFilter((given: string | number) => millisOfDuration(given) !== undefined, { expected: aDuration })
    )
    .pipe(
      Schema.decodeTo(
        Schema.Duration,
        SchemaTransformation.transform({
          decode: (given: string | number) => Duration.millis(millisOfDuration(given) ?? 0),
          encode: (length: Duration.Duration): string | number =>
            Duration.isFinite(length) ? Duration.toMillis(length) : "infinity"
        })
      )
    )
