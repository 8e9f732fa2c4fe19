// One process of a rolling deploy, whose argument is its settings as JSON. A worker reads a channel and a topic slowly, and the
// sender feeds whichever worker stdin names, until that is gone. Both print what happens, one line for each event.
import { Channel, Cluster, Program, Topics } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema, Stream } from "effect"
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"

const { drainTimeout, form, millis, name, seeds } = JSON.parse(process.argv[2])
const listen = { host: "127.0.0.1", port: 0 }
// A busy machine must not get a process suspected.
const options = { cluster: "parity", node: `${name}@127.0.0.1`, detector: "wan", drainTimeout }
const say = (...words) => console.log(words.join(" "))

const joinPlainly = () => join({ ...options, transport: { tcp: listen }, discovery: { static: { nodes: seeds } } })

class Jobs extends Channel.Service()("Jobs", { name: "jobs", schema: Schema.Int }) {}
class News extends Topics.Service()("News", { name: "news", schema: Schema.Int }) {}
const ServicesLive = Layer.provideMerge(
  Layer.merge(Jobs.layer, News.layer),
  Layer.provide(Cluster.layer(options), [Static.layer(seeds), Tcp.layer(listen)])
)

const work =
  (kind) =>
  async ({ message }) => {
    if (message === undefined) return
    await sleep(millis)
    say("done", kind, message)
  }

const workWithEffect =
  (kind) =>
  ({ message }) =>
    message === undefined ? Effect.void : Effect.map(Effect.sleep(millis), () => say("done", kind, message))

/** Sends one job and one piece of news at a time. A command is a worker's name. */
const feed = async (send, publish) => {
  let target
  createInterface({ input: process.stdin }).on("line", (line) => (target = line))
  for (let number = 0; ; number++) {
    const worker = target
    if (worker !== undefined) {
      await publish(worker, number)
      say("published", worker, number)
      const isAccepted = await send(`${worker}@127.0.0.1`, number).then(
        () => true,
        () => false
      )
      if (isAccepted) say("accepted", worker, number)
    }
    await sleep(millis)
  }
}

const forms = {
  loop: async () => {
    const cluster = await joinPlainly()
    const read = async (kind, events) => {
      for await (const event of events) await work(kind)(event)
    }
    void read("job", cluster.channel("jobs"))
    void read("news", await cluster.topics("news").subscribe(name))
    say("ready")
  },
  listener: async () => {
    const cluster = await joinPlainly()
    const inTurn = (handle, last) => (event) => (last = last.then(() => handle(event)))
    cluster.channel("jobs").on("message", inTurn(work("job"), Promise.resolve()))
    const news = await cluster.topics("news").subscribe(name)
    news.on("message", inTurn(work("news"), Promise.resolve()))
    say("ready")
  },
  handler: () => {
    const handlers = Layer.merge(
      Jobs.layerHandler(workWithEffect("job")),
      News.layerHandler(name, workWithEffect("news"))
    )
    const program = Effect.andThen(
      Effect.sync(() => say("ready")),
      Effect.never
    )
    Program.run(Effect.provide(program, Layer.provide(handlers, ServicesLive)))
  },
  stream: () => {
    const program = Effect.gen(function* () {
      const news = yield* News.use((topics) => topics.subscribe(name))
      yield* Effect.forkChild(Stream.runForEach(news, workWithEffect("news")))
      say("ready")
      yield* Jobs.use(({ messages }) => Stream.runForEach(messages, workWithEffect("job")))
    })
    Program.run(Effect.provide(Effect.scoped(program), ServicesLive))
  },
  node: async () => {
    const cluster = await joinPlainly()
    const [jobs, news] = [cluster.channel("jobs"), cluster.topics("news")]
    for (const event of ["missed", "left", "down"]) cluster.on(event, (member) => say(event, member.name))
    say("ready", cluster.self.addresses[0])
    await feed(jobs.send.bind(jobs), news.publish.bind(news))
  },
  effect: () => {
    const program = Effect.gen(function* () {
      const [cluster, jobs, news] = [yield* Cluster.Cluster, yield* Jobs, yield* News]
      const print = (stream, line) =>
        Effect.forkChild(Stream.runForEach(stream, (each) => Effect.sync(() => say(...line(each)))))
      yield* print(cluster.messageGaps, ({ member }) => ["missed", member])
      yield* print(cluster.events, ({ _tag, member }) => [_tag.toLowerCase(), member.name])
      say("ready", `127.0.0.1:${cluster.self.addresses[0].port}`)
      yield* Effect.promise(() =>
        feed(
          (node, number) => Effect.runPromise(jobs.send(node, number)),
          (topic, number) => Effect.runPromise(news.publish(topic, number))
        )
      )
    })
    Program.run(Effect.provide(program, ServicesLive))
  }
}

await forms[form]()
