/** Redis pub/sub with its official client, which sends the commands of one turn of the event loop in one write. */
import { createClient } from "redis"
import type { Client, Message } from "./client.ts"

// By default, the client keeps a deadline for each command. gc has none for a published message.
const connect = (address: string) =>
  createClient({ url: `redis://${address}`, commandOptions: { timeout: 0 } }).connect()

export const client: Client = {
  publisher: async (_secret, broker) => {
    const redis = await connect(broker)
    return {
      address: broker,
      // Waiting for the replies would empty the pipeline. A command that fails ends the process.
      publish: async (messages) => {
        for (const message of messages) void redis.publish(message.room, JSON.stringify(message))
      }
    }
  },
  subscriber: async (_secret, { address, onMessage, topics }) => {
    const redis = await connect(address)
    await redis.subscribe([...topics], (text) => onMessage(JSON.parse(text) as Message))
  },
  // A connection that has subscribed can't publish, so a node needs two.
  member: async (secret, subscriber) => {
    await client.subscriber(secret, subscriber)
    return client.publisher(secret, subscriber.address)
  }
}
