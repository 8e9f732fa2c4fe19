import * as Schema from "effect/Schema"

/** The schema of the values in `documents.ts`. */
export const documentSchema = Schema.Struct({
  id: Schema.Int,
  text: Schema.String,
  lines: Schema.Array(
    Schema.Struct({ sku: Schema.String, title: Schema.String, cents: Schema.Int, isGift: Schema.Boolean })
  )
})
