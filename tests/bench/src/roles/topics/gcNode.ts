/** `@gc/node` with its default security, TLS: topics, and a plain channel with calls. */
import { type Cluster, join, type Topics, type TopicsOptions } from "@gc/node"
import { type Client, type Message, type Publisher, type Subscriber } from "./client.ts"

/** Without `peerExchange`, a node links only to the one at `address`. */
const joinAs = (name: string, address: string, secret: string, peerExchange = false): Promise<Cluster> =>
  join(
    {
      cluster: "bench",
      node: `${name}@127.0.0.1`,
      cookie: `hex:${secret}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: address === "" ? [] : [address] } },
      peerExchange
    },
    { environment: false, settle: 0, signals: false }
  )

const publisherOf = (cluster: Cluster, rooms: Topics<Message>): Publisher => ({
  address: cluster.self.addresses.join(),
  publish: async (messages) => {
    for (const message of messages) if (!rooms.publish(message.room, message)) await rooms.drain()
  },
  subscribe: async (topic) => {
    const subscription = await rooms.subscribe(topic)
    return () => subscription.close()
  }
})

export const topicsWith = (options: TopicsOptions<Message, Message>): Client => {
  const subscribe = async (cluster: Cluster, { onMessage, topics }: Subscriber): Promise<Publisher> => {
    const rooms = cluster.topics("rooms", options)
    for (const topic of topics) (await rooms.subscribe(topic)).on("message", ({ message }) => onMessage(message))
    return publisherOf(cluster, rooms)
  }
  return {
    publisher: async (secret) => {
      const cluster = await joinAs("publisher", "", secret)
      return publisherOf(cluster, cluster.topics("rooms", options))
    },
    subscriber: async (secret, one) => subscribe(await joinAs(one.name, one.address, secret), one),
    member: async (secret, one) => subscribe(await joinAs(one.name, one.address, secret, true), one)
  }
}

export const channel: Client = {
  publisher: async (secret) => {
    const cluster = await joinAs("publisher", "", secret)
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
    const cluster = await joinAs(name, address, secret)
    if (answersCalls) cluster.serve("echo", (message) => message)
    cluster.channel<Message>("room").on("message", ({ message }) => onMessage(message))
  }
}
