/** The program of publishers and subscribers: `node program.ts <client> <number of publishers>`. All times are those of `clock.ts`. */
import { percentile } from "@gc/harness/statistics"
import { once } from "node:events"
import { type AddressInfo, createServer } from "node:net"
import { setImmediate } from "node:timers/promises"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, profileOrders, serveOrders } from "../../cluster/roles/orders.ts"
import { type Client, firstNumber, type Message, messageOf, type Publisher } from "./client.ts"
import { Receipts } from "./receipts.ts"

/** Loads a client of rivals/, whose dependencies only the benchmark installs. */
const rival = async (name: string): Promise<Client> =>
  ((await import(new URL(`../../../rivals/${name}.ts`, import.meta.url).href)) as { readonly client: Client }).client

const clients = {
  "gc-topics": async () => (await import("./gcNode.ts")).topicsWith({}),
  "gc-schema": async () =>
    (await import("./gcNode.ts")).topicsWith({ schema: (await import("./schema.ts")).standardSchema }),
  "gc-effect": async () => (await import("./gcEffect.ts")).topics,
  "gc-channel": async () => (await import("./gcNode.ts")).channel,
  redis: async () => (await import("./redis.ts")).client,
  nats: () => rival("natsTopics"),
  "bare-tls": async () => (await import("./bareTls.ts")).client
}

export type ClientName = keyof typeof clients

const client: Client = await clients[process.argv[2] as ClientName]()
const allPublishers = Number(process.argv[3])

/** The publishers in this process, by their place among all publishers. */
const publishers = new Map<number, Publisher>()
const subscribers: Array<Receipts> = []
/** While messages are timed, this has the time at which each of them reached its last subscriber in this process. */
let timing: { readonly from: number; readonly times: Float64Array } | undefined
let nextNumber = 0
let publishing = Promise.resolve()

/** Publishes the next messages that this process is responsible for. A burst needs a single publisher. */
const publish = (count: number): Promise<unknown> => {
  while (!publishers.has(nextNumber % allPublishers)) nextNumber++
  const publisher = publishers.get(nextNumber % allPublishers) as Publisher
  const messages: Array<Message> = []
  while (messages.length < count) messages.push(messageOf(firstNumber + nextNumber++))
  return publisher.publish(messages)
}

/** Publishes `perTurn` messages in each turn of the event loop, after those of earlier calls. */
const publishInTurns = (count: number, perTurn: number): Promise<void> =>
  (publishing = publishing.then(async () => {
    for (let published = 0; published < count; published += perTurn) {
      await publish(perTurn)
      await setImmediate()
    }
  }))

interface Joining {
  readonly address: string
  readonly index: number
  readonly secret: string
}

const addSubscriber = ({ address, index }: Joining): Parameters<Client["subscriber"]>[1] => {
  const receipts = new Receipts(allPublishers)
  subscribers.push(receipts)
  const onMessage = ({ n }: Message): void => {
    if (timing !== undefined) timing.times[n - timing.from] = now()
    receipts.add(n)
  }
  return { address, answersCalls: index === 0, name: `subscriber-${index + 1}`, onMessage }
}

const orders = {
  bePublisher: async ({ broker, secret }: { broker: string; secret: string }) => {
    const publisher = await client.publisher(secret, broker)
    publishers.set(0, publisher)
    return publisher.address
  },
  beSubscriber: async (order: Joining) => {
    await client.subscriber(order.secret, addSubscriber(order))
    return true
  },
  beMember: async (order: Joining) => {
    if (client.member === undefined) throw new Error("the subscribers of this client can't publish")
    const publisher = await client.member(order.secret, addSubscriber(order))
    publishers.set(order.index, publisher)
    return publisher.address
  },
  /** Returns a port on which each byte is a request to publish one message, in a turn of its own. */
  acceptRequests: async () => {
    const server = createServer((socket) => socket.on("data", ({ length }) => void publishInTurns(length, 1)))
    await once(server.listen(0, "127.0.0.1"), "listening")
    return (server.address() as AddressInfo).port
  },
  /** Publishes messages that aren't counted, to find out whether the subscribers can be reached. */
  probe: async () => {
    for (const [place, publisher] of publishers) await publisher.publish([messageOf(place)])
    return true
  },
  isProbed: async () => subscribers.every(({ isProbed }) => isProbed),
  publish: async ({ count, perTurn }: { count: number; perTurn: number }) => {
    await publishInTurns(count, perTurn)
    return true
  },
  /** Publishes one message every `interval` milliseconds, and returns the time of each. */
  trickle: ({ count, interval }: { count: number; interval: number }) =>
    new Promise<ReadonlyArray<number>>((resolve) => {
      const times: Array<number> = []
      const timer = setInterval(() => {
        times.push(now())
        void publish(1)
        if (times.length < count) return
        clearInterval(timer)
        resolve(times)
      }, interval)
    }),
  /** Waits until all subscribers in this process have received `total` messages since their start. */
  received: async ({ total }: { total: number }) => {
    for (const receipts of subscribers) await receipts.reach(total)
    return true
  },
  startTiming: async ({ count, from }: { count: number; from: number }) => {
    timing = { from: firstNumber + from, times: new Float64Array(count) }
    return true
  },
  /** Returns the time at which each message has arrived since `startTiming`. */
  stopTiming: async () => {
    const times = [...(timing?.times ?? [])]
    timing = undefined
    return times
  },
  /** Makes calls for some time, and returns their number and their durations in milliseconds. */
  call: async ({ concurrency, millis }: { concurrency: number; millis: number }) => {
    const call = publishers.get(0)?.call
    if (call === undefined) throw new Error("this client has no calls")
    const durations: Array<number> = []
    const end = now() + millis
    let begun = 0
    const repeat = async (caller: number): Promise<void> => {
      let at = now()
      do {
        const [n, before] = [firstNumber + begun++, at]
        const answer = await call(messageOf(n))
        if (answer.n !== n) throw new Error(`call ${n} got the answer to call ${answer.n}`)
        at = now()
        // Sorting the durations of all callers would add to the CPU time that is measured.
        if (caller === 0) durations.push(at - before)
      } while (at < end)
    }
    await Promise.all(Array.from({ length: concurrency }, (_, caller) => repeat(caller)))
    return { count: begun, delays: { p50: percentile(durations, 0.5), p99: percentile(durations, 0.99) } }
  },
  /** The CPU time of this process since its start, in microseconds. */
  cpu: async () => {
    const { system, user } = process.cpuUsage()
    return user + system
  },
  ...profileOrders
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
