/** Chooses the reader for a schema's library. `shape.ts` explains the mechanism. */
import * as AppValues from "@gc/core/unstable/AppValues"
import type * as SchemaAST from "effect/SchemaAST"
import type { StandardSchema } from "../../Cluster.ts"
import { GcError } from "../../GcError.ts"
import { type ArkNode, readArkType } from "./arkType.ts"
import { readEffect } from "./effect.ts"
import { type Joi, readJoi } from "./joi.ts"
import { type JsonSchema, readJsonSchema } from "./jsonSchema.ts"
import { type Shape, Unlisted, within } from "./shape.ts"
import { readValibot, type Valibot } from "./valibot.ts"
import { readYup, type Yup } from "./yup.ts"
import { readZod3, readZod4, type Zod3, type Zod4 } from "./zod.ts"

interface Describing {
  readonly vendor: string
  readonly jsonSchema?: { input(options: object): JsonSchema }
}

const read = (schema: StandardSchema<unknown>): Shape => {
  const { jsonSchema, vendor }: Describing = schema["~standard"]
  if (vendor === "zod" && "_zod" in schema) return readZod4(schema as Zod4)
  if (vendor === "zod" && "_def" in schema) return readZod3(schema as Zod3)
  if (vendor === "valibot" && "kind" in schema) return readValibot(schema as Valibot)
  if (vendor === "arktype" && "inner" in schema) return readArkType(schema as unknown as ArkNode)
  if (vendor === "yup" && "resolve" in schema) return readYup(schema as unknown as Yup)
  if (vendor === "joi" && "$_terms" in schema) return readJoi(schema as Joi)
  // The trees of Effect 3 have other types, and no `encoding`.
  const ast = vendor === "effect" ? AppValues.peek(schema, "ast") : undefined
  if (ast !== undefined && "encoding" in Object(ast)) return readEffect(ast as SchemaAST.AST)
  if (jsonSchema !== undefined) return readJsonSchema(jsonSchema.input({ target: "draft-2020-12" }))
  throw new Unlisted(
    `this schema of "${vendor}" doesn't describe its fields; use a current version of zod, valibot, ArkType, Effect, yup or Joi, or a library that implements Standard JSON Schema`
  )
}

const known = new WeakMap<StandardSchema<unknown>, Shape>()

/** Returns the shape of a schema. Throws if it can't be known. */
export const shapeOf = (schema: StandardSchema<unknown>): Shape => known.getOrInsertComputed(schema, read)

/** Throws `OptionInvalid` unless a server can tell which fields of its answers a schema lists. `what` names the schema. */
export const expectListed = (schema: StandardSchema<unknown> | undefined, what: string): void => {
  try {
    if (schema !== undefined) within(shapeOf(schema))
  } catch (error) {
    const why = error instanceof Unlisted ? error.message : `describing it threw ${AppValues.textOf(error)}`
    throw new GcError("OptionInvalid", `cannot tell which fields ${what} allows the server to send, because ${why}`)
  }
}
