/** The program of the publisher and the subscribers: `node program.ts <client>`. All times are those of `clock.ts`. */
import { median } from "@gc/harness/statistics"
import { setImmediate } from "node:timers/promises"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, profileOrders, serveOrders } from "../../cluster/roles/orders.ts"
import { type Client, firstNumber, type Message, messageOf, type Publisher } from "./client.ts"
import { Receipts } from "./receipts.ts"

/** Loads a client of rivals/, whose dependencies only the benchmark installs. */
const rival = async (name: string): Promise<Client> =>
  ((await import(new URL(`../../../rivals/${name}.ts`, import.meta.url).href)) as { readonly client: Client }).client

const clients = {
  "gc-topics": async () => (await import("./gcNode.ts")).topics,
  "gc-effect": async () => (await import("./gcEffect.ts")).topics,
  "gc-channel": async () => (await import("./gcNode.ts")).channel,
  redis: async () => (await import("./redis.ts")).client,
  nats: () => rival("natsTopics"),
  "bare-tls": async () => (await import("./bareTls.ts")).client
}

export type ClientName = keyof typeof clients

const client: Client = await clients[process.argv[2] as ClientName]()
const receipts = new Receipts()
let publisher: Publisher
let published = 0
let publishing = Promise.resolve()

const next = (): Message => messageOf(firstNumber + published++)

const publishInTurns = async (turns: number, perTurn: number): Promise<void> => {
  for (let turn = 0; turn < turns; turn++) {
    const messages: Array<Message> = []
    while (messages.length < perTurn) messages.push(next())
    await publisher.publish(messages)
    await setImmediate()
  }
}

const orders = {
  bePublisher: async ({ broker, secret }: { broker: string; secret: string }) => {
    publisher = await client.publisher(secret, broker)
    return publisher.address
  },
  beSubscriber: async (order: { address: string; answersCalls: boolean; name: string; secret: string }) => {
    await client.subscriber(order.secret, { ...order, onMessage: ({ n }) => receipts.add(n) })
    return true
  },
  /** Publishes a message that isn't counted, to find out whether the subscribers can be reached. */
  probe: async () => {
    await publisher.publish([messageOf(0)])
    return true
  },
  isProbed: async () => receipts.isProbed,
  /** Publishes `perTurn` messages in each turn of the event loop, after those of earlier orders. */
  publish: async ({ perTurn, turns }: { perTurn: number; turns: number }) => {
    await (publishing = publishing.then(() => publishInTurns(turns, perTurn)))
    return true
  },
  /** Publishes one message each millisecond, and returns the time of each. */
  trickle: ({ count }: { count: number }) =>
    new Promise<ReadonlyArray<number>>((resolve) => {
      const times: Array<number> = []
      const timer = setInterval(() => {
        const messages = [next()]
        times.push(now())
        void publisher.publish(messages)
        if (times.length < count) return
        clearInterval(timer)
        resolve(times)
      }, 1)
    }),
  /** Waits until this subscriber has received `total` messages since its start. */
  received: async ({ total }: { total: number }) => {
    await receipts.reach(total)
    return true
  },
  startTiming: async () => {
    receipts.times = []
    return true
  },
  /** Returns the time at which each message has arrived since `startTiming`. */
  stopTiming: async () => {
    const { times = [] } = receipts
    receipts.times = undefined
    return times
  },
  /** Makes calls for some time, and returns their number and their median duration in milliseconds. */
  call: async ({ concurrency, millis }: { concurrency: number; millis: number }) => {
    const { call } = publisher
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
    return { count: begun, duration: median(durations) }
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
