/** The program of publishers and subscribers: `node program.ts <client> <number of publishers> <number of users>`. All times are those of `clock.ts`. */
import { percentile } from "@gc/harness/statistics"
import { once } from "node:events"
import { type AddressInfo, createServer, Socket } from "node:net"
import { setImmediate } from "node:timers/promises"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, profileOrders, serveOrders } from "../../cluster/roles/orders.ts"
import { type Client, firstNumber, type Message, messageOf, type Publisher, type Subscriber, topic } from "./client.ts"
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
  "gc-channel-effect": async () => (await import("./gcEffect.ts")).channel,
  redis: async () => (await import("./redis.ts")).client,
  "redis-schema": async () => (await import("./schema.ts")).withSchema((await import("./redis.ts")).client),
  nats: () => rival("natsTopics"),
  "nats-schema": async () => (await import("./schema.ts")).withSchema(await rival("natsTopics")),
  "bare-tls": async () => (await import("./bareTls.ts")).client
}

export type ClientName = keyof typeof clients

const client: Client = await clients[process.argv[2] as ClientName]()
const allPublishers = Number(process.argv[3])
/** Unless this is 0, each message is on the topic of one of this many users, to which two nodes subscribe. */
const users = Number(process.argv[4])

const userOf = (number: number): number => (Math.imul(number, 0x9e37_79b1) >>> 8) % users
const topicOf = (user: number): string => `u/${String(user).padStart(4, "0")}`

/** The two nodes of a user. All pairs of nodes are about equally common. */
const nodesOf = (user: number): ReadonlyArray<number> =>
  [user, user + 1 + (Math.floor(user / allPublishers) % (allPublishers - 1))].map((node) => node % allPublishers)

/** With users, a node also moves one subscription to a new topic after this many of its messages. */
const messagesPerSubscribe = 100

/** The number of writes to TCP and TLS sockets. They are only counted with users. */
let writes = 0
for (const method of users === 0 ? [] : (["_write", "_writev"] as const)) {
  const write = Reflect.get(Socket.prototype, method) as (...args: Array<unknown>) => void
  Socket.prototype[method] = function (this: Socket, ...args: Array<unknown>) {
    if (this !== process.stdout) writes++
    write.apply(this, args)
  }
}

/** A question and its answer, which aren't counted. */
const [question, answer] = [messageOf(-1), messageOf(-2)]

/** A publishing node of this process. */
interface Sender {
  readonly publisher: Publisher
  published: number
  /** Ends its changing subscription. */
  unsubscribe?: Promise<() => unknown> | undefined
}

/** The publishing nodes, by their place among all publishers. */
const senders = new Map<number, Sender>()
/** The last of them, which makes the calls and asks or answers the questions. */
let publisher: Publisher
let onAnswer: (() => void) | undefined
const subscribers: Array<Receipts> = []
/** While messages are timed, this has the time at which each of them reached its last subscriber in this process. */
let timing: { readonly from: number; readonly times: Float64Array } | undefined
let publishing = Promise.resolve()

/** Publishes the next messages that a node is responsible for. */
const publish = (place: number, count: number): Promise<unknown> => {
  const sender = senders.get(place) as Sender
  const messages: Array<Message> = []
  while (messages.length < count) {
    const number = place + allPublishers * sender.published++
    messages.push(messageOf(firstNumber + number, users === 0 ? topic : topicOf(userOf(number))))
    // Each node has its own phase, so that the subscriptions are spread evenly.
    const phase = Math.floor((messagesPerSubscribe * place) / allPublishers)
    if (users === 0 || sender.published % messagesPerSubscribe !== phase) continue
    void sender.unsubscribe?.then((unsubscribe) => unsubscribe())
    sender.unsubscribe = sender.publisher.subscribe?.(`new/${number}`)
  }
  return sender.publisher.publish(messages)
}

/** Publishes `perTurn` messages in each turn of the event loop, after those of earlier calls. */
const publishInTurns = (place: number, count: number, perTurn: number): Promise<void> =>
  (publishing = publishing.then(async () => {
    for (let done = 0; done < count; done += perTurn) {
      await publish(place, perTurn)
      await setImmediate()
    }
  }))

interface Joining {
  readonly address: string
  readonly index: number
  readonly secret: string
}

const addSubscriber = ({ address, index }: Joining): Subscriber => {
  const here = Array.from({ length: users }, (_, user) => nodesOf(user).includes(index))
  const isHere = (user: number): boolean => here[user] === true
  const topics = [
    topic,
    ...Array.from({ length: users }, (_, user) => user)
      .filter(isHere)
      .map(topicOf)
  ]
  const receipts = new Receipts(allPublishers, (number) => users === 0 || isHere(userOf(number)))
  subscribers.push(receipts)
  const onMessage = ({ n }: Message): void => {
    if (n === question.n) return void (index === 1 && publisher.publish([answer]))
    if (n === answer.n) return onAnswer?.()
    if (timing !== undefined) timing.times[n - timing.from] = now()
    receipts.add(n)
  }
  return { address, answersCalls: index === 0, name: `subscriber-${index + 1}`, onMessage, topics }
}

const orders = {
  bePublisher: async ({ broker, secret }: { broker: string; secret: string }) => {
    publisher = await client.publisher(secret, broker)
    senders.set(0, { publisher, published: 0 })
    return publisher.address
  },
  beSubscriber: async (order: Joining) => {
    await client.subscriber(order.secret, addSubscriber(order))
    return true
  },
  beMember: async (order: Joining) => {
    if (client.member === undefined) throw new Error("the subscribers of this client can't publish")
    publisher = await client.member(order.secret, addSubscriber(order))
    senders.set(order.index, { publisher, published: 0 })
    return publisher.address
  },
  /**
   * Returns a port on which each byte is a request to publish one message. A single publisher handles each in a turn of
   * its own. If all nodes publish, each handles all waiting requests in one turn, as a web server does.
   */
  acceptRequests: async ({ place }: { place: number }) => {
    const handle = (count: number) => (allPublishers === 1 ? publishInTurns(place, count, 1) : publish(place, count))
    const server = createServer((socket) => socket.on("data", ({ length }) => void handle(length)))
    await once(server.listen(0, "127.0.0.1"), "listening")
    return (server.address() as AddressInfo).port
  },
  /** Publishes messages that aren't counted, to find out whether the subscribers can be reached. */
  probe: async () => {
    for (const [place, sender] of senders) await sender.publisher.publish([messageOf(place)])
    return true
  },
  isProbed: async () => subscribers.every(({ isProbed }) => isProbed),
  publish: async ({ count, perTurn, place }: { count: number; perTurn: number; place: number }) => {
    await publishInTurns(place, count, perTurn)
    return true
  },
  /** Publishes one message every `interval` milliseconds, and returns the time of each. */
  trickle: ({ count, interval }: { count: number; interval: number }) =>
    new Promise<ReadonlyArray<number>>((resolve) => {
      const times: Array<number> = []
      const timer = setInterval(() => {
        times.push(now())
        void publish(0, 1)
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
    const { call } = publisher
    if (call === undefined) throw new Error("this client has no calls")
    const durations: Array<number> = []
    const end = now() + millis
    let begun = 0
    const repeat = async (caller: number): Promise<void> => {
      let at = now()
      do {
        const [n, before] = [firstNumber + begun++, at]
        const echo = await call(messageOf(n))
        if (echo.n !== n) throw new Error(`call ${n} got the answer to call ${echo.n}`)
        at = now()
        // Sorting the durations of all callers would add to the CPU time that is measured.
        if (caller === 0) durations.push(at - before)
      } while (at < end)
    }
    await Promise.all(Array.from({ length: concurrency }, (_, caller) => repeat(caller)))
    return { count: begun, delays: { p50: percentile(durations, 0.5), p99: percentile(durations, 0.99) } }
  },
  /** Publishes one question after another for some time, and returns their number and their durations in milliseconds. */
  askQuestions: async ({ millis }: { millis: number }) => {
    const durations: Array<number> = []
    const end = now() + millis
    for (let at = now(); at < end; at = now()) {
      await Promise.all([new Promise<void>((resolve) => (onAnswer = resolve)), publisher.publish([question])])
      durations.push(now() - at)
    }
    return { count: durations.length, delays: { p50: percentile(durations, 0.5), p99: percentile(durations, 0.99) } }
  },
  /** The CPU time of this process since its start, in microseconds. */
  cpu: async () => {
    const { system, user } = process.cpuUsage()
    return user + system
  },
  writes: async () => writes,
  ...profileOrders
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
