/** The schema of a message, for the subjects that check their messages. */
import * as Schema from "effect/Schema"

export const messageSchema = Schema.Struct({
  n: Schema.Int,
  room: Schema.String,
  user: Schema.String,
  text: Schema.String
})

/** The same schema in the form that `@gc/node` accepts. */
export const standardSchema = Schema.toStandardSchemaV1(messageSchema)
