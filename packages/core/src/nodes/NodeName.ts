/**
 * Parses and inspects node names. A name has the form `basename@host`, and is unique within its cluster.
 *
 * @since 0.1.0
 */
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import * as names from "../protocol/wire/names.ts"

/**
 * The schema of a node name in its canonical form. Such a name consists of up to 255 bytes of printable ASCII, contains
 * exactly one `@`, and has its host in lower case.
 *
 * @category schemas
 * @since 0.1.0
 */
export const NodeName = Schema.String.check(
  Schema.makeFilter(
    (text: string) => {
      const name = names.parseNodeName(text)
      if (!name.ok) return name.reason
      return name.value.name === text ? undefined : `expected the node name in its canonical form, "${name.value.name}"`
    },
    { identifier: "NodeName" }
  )
).pipe(Schema.brand("gc/NodeName"))

/**
 * A string that is known to be a node name in its canonical form.
 *
 * @category models
 * @since 0.1.0
 */
export type NodeName = typeof NodeName.Type

/**
 * Parses a node name and returns its canonical form. For example, `A@Web-1` becomes `A@web-1`. If the name is invalid,
 * the failure is a sentence that explains why.
 *
 * @category constructors
 * @since 0.1.0
 */
export const parse = (text: string): Result.Result<NodeName, string> => {
  // Truncate the text, because error messages quote it. No valid name is anywhere near this long.
  const name = names.parseNodeName(text.length > 4_096 ? text.slice(0, 4_096) : text)
  return name.ok ? Result.succeed(name.value.name as NodeName) : Result.fail(name.reason)
}

/**
 * Parses a node name that you know to be valid. Unlike `parse`, it throws an `Error` if the name is invalid.
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = (text: string): NodeName => Result.getOrThrowWith(parse(text), (reason) => new Error(reason))

/**
 * Returns the part of a node name before the `@`.
 *
 * @category accessors
 * @since 0.1.0
 */
export const basename = (name: NodeName): string => names.basenameOf(name)

/**
 * Returns the part of a node name after the `@`. An IPv6 address is returned without its brackets.
 *
 * @category accessors
 * @since 0.1.0
 */
export const host = (name: NodeName): string => names.hostOf(name)
