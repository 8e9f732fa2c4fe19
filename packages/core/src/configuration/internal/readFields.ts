/**
 * Reads the values of a configuration with the `Field`s that describe them.
 *
 * `Field.read` decides whether a value is valid, as it does for options in code. This module only converts each value
 * to what an app would pass, such as a `Redacted` for a secret, and visits every part, where `Field.read` would stop at
 * the first wrong one. The result has no defaults, because the plugin reads it again.
 */
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import { mistakeIn } from "../../cluster/internal/options/cookieMistakes.ts"
import type { Field, Instead, Struct } from "../../options/Field.ts"
import { trimText } from "../../options/internal/freeText.ts"
import { nearest } from "../../options/internal/optionKeys.ts"
import { withReason } from "../../options/internal/optionSentence.ts"
import { durationOf, holdsSecret, show } from "../../options/internal/optionValues.ts"
import { scalarOf } from "./environment.ts"
import { accepts, fieldsInFile, formsOf, isRequired, objectOf, partOf } from "./fileForms.ts"
import { isTree, type Tree } from "./fileSource.ts"
import { type Findings, kindOrMissing, maxProblems, type Path, unknownKey, valueAt } from "./problems.ts"

/** Takes the place of a value whose problem has been reported. No field accepts it. */
const invalid = Symbol("invalid")

/** Formats a value for an error. It only shows the type if the value may be a secret, or isn't meant to be a scalar. */
const shown = (field: Field, value: unknown): string => {
  if (value === undefined || typeof value === "object") return kindOrMissing(value)
  if (formsOf(field).some(({ kind }) => holdsSecret(kind))) return kindOrMissing(value)
  if (typeof value !== "string") return show(value)
  const isScalar = ["string", "number", "boolean"].some((type) => accepts(field, type))
  // A cookie may have been given as another option by mistake.
  return isScalar && !/^\s*hex:/i.test(value) ? show(value) : kindOrMissing(value)
}

const refuse = (field: Field, value: unknown, path: Path, findings: Findings, expected?: string): typeof invalid => {
  const mistake = path[0] === "cookie" && path.at(-1) === "cookie" ? mistakeIn(value) : undefined
  findings.problems.push({
    key: findings.locate(path, value === undefined),
    value: mistake === undefined ? shown(field, value) : `unusable (${mistake})`,
    // Leave out what a check says about a secret, because it may quote the value.
    expected: field.kind._tag === "Secret" ? field.expected : (expected ?? field.expected)
  })
  return invalid
}

/** Reports what a check has found in an option, or in the part of it that `key` names. */
const refusePart = (field: Field, value: unknown, path: Path, findings: Findings, { expected, key }: Instead) => {
  const keys = key?.split(".") ?? []
  const part = keys.reduce((at, name) => partOf(at, name) ?? at, field)
  return refuse(part, valueAt(value, keys), [...path, ...keys], findings, expected)
}

/** Reads the items of a list or a record, until an error could list no more problems. */
const readItems = (item: Field, items: object, path: Path, findings: Findings) =>
  Object.entries(items).map(([key, each]): readonly [string, unknown] => [
    key,
    findings.problems.length > maxProblems ? invalid : readField(item, each, [...path, key], findings)
  ])

/** Converts a value that has a type of its form. */
const convert = ({ kind }: Field, value: unknown, path: Path, findings: Findings): unknown => {
  switch (kind._tag) {
    case "Text":
      return trimText(value as string)
    case "Secret":
      return Redacted.make(trimText(value as string))
    case "Duration":
      return durationOf(value) ?? value
    case "List":
    case "Record": {
      const items = readItems(kind.item, value as object, path, findings)
      if (items.some(([, item]) => item === invalid)) return invalid
      return kind._tag === "List" ? items.map(([, item]) => item) : Object.fromEntries(items)
    }
    case "Struct":
      return isTree(value) ? (readStruct(kind.struct, value, path, findings) ?? invalid) : value
    default:
      return value
  }
}

const typeOf = (value: unknown): string => (Array.isArray(value) ? "array" : value === null ? "null" : typeof value)

const readField = (field: Field, written: unknown, path: Path, findings: Findings): unknown => {
  // `process.env` and templates put numbers and booleans in quotes.
  const isQuoted = typeof written === "string" && !accepts(field, "string")
  const value = isQuoted ? (scalarOf(field, written) ?? written) : written
  const form = formsOf(field).find((each) => accepts(each, typeOf(value)))
  if (form === undefined) return refuse(field, value, path, findings)
  const given = convert(form, value, path, findings)
  if (given === invalid) return invalid
  for (const { about, expected: usual, kind, read } of new Set([form, field])) {
    const result = read(given, "")
    if (Result.isSuccess(result)) continue
    const { expected, key, why } = result.failure
    const isUsual = kind._tag === "Secret" || expected === (about.inPrograms ?? usual)
    const instead = { expected: withReason(isUsual ? field.expected : expected, why) }
    return refusePart(field, value, path, findings, key === "" ? instead : { ...instead, key: key.slice(1) })
  }
  return given
}

/** Applies the rules about several options. A rule that reads an invalid option throws, and is skipped. */
const brokenRules = ({ rules }: Struct, given: Tree): ReadonlyArray<Instead> =>
  rules.flatMap((rule) => {
    try {
      return rule(given)
    } catch (error) {
      if (Object.values(given).includes(invalid)) return []
      throw error
    }
  })

/**
 * Reads an object of options, or adds its problems to `findings` and returns `undefined`. `others` are the keys in it
 * that the caller reads.
 */
export const readStruct = (
  struct: Struct,
  tree: Tree,
  path: Path,
  findings: Findings,
  others: ReadonlyArray<string> = []
): Tree | undefined => {
  const { locate, problems } = findings
  const before = problems.length
  const fields = fieldsInFile(struct)
  const known = [...fields.map(([key]) => key), ...others]
  const unknown = Object.keys(tree)
    .filter((key) => !known.includes(key))
    .slice(0, maxProblems + 1)
  problems.push(...unknown.map((key) => unknownKey([...path, key], known, locate)))
  const given: Record<string, unknown> = {}
  for (const [key, each] of fields) {
    const value = Object.hasOwn(tree, key) ? tree[key] : undefined
    if (value !== undefined || isRequired(each)) given[key] = readField(each, value, [...path, key], findings)
  }
  // A rule mustn't judge an option whose real value may be under a misspelt key.
  for (const meant of unknown.flatMap((key) => nearest(key, known) ?? [])) given[meant] = invalid
  for (const broken of brokenRules(struct, given)) refusePart(objectOf(struct), tree, path, findings, broken)
  return problems.length === before && !Object.values(given).includes(invalid) ? given : undefined
}
