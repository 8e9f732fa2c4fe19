/**
 * Reads JSON with comments and trailing commas. It asks the parser for a syntax tree instead of a value, because a
 * repeated key would otherwise override the first one in silence, even if that is `security`.
 */
import { type Location, parse, type StringNode, tokenize, type ValueNode } from "@humanwhocodes/momoa"
import * as Result from "effect/Result"
import type { Problem } from "../../errors/ConfigurationError.ts"
import { maxDepth, maxProblems } from "./problems.ts"

/** The result of parsing. `detail` never quotes the text, which may contain secrets. */
export type Jsonc =
  | { readonly _tag: "Value"; readonly value: unknown; readonly duplicates: ReadonlyArray<Problem> }
  | { readonly _tag: "Empty" }
  | { readonly _tag: "Malformed"; readonly line: number; readonly column: number; readonly detail: string }

const syntax = { mode: "jsonc", allowTrailingCommas: true } as const

const checkSyntax =
  "check for a missing or extra comma, double quote or bracket, write each backslash twice, and save the file as UTF-8"

const malformed = ({ column, line }: Location, detail: string): Error =>
  Object.assign(new Error(detail), { line, column, detail })

const isEmpty = (text: string): boolean =>
  Result.try(() => tokenize(text, syntax)).pipe(
    Result.map((tokens) => tokens.every(({ type }) => type.endsWith("Comment"))),
    Result.getOrElse(() => false)
  )

/** Parses the text of a configuration file. */
export const readJsonc = (text: string): Jsonc => {
  const duplicates: Array<Problem> = []
  const stringOf = ({ loc: { end, start }, value }: StringNode): string => {
    if (text.slice(start.offset, end.offset).includes("\ufffd"))
      throw malformed(start, "this string has a damaged character; save the file as UTF-8")
    return value
  }
  const valueOf = (node: ValueNode, path: ReadonlyArray<string>): unknown => {
    if (path.length > maxDepth)
      throw malformed(node.loc.start, `objects and lists are nested more than ${maxDepth} levels deep`)
    if (node.type === "String") return stringOf(node)
    if (node.type === "Array") return node.elements.map(({ value }, index) => valueOf(value, [...path, String(index)]))
    if (node.type !== "Object") return "value" in node ? node.value : null
    const object: Record<string, unknown> = Object.create(null)
    for (const { name, value } of node.members) {
      const key = stringOf(name as StringNode)
      if (key in object && duplicates.length <= maxProblems) {
        duplicates.push({
          key: [...path, key].join(".").slice(0, 200),
          value: `set twice (the second time on line ${name.loc.start.line})`,
          expected: "each key to appear only once in an object"
        })
      }
      object[key] = valueOf(value, [...path, key])
    }
    return object
  }
  try {
    return { _tag: "Value", value: valueOf(parse(text, syntax).body, []), duplicates }
  } catch (error) {
    // The parser's own messages quote the text.
    const { column = 1, detail = checkSyntax, line = 1 } = error as Partial<Location & { readonly detail: string }>
    return isEmpty(text) ? { _tag: "Empty" } : { _tag: "Malformed", line, column, detail }
  }
}
