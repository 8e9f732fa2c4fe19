/** `@gc/node` with its default security, TLS: topics, and a plain channel with calls. */
import { type Cluster, join } from "@gc/node"
import { type Client, type Message, topic } from "./client.ts"

const joinAs = (name: string, nodes: ReadonlyArray<string>, secret: string): Promise<Cluster> =>
  join(
    {
      cluster: "bench",
      node: `${name}@127.0.0.1`,
      cookie: `hex:${secret}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    },
    { environment: false, settle: 0 }
  )

export const topics: Client = {
  publisher: async (secret) => {
    const cluster = await joinAs("publisher", [], secret)
    const rooms = cluster.topics<Message>("rooms")
    return {
      address: cluster.self.addresses.join(),
      publish: async (messages) => {
        for (const message of messages) if (!rooms.publish(topic, message)) await rooms.drain()
      }
    }
  },
  subscriber: async (secret, { address, name, onMessage }) => {
    const cluster = await joinAs(name, [address], secret)
    const subscription = await cluster.topics<Message>("rooms").subscribe(topic)
    subscription.on("message", ({ message }) => onMessage(message))
  }
}

export const channel: Client = {
  publisher: async (secret) => {
    const cluster = await joinAs("publisher", [], secret)
    const room = cluster.channel<Message>("room")
    return {
      address: cluster.self.addresses.join(),
      publish: async (messages) => {
        for (const message of messages) await room.broadcast(message)
      },
      call: (message) => cluster.call<Message>("echo", message)
    }
  },
  subscriber: async (secret, { address, answersCalls, name, onMessage }) => {
    const cluster = await joinAs(name, [address], secret)
    if (answersCalls) cluster.serve("echo", (message) => message)
    cluster.channel<Message>("room").on("message", ({ message }) => onMessage(message))
  }
}
