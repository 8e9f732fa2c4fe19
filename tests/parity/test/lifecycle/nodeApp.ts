import { type Cluster, join, type Message } from "@gc/node"
import type { EventEmitter } from "node:events"
import { setImmediate as turn } from "node:timers/promises"
import type { App, Calling, Joining, Numbered, OnMessage, Reading, Request, Thing } from "./app.ts"
import { everySecond, failure, leaderOptions, settings, tcp } from "./app.ts"

const done = Promise.resolve()

const thing = (close: () => unknown, ended: Promise<unknown> = done): Thing => ({
  ready: done,
  ended,
  close: async () => close()
})

/** The last closing of each presence, by node and name. A presence can only be closed once it is open, and reopened after that. */
const closings = new Map<string, Promise<unknown>>()

const schema = <T>() => ({
  "~standard": {
    version: 1 as const,
    vendor: "tests",
    validate: async (value: unknown) => {
      const { id, number = id } = value as Record<string, number>
      if (number % 20 === 0) await turn()
      return { value: value as T }
    }
  }
})

export const slowSchema = schema<Numbered>()

type Received = Message<Numbered> | { readonly from: string; readonly message?: undefined }

const read = (
  source: EventEmitter & AsyncIterable<Received>,
  reading: Reading,
  removal: string,
  onMessage: OnMessage
): Thing => {
  const pass = ({ from, message }: Received) => onMessage(from, message?.number ?? "gap", reading === "loop")
  if (reading === "loop") {
    const iterator = source[Symbol.asyncIterator]()
    const loop = async () => {
      for await (const received of { [Symbol.asyncIterator]: () => iterator }) await pass(received)
    }
    return thing(() => iterator.return?.(), loop())
  }
  const listener = (received: Received): void => {
    if (reading === "once") source.once("message", listener)
    void pass(received)
  }
  source[reading === "once" ? "once" : "on"]("message", listener)
  return thing(() => {
    if (removal === "off") source.off("message", listener)
    else if (removal === "all") source.removeAllListeners()
    else for (const name of source.eventNames()) source.removeAllListeners(name)
  })
}

const calling = (start: (signal: AbortSignal) => Promise<unknown>): Calling => {
  const controller = new AbortController()
  return { result: start(controller.signal), cancel: () => controller.abort(failure("cancelled")) }
}

const asThrown = (error: Error): never => {
  throw "remote" in error ? failure("thrown") : error
}

export const appOf = (cluster: Cluster, leave: App["leave"]): App => ({
  cluster,
  name: cluster.self.name,
  addresses: cluster.self.addresses,
  leave,
  members: async () => cluster.members,
  awaitMembers: (count) => cluster.awaitMembers(count, { timeout: 200 }),
  annotate: (key, value) => cluster.annotate(key, value),
  watch: (onEvent) => {
    const events = ["up", "updated", "down", "left", "handlerError", "leaving", "closed"] as const
    const listeners = events.map((event) => [event, (member) => onEvent(event, member?.name)] as const)
    for (const [event, listener] of listeners) cluster.on(event, listener)
    for (const { name } of cluster.members) onEvent("up", name)
    return thing(() => listeners.forEach(([event, listener]) => cluster.off(event, listener)))
  },
  channel: (name, isOdd) => {
    const channel = cluster.channel<Numbered>(name, { schema: isOdd ? slowSchema : undefined })
    return {
      ...thing(() => channel.close()),
      read: (...how) => read(channel, ...how),
      send: (node, message) => channel.send(node, message),
      broadcast: (message) => channel.broadcast(message)
    }
  },
  subscribe: (topic, reading, onMessage) => {
    const controller = new AbortController()
    const subscribe = async () => cluster.topics<Numbered>(topic).subscribe(topic, { signal: controller.signal })
    const ready = subscribe().then((subscription) => {
      if (reading !== "loop") subscription.on("gap", ({ from }) => void onMessage(from, "gap", false))
      return read(subscription, reading, "off", onMessage)
    })
    const ended = ready.then((reader) => reader.ended)
    return { ready, ended, close: async () => controller.abort(failure("cancelled")) }
  },
  publish: async (topic, message) => cluster.topics(topic).publish(topic, message),
  serve: (name, isStream, handle) => {
    async function* items(request: Request, { signal }) {
      for (let item = 0; item < request.items; item++) yield item
      await handle(signal, request)
    }
    const answer = (request: Request, { signal }) => handle(signal, request).then(() => request.id)
    const server = cluster.serve({ name, input: schema<Request>() }, isStream ? items : answer)
    return thing(() => server.close())
  },
  call: (name, node, request, onItem) =>
    calling(async (signal) => {
      const options = node === undefined ? { signal } : { node, signal }
      if (onItem === undefined) return cluster.call(name, request, options).catch(asThrown)
      try {
        for await (const item of cluster.stream<number>(name, request, options)) onItem(item)
      } catch (error) {
        asThrown(error)
      }
    }),
  callAll: (name, request) => calling((signal) => cluster.callAll(name, request, { signal })),
  presence: (name, onChange) => {
    const key = `${cluster.self.instance} ${name}`
    const ready = (closings.get(key) ?? done)
      .then(() => cluster.presence<number>(name))
      .then((presence) =>
        presence.on("change", (changes) => changes.forEach((change) => onChange(change, change.type === "set")))
      )
    return {
      ready,
      close: () => {
        const closing = ready.then((presence) => presence.close())
        closings.set(key, Promise.allSettled([closing]))
        return closing
      },
      entries: async () => (await ready).entries,
      publish: (key, value) => {
        const entry = ready.then((presence) => presence.publish(key, value))
        return {
          ready: entry,
          close: async () => (await entry).end(),
          update: async (next) => (await entry).update(next)
        }
      }
    }
  },
  lead: (name, job) => {
    const leader = cluster.leader(name, leaderOptions)
    const running = leader.run(({ signal }) => job(signal))
    return thing(() => leader.end(), running)
  },
  schedule: (name, run) => {
    const job = cluster.schedule(name, { ...leaderOptions, cron: everySecond }, (_, { signal }) => run(signal))
    return thing(() => job.end())
  }
})

export const joinWithNode = async ({ log, name, replace, seeds, signal }: Joining): Promise<App> => {
  const cluster = await join(
    { ...settings, node: name, transport: { tcp }, discovery: { static: { nodes: seeds } } },
    { environment: false, replace, signal, settle: 10, log: ({ level, message }) => log(level, message) }
  )
  return appOf(cluster, () => cluster.leave())
}
