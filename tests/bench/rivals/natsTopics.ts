/** NATS with its official client. Subscriptions use callbacks, which are faster than the client's iterators. */
import { connect } from "@nats-io/transport-node"
import { type Client, type Message, topic } from "../src/roles/topics/client.ts"

// By default, the client captures a stack trace for each request.
const connectTo = (servers: string) => connect({ servers, noAsyncTraces: true })

export const client: Client = {
  publisher: async (_secret, broker) => {
    const nats = await connectTo(broker)
    return {
      address: broker,
      publish: async (messages) => {
        for (const message of messages) nats.publish(topic, JSON.stringify(message))
      },
      call: async (message) =>
        (await nats.request("echo", JSON.stringify(message), { timeout: 30_000 })).json<Message>()
    }
  },
  subscriber: async (_secret, { address, answersCalls, onMessage }) => {
    const nats = await connectTo(address)
    nats.subscribe(topic, { callback: (_, received) => onMessage(received.json<Message>()) })
    if (answersCalls) {
      nats.subscribe("echo", { callback: (_, request) => void request.respond(JSON.stringify(request.json())) })
    }
    await nats.flush()
  }
}
