/** The schema of a message, for the subjects that check their messages. */
import * as Schema from "effect/Schema"
import type { Client } from "./client.ts"

export const messageSchema = Schema.Struct({
  n: Schema.Int,
  room: Schema.String,
  user: Schema.String,
  text: Schema.String
})

/** The same schema in the form that `@gc/node` accepts. */
export const standardSchema = Schema.toStandardSchemaV1(messageSchema)

const encode = Schema.encodeSync(messageSchema)
const decode = Schema.decodeUnknownSync(messageSchema)

/** Makes a broker's client check each message at both ends, as gc does. The subscriber remains a plain callback. */
export const withSchema = (client: Client): Client => ({
  publisher: async (secret, broker) => {
    const { address, publish } = await client.publisher(secret, broker)
    return { address, publish: (messages) => publish(messages.map((message) => encode(message))) }
  },
  subscriber: (secret, one) =>
    client.subscriber(secret, { ...one, onMessage: (message) => one.onMessage(decode(message)) })
})
