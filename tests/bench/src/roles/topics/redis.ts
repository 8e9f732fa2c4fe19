/** Redis pub/sub with its official client, which sends the commands of one turn of the event loop in one write. */
import { createClient } from "redis"
import type { Client, Message, Subscriber } from "./client.ts"

// By default, the client keeps a deadline for each command. gc has none for a published message.
const connect = (address: string) =>
  createClient({ url: `redis://${address}`, commandOptions: { timeout: 0 } }).connect()

const listen = async ({ address, onMessage, topics }: Subscriber) => {
  const redis = await connect(address)
  await redis.subscribe([...topics], (text) => onMessage(JSON.parse(text) as Message))
  return redis
}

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
  subscriber: (_secret, subscriber) => listen(subscriber),
  // A connection that has subscribed can't publish, so a node needs two.
  member: async (secret, subscriber) => {
    const redis = await listen(subscriber)
    const subscribe = async (topic: string) => {
      await redis.subscribe(topic, () => {})
      return () => redis.unsubscribe(topic)
    }
    return { ...(await client.publisher(secret, subscriber.address)), subscribe }
  }
}
