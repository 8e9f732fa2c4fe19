import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import type * as SchemaAST from "effect/SchemaAST"
import type * as SchemaIssue from "effect/SchemaIssue"
import * as OptionKeys from "../../options/internal/optionKeys.ts"
import type { Tree } from "./fileSource.ts"

type Filter = SchemaAST.Filter<unknown>

const filtersOf = (checks: ReadonlyArray<SchemaAST.Check<unknown>>): ReadonlyArray<Filter> =>
  checks.flatMap((check) => (check._tag === "Filter" ? [check] : filtersOf(check.checks)))

/** Separates valid options from the names of those that are wrong, missing or misspelled. */
const splitByValidity = (ast: SchemaAST.Objects, given: Tree) => {
  const valid: Record<string, unknown> = {}
  const uncertain = new Set<PropertyKey>()
  const names = ast.propertySignatures.map(({ name }) => String(name))
  for (const { name, type } of ast.propertySignatures) {
    const key = String(name)
    const field = Schema.Struct({ [key]: Schema.make<Schema.Decoder<unknown>>(type) })
    const decoded = Schema.decodeUnknownResult(field)(Object.hasOwn(given, key) ? { [key]: given[key] } : {})
    if (Result.isSuccess(decoded)) Object.assign(valid, decoded.success)
    else uncertain.add(key)
  }
  for (const key of Object.keys(given)) {
    const meant = names.includes(key) ? undefined : OptionKeys.nearest(key, names)
    if (meant !== undefined) uncertain.add(meant)
  }
  return { valid, uncertain }
}

/** Wraps the valid options in a proxy that throws if a rule reads an invalid option, or lists all keys. */
const throwingOnInvalid = (valid: object, uncertain: ReadonlySet<PropertyKey>): object => {
  const check = (key: PropertyKey): void => {
    if (uncertain.has(key)) throw new Error(`${String(key)} is uncertain`)
  }
  return new Proxy(valid, {
    get: (target, key) => (check(key), Reflect.get(target, key) as unknown),
    has: (target, key) => (check(key), Reflect.has(target, key)),
    ownKeys: (target) => {
      uncertain.forEach(check)
      return Reflect.ownKeys(target)
    }
  })
}

/**
 * Checks the rules that involve several options, even if some options are invalid, so that one error can list
 * everything. The schema only checks them once all options are valid. A rule that reads an invalid option is skipped.
 */
export const brokenRules = (ast: SchemaAST.AST, given: Tree): ReadonlyArray<SchemaIssue.Issue> => {
  if (ast._tag !== "Objects" || ast.encoding !== undefined || ast.checks === undefined) return []
  const { uncertain, valid } = splitByValidity(ast, given)
  const settings = throwingOnInvalid(valid, uncertain)
  return filtersOf(ast.checks).flatMap((filter) => {
    try {
      return filter.run(settings, ast, { errors: "all" }) ?? []
    } catch {
      return []
    }
  })
}
