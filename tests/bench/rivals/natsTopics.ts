/** NATS with its official client. Subscriptions use callbacks, which are faster than the client's iterators. */
import { connect, type NatsConnection } from "@nats-io/transport-node"
import type { Client, Message, Publisher } from "../src/roles/topics/client.ts"

// By default, the client captures a stack trace for each request.
const connectTo = (servers: string) => connect({ servers, noAsyncTraces: true })

const publisherOf = (nats: NatsConnection, address: string): Publisher => ({
  address,
  publish: async (messages) => {
    for (const message of messages) nats.publish(message.room, JSON.stringify(message))
  },
  subscribe: async (topic) => {
    const subscription = nats.subscribe(topic, { callback: () => {} })
    await nats.flush()
    return () => subscription.unsubscribe()
  },
  call: async (message) => (await nats.request("echo", JSON.stringify(message), { timeout: 30_000 })).json<Message>()
})

const member: NonNullable<Client["member"]> = async (_secret, { address, answersCalls, onMessage, topics }) => {
  const nats = await connectTo(address)
  for (const topic of topics) nats.subscribe(topic, { callback: (_, received) => onMessage(received.json<Message>()) })
  if (answersCalls) {
    nats.subscribe("echo", { callback: (_, request) => void request.respond(JSON.stringify(request.json())) })
  }
  await nats.flush()
  return publisherOf(nats, address)
}

export const client: Client = {
  publisher: async (_secret, broker) => publisherOf(await connectTo(broker), broker),
  subscriber: member,
  member
}
